package org.actornas.protocol.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LogEventTest {
  private final Logger logger = (Logger) LoggerFactory.getLogger(LogEventTest.class);

  @Test
  void no_event_uses_a_key_that_every_line_has() {
    Set<String> reserved =
        Set.of(
            "time", "level", "event", "message", "node", "role", "run", "actor", "thread", "logger",
            "error");

    assertThat(LogEvent.values())
        .allSatisfy(
            event ->
                assertThat(event.keys())
                    .as(event.label())
                    .doesNotContainAnyElementsOf(reserved)
                    .doesNotHaveDuplicates()
                    .allMatch(key -> key.matches("[a-z][a-z0-9_]*")));
  }

  @Test
  void an_event_is_found_by_its_label() {
    assertThat(LogEvent.named("search-assigned")).contains(LogEvent.SEARCH_ASSIGNED);
    assertThat(LogEvent.named("any other message")).isEmpty();
  }

  @Test
  void a_number_brings_its_own_key_and_an_empty_value_has_none() {
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);

    LogEvent.SEARCH_NOT_PREPARED.log(logger, new Report.NamedNumber("time", 2), Optional.empty());

    assertThat(lines.list.getFirst().getMessage()).isEqualTo("search-not-prepared");
    assertThat(lines.list.getFirst().getKeyValuePairs())
        .singleElement()
        .hasToString("objective_time=\"2.0\"");
  }

  @Test
  void too_few_values_are_rejected() {
    assertThatThrownBy(() -> LogEvent.SEARCH_ASSIGNED.log(logger, "a"))
        .hasMessageContaining("1 values");
  }

  @Test
  void a_diagnostic_is_a_line_and_quiet_output_has_only_the_warnings() {
    List<Diagnostic> all =
        List.of(
            Diagnostic.success("a", "done"),
            Diagnostic.note("b", "fine"),
            Diagnostic.warning("c", "late").about("budget.time"));

    assertThat(Diagnostic.lines(all, false))
        .containsExactly("note: done", "note: fine", "warning: budget.time: late");
    assertThat(Diagnostic.lines(all, true)).containsExactly("warning: budget.time: late");
  }
}
