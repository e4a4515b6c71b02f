package org.actornas.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.actornas.protocol.log.LogEvent;
import org.junit.jupiter.api.Test;

/** Checks that {@link LogEvent} and the logging calls agree. */
@AnalyzeClasses(packages = "org.actornas", importOptions = ImportOption.DoNotIncludeTests.class)
class LogCatalogueTest {
  @ArchTest
  static void every_event_is_logged_by_the_program(JavaClasses program) {
    Set<String> logged =
        program.stream()
            .filter(type -> !type.isEquivalentTo(LogEvent.class))
            .flatMap(type -> type.getFieldAccessesFromSelf().stream())
            .filter(access -> access.getTargetOwner().isEquivalentTo(LogEvent.class))
            .map(JavaFieldAccess::getTarget)
            .map(target -> target.getName())
            .collect(Collectors.toSet());

    assertThat(logged).containsAll(Arrays.stream(LogEvent.values()).map(LogEvent::name).toList());
  }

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
