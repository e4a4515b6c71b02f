package org.actornas.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.actornas.protocol.log.LogEvent;
import org.junit.jupiter.api.Test;

/** Checks the keys of each {@link LogEvent}. */
class LogCatalogueTest {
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
}
