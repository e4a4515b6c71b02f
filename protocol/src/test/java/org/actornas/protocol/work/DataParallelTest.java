package org.actornas.protocol.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataParallelTest {
  @ParameterizedTest
  @CsvSource({"1, 1, 1000", "4, 1, 303", "16, 1, 128", "4, 20, 400"})
  void a_team_takes_fewer_steps_and_the_fewest_if_it_averages_gradients(
      int workers, int period, long steps) {
    assertThat(new DataParallel(0, workers, period).steps(1000)).isEqualTo(steps);
    assertThat(new DataParallel(0, workers, period).steps(1)).isEqualTo(1);
  }

  @Test
  void a_stretched_lease_keeps_its_place_in_the_team_and_in_the_falling_rate() {
    Work.TrainModel work =
        new Work.TrainModel(List.of(Architecture.of(0)), "finals-1", true, 2, 100, 200, 800);

    Work.TrainModel longer = work.inTeam(new DataParallel(1, 2, 20)).stretched(1.5);

    assertThat(List.of(longer.from(), longer.until(), longer.total()))
        .containsExactly(150L, 300L, 1200L);
    assertThat(longer.cooling(longer.until()))
        .isEqualTo(work.cooling(work.until()))
        .isEqualTo(0.75);
    assertThat(longer.rateFactor()).isEqualTo(0.125f);
    assertThat(List.of(work.assists(), longer.assists())).containsExactly(false, true);
  }

  @Test
  void only_a_retraining_takes_its_length_from_the_problem() {
    List<Architecture> cell = List.of(Architecture.of(0));

    assertThat(Work.TrainModel.retraining(cell).withRetrainingLength(70).total()).isEqualTo(70);
    assertThat(
            new Work.TrainModel(cell, "finals-1", false, 0, 0, 5, 9)
                .withRetrainingLength(70)
                .total())
        .isEqualTo(9);
  }
}
