package org.actornas.deploy.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.actornas.recurrent.training.TrainingListener;
import org.actornas.search.text.Style;
import org.junit.jupiter.api.Test;

class TrainingScreenTest {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private long now;

  private TrainingScreen screen(boolean live) {
    return new TrainingScreen(
        new PrintStream(bytes, true, StandardCharsets.UTF_8),
        Style.PLAIN.withWidth(79),
        live,
        10,
        () -> now);
  }

  private String written() {
    return bytes.toString(StandardCharsets.UTF_8);
  }

  private void pass(int seconds) {
    now += TimeUnit.SECONDS.toNanos(seconds);
  }

  @Test
  void a_terminal_shows_the_progress_of_the_epoch_and_the_remaining_time() {
    TrainingScreen screen = screen(true);
    screen.step(3, 0); // a resumed run
    pass(20);

    screen.step(3, 0.5);

    // half an epoch took 20 seconds; 7.5 of 10 epochs are left
    assertThat(written())
        .endsWith("epoch 3/10  ###############---------------  50 %  eta 5m 00s\n");
    screen.end();
    assertThat(written()).endsWith("\033[J");
  }

  @Test
  void a_file_gets_a_row_for_each_epoch_with_the_remaining_time() {
    TrainingScreen screen = screen(false);
    screen.step(1, 0);
    pass(30);
    screen.step(1, 1);
    screen.epoch(epoch(1));
    screen.end();

    assertThat(written().lines())
        .containsExactly(
            "epoch  train ppl  valid ppl   best ppl     rate  tokens/s     time      eta",
            "    1      62.26      48.95      48.95   20.000     6,732      30s   4m 30s");
  }

  @Test
  void the_time_before_a_resume_counts_against_the_budget() {
    TrainingScreen screen = screen(false);
    screen.endWithin(Duration.ofSeconds(45));
    screen.step(3, 0);
    pass(10);
    screen.epoch(epoch(3));

    assertThat(written()).endsWith("30s      15s\n");
  }

  private static TrainingListener.Epoch epoch(int number) {
    return new TrainingListener.Epoch(
        number, new TrainingListener.Perplexities(62.26, 48.95, 48.95), 20, 6732, false, 30);
  }
}
