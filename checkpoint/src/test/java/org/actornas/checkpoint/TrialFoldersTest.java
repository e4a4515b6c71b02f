package org.actornas.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialFoldersTest {
  @TempDir private Path run;

  @Test
  void only_the_folders_of_trials_may_have_links() throws IOException {
    Files.createSymbolicLink(
        Files.createDirectories(RunFile.evaluation(run, 7)).resolve("data"), run);
    RunFile.requireOnlyFiles(run);
    Files.createSymbolicLink(RunFile.BEST.in(run), run);

    assertThatThrownBy(() -> RunFile.requireOnlyFiles(run)).hasMessageContaining("best");
  }

  @Test
  void trials_and_their_copies_keep_their_released_places() {
    assertThat(RunFile.evaluation(run, 7)).isEqualTo(run.resolve("evaluations/7"));
    assertThat(RunFile.copies(run)).isEqualTo(run.resolve("evaluations/copies"));
  }
}
