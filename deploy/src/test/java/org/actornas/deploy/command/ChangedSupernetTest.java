package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.actornas.checkpoint.CheckpointFolder;
import org.actornas.checkpoint.RunFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A supernet's program crashes, and has another model when it starts again. */
@Tag("slow")
class ChangedSupernetTest {

  private static final Path EXAMPLES = Path.of("..", "examples", "supernet").toAbsolutePath();
  private static final String MAIN = "if __name__";
  private static final String TRAP =
      """
      import itertools, os
      if os.path.exists("changed"):
          FUNCTIONS["tanh"] = np.tanh
      def step(*arguments, real=step, count=itertools.count()):
          if next(count) == 60 and os.path.exists("armed"):
              os.rename("armed", "changed")
              os._exit(1)
          return real(*arguments)
      """;

  @TempDir private Path folder;

  @Test
  void the_search_saves_itself_and_ends_as_an_undisturbed_one_after_the_repair() throws Exception {
    assumeTrue(
        new ProcessBuilder("env", "/usr/bin/python3", "-c", "import numpy").start().waitFor() == 0,
        "needs NumPy");
    Files.writeString(
        Files.createDirectories(folder.resolve("examples/supernet")).resolve("linear.py"),
        Files.readString(EXAMPLES.resolve("linear.py")).replace(MAIN, TRAP + MAIN));
    String config =
        Files.copy(EXAMPLES.resolve("linear.conf"), folder.resolve("a.conf")).toString();
    nas(ExitCode.OK, "run", "--config", config, "--workers", "1", "--run-id", "calm");
    Files.createFile(folder.resolve("armed"));

    assertThat(
            nas(
                ExitCode.SEARCH_FAILED,
                "run",
                "--config",
                config,
                "--workers",
                "1",
                "--run-id",
                "hit"))
        .contains("the search failed: the program differs")
        .doesNotContain("Exception");
    assertThat(weightsHash("hit")).isNotEqualTo(weightsHash("calm"));
    Files.delete(folder.resolve("changed"));
    nas(ExitCode.OK, "resume", "runs/hit");

    assertThat(weightsHash("hit")).isEqualTo(weightsHash("calm"));
  }

  private String weightsHash(String run) throws IOException {
    Path checkpoints = RunFile.CHECKPOINTS.in(folder.resolve("runs").resolve(run));
    Path manifest = new CheckpointFolder(checkpoints, 0).newest().orElseThrow();
    return new JsonMapper().readTree(manifest.toFile()).requiredAt("/parts/weights").asText();
  }

  private String nas(ExitCode expected, String... arguments) throws Exception {
    Path output = Files.createTempFile(folder, "output", ".txt");
    Process process =
        SmallSearch.process(
            output, List.of(), List.of(arguments), folder, Map.of("PATH", "/usr/bin:/bin"));
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(output)).isEqualTo(expected.code());
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }
}
