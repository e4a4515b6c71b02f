package org.actornas.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class GitRefusalTest {
  @TempDir private Path folder;

  private boolean succeeds(String... command) throws IOException, InterruptedException {
    return new ProcessBuilder(command).directory(folder.toFile()).start().waitFor() == 0;
  }

  @Test
  void neither_a_plain_folder_nor_an_own_repository_is_refused() throws Exception {
    assertThat(GitView.refusal(folder)).isEmpty();
    assumeTrue(succeeds("sh", "-c", "git init -q"), "needs git");
    assertThat(GitView.refusal(folder)).isEmpty();
    assertThat(GitView.of(folder).tracks(folder.resolve("new"))).isFalse();
  }

  @Test
  void the_repository_of_another_owner_is_named_with_the_remedy() throws Exception {
    // only root can give a folder away, and Git's settings may allow any owner
    boolean isRefused = succeeds("sh", "-c", "git init -q && chown -R 54321 . && ! git ls-files");

    assertThat(GitView.refusal(folder).stream())
        .hasSize(isRefused ? 1 : 0)
        .allMatch(text -> text.contains("git config --global --add safe.directory"));
  }
}
