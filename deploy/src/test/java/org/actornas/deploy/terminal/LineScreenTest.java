package org.actornas.deploy.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class LineScreenTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private LineScreen screen(LineScreen.Form form, boolean epochs) {
    return new LineScreen(
        new PrintStream(out, false, StandardCharsets.UTF_8),
        new PrintStream(err, true, StandardCharsets.UTF_8),
        form,
        epochs);
  }

  @Test
  void a_table_has_a_heading_and_a_row_for_each_epoch_but_no_log_lines() {
    try (LineScreen screen = screen(LineScreen.Form.TABLE, true)) {
      screen.epochFinished(ExampleProgress.middle(1));
      screen.log("something happened");
      screen.epochFinished(ExampleProgress.middle(2));
    }

    assertThat(out.toString(StandardCharsets.UTF_8).lines().map(line -> line.strip().split(" ")[0]))
        .containsExactly("Perplexity", "epoch", "1/15", "2/15");
    assertThat(err.toString(StandardCharsets.UTF_8).lines()).containsExactly("something happened");
  }

  @Test
  void as_json_each_epoch_is_an_object_and_an_unknown_number_is_null() {
    try (LineScreen screen = screen(LineScreen.Form.JSON, true)) {
      screen.epochFinished(ExampleProgress.middle(7));
      screen.epochFinished(ExampleProgress.START);
    }

    assertThat(out.toString(StandardCharsets.UTF_8).replace('"', '\'').lines())
        .containsExactly(
            "{'type':'epoch','epoch':7,'epochs':15,'mean_perplexity':61.32,'best_perplexity':48.2,"
                + "'entropy':28.4,'reward':1.304,'baseline':1.281,'reconstruction_loss':1.234,"
                + "'buffer_size':2000,'policy_loss':-0.25,'buffer_capacity':9999,'workers':3,'workers_busy':2,"
                + "'tokens_per_second':41234.0,'elapsed_seconds':80.0,'best_measured_on':'minibatch'}",
            "{'type':'epoch','epoch':1,'epochs':15,'mean_perplexity':null,'best_perplexity':null,"
                + "'entropy':null,'reward':null,'baseline':null,'reconstruction_loss':null,"
                + "'buffer_size':0,'policy_loss':null,'buffer_capacity':0,'workers':1,'workers_busy':0,"
                + "'tokens_per_second':null,'elapsed_seconds':0.0,'best_measured_on':'minibatch'}");
  }

  @Test
  void a_quiet_screen_has_no_epochs() {
    try (LineScreen screen = screen(LineScreen.Form.TABLE, false)) {
      screen.epochFinished(ExampleProgress.middle(1));
    }

    assertThat(out.size()).isZero();
  }

  @Test
  void a_log_line_after_the_end_is_not_lost() {
    LineScreen screen = screen(LineScreen.Form.TABLE, true);
    screen.close();
    screen.log("late");

    assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo("late" + System.lineSeparator());
  }
}
