package org.actornas.deploy.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.results.TrainingPoint;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.text.Style;
import org.junit.jupiter.api.Test;

class BriefProgressTest {
  private final BriefProgress progress = new BriefProgress();

  private static Progress training(int seconds, double loss, int left) {
    TrainingPoint point =
        new TrainingPoint("0", 100L * seconds, 9999, loss, 0.01, 5000, Double.NaN, 12);
    return new Progress(
        new Standing(4, 4, "finals", 1, 9, 5, 0, Objectives.PERPLEXITY, point.metrics()),
        Duration.ofSeconds(seconds),
        Duration.ofSeconds(left),
        1,
        1,
        5000);
  }

  @Test
  void a_pipe_gets_few_lines_in_an_hour_and_each_has_the_loss_and_the_time_left() {
    assertThat(
            IntStream.range(0, 3600)
                .boxed()
                .flatMap(second -> progress.line(training(second, 2.5, 3600 - second)).stream()))
        .hasSizeBetween(15, 30)
        .startsWith("    10s  training  step 1,000, loss 2.500, 59m 50s left");
  }

  @Test
  void a_terminal_shows_the_falling_loss_and_a_bar_that_never_goes_back() {
    progress.block(training(10, 4, 30), Style.PLAIN);
    progress.block(training(20, 3, 20), Style.PLAIN);

    assertThat(progress.block(training(30, 2, 90), Style.PLAIN))
        .containsExactly(
            "training  ###############---------------  30s, 1m 30s left",
            "          step 3,000, loss 2  ^-_");
    assertThat(progress.block(training(30, 2, 90), Style.PLAIN.withWidth(25)))
        .allMatch(line -> line.length() <= 25);
  }

  @Test
  void the_search_shows_its_epoch() {
    assertThat(progress.line(ExampleProgress.middle(7)))
        .contains(" 1m 20s  search    epoch 7/15, loss 4, 2m 41s left");
  }
}
