package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.actornas.web.WrittenRuns;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nas ls} and {@code nas show} name the same best trial as the page. */
class ShownBestTest {
  private static final String SPACE = "[{ name = x, choices = [lucky, steady, early, broken] }]";

  @TempDir private Path folder;

  @Test
  void neither_a_stopped_trial_nor_a_lucky_repeat_is_the_best() throws IOException {
    Path run =
        WrittenRuns.byProgram(
            folder.resolve("a"),
            SPACE,
            List.of("3 failed", "2 99 stopped", "0 9", "1 5", "0 1", "1 7", "1 50 stopped"));

    assertThat(SmallSearch.plain("ls", folder.toString()).out()).contains("reward 6 ");
    assertThat(SmallSearch.plain("show", run.toString()).out())
        .containsPattern("6 \\(mean of 2\\) +steady.*\\R.*lucky.*\\R *99 \\(stopped\\) +early")
        .containsOnlyOnce("99")
        .contains("2 of 7 trials were stopped early");
  }

  @Test
  void a_program_that_always_failed_has_no_best() throws IOException {
    Path run = WrittenRuns.byProgram(folder.resolve("a"), SPACE, List.of("3 failed", "0 failed"));

    assertThat(SmallSearch.plain("show", run.toString()).out()).doesNotContain("evaluations/");
  }
}
