package org.actornas.runs.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FinalsPlanTest {
  @Test
  void each_halving_doubles_the_training_and_the_yardstick_waits_for_the_winner() {
    FinalsPlan plan =
        FinalsPlan.of(new FinalsPlan.Limits(1, 0.2f, 4, 300), 3000, 20_000).orElseThrow();

    assertThat(plan.rounds())
        .extracting(FinalsPlan.Stretch::goal)
        .containsExactly(100L, 200L, 1200L);
    assertThat(IntStream.range(0, 3).map(plan::contenders)).containsExactly(4, 2, 1);
    assertThat(IntStream.range(0, 3).map(plan::yardsticksIn)).containsExactly(0, 0, 1);
    assertThat(plan.minibatches()).isEqualTo(2800);
    assertThat(plan.next(200, false).goal()).isEqualTo(450);
    assertThat(plan.among(2).rounds())
        .extracting(FinalsPlan.Stretch::goal)
        .containsExactly(100L, 1200L);
  }

  @Test
  void a_plan_by_time_grows_by_rounds_and_is_read_back_from_its_checkpoint() throws IOException {
    FinalsPlan plan =
        new FinalsPlan(1, 9, 9, 300).unplanned(1).plus(new FinalsPlan.Stretch(50, 400), 12.5);
    JsonMapper json = new JsonMapper();

    assertThat(plan.total()).isEqualTo(400);
    assertThat(json.readValue(json.writeValueAsString(plan), FinalsPlan.class)).isEqualTo(plan);
  }
}
