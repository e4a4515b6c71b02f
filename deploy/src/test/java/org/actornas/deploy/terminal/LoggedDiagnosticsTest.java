package org.actornas.deploy.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.Summary;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LoggedDiagnosticsTest {
  private final List<String> lines = new ArrayList<>();
  private final LoggedDiagnostics console = new LoggedDiagnostics(Optional::of, lines::add);
  private final Logger log = new LoggerContext().getLogger("test");

  @BeforeEach
  void listen() {
    console.start();
    log.addAppender(console);
  }

  @Test
  void warnings_become_sentences_once_and_routine_events_stay_in_the_log() {
    LogEvent.WORKER_JOINED.log(log, "w", "cpu");
    LogEvent.TEXT_DOUBTFUL.log(log, "book", "It costs $1\nand {more}\033");
    LogEvent.WORKER_FAILED.log(log, "w", 3, "no memory");
    LogEvent.LEASE_LOST.log(log, 3, 1, "w", "no memory");

    assertThat(lines)
        .containsExactly(
            "warning: It costs $1 and {more}\\u001b",
            "warning: worker failed (worker w, task 3): no memory");
  }

  @Test
  void many_failed_trials_do_not_flood_the_screen() {
    for (int trial = 0; trial < 50; trial++) {
      LogEvent.EVALUATION_REPEATED.log(log, trial, "error " + trial);
      LogEvent.EVALUATION_FAILED.log(log, trial, "error " + trial, "{}");
    }

    assertThat(lines)
        .hasSize(5)
        .contains("warning: trial 0 with {} failed: error 0")
        .endsWith("note: nas logs has more warnings of this kind");
  }

  @Test
  void the_result_points_to_a_warning_that_was_shown_and_keeps_the_others() {
    LogEvent.SETTING_DOUBTFUL.log(log, "objectives", "the unit changes");
    Summary summary =
        ResultViewTest.tuning(
            1,
            1,
            List.of(
                Diagnostic.warning("trial-doubtful", "First in trial 2: the unit changes."),
                Diagnostic.warning("best-unconfirmed", "It may be luck.")));

    assertThat(console.withoutShown(summary).warnings())
        .extracting(Diagnostic::code)
        .containsExactly("best-unconfirmed", "shown-earlier");
  }
}
