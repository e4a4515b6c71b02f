package org.actornas.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockFileTest {
  @TempDir private Path run;

  private boolean isFreeForOthers() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return new ProcessBuilder(
                java,
                "-cp",
                System.getProperty("java.class.path"),
                Other.class.getName(),
                run.toString())
            .start()
            .waitFor()
        == 0;
  }

  /** Fails if the folder is locked. */
  static final class Other {
    public static void main(String[] arguments) throws IOException {
      LockFile.take(Path.of(arguments[0])).orElseThrow().close();
    }
  }

  @Test
  void a_process_keeps_its_lock_when_it_looks_at_it_or_asks_again() throws Exception {
    try (LockFile held = LockFile.take(run).orElseThrow()) {
      assertThat(LockFile.isLocked(run)).isTrue();
      assertThat(LockFile.take(run)).isEmpty();
      assertThat(isFreeForOthers()).isFalse();
    }
    assertThat(LockFile.isLocked(run)).isFalse();
    assertThat(isFreeForOthers()).isTrue();
  }
}
