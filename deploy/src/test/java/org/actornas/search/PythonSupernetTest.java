package org.actornas.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.actornas.deploy.command.SmallSearch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs searches whose supernets use the package actornas. */
@Timeout(value = 4, unit = TimeUnit.MINUTES)
@Tag("integration")
class PythonSupernetTest {
  private static final String PYTORCH = System.getenv().getOrDefault("NAS_PYTORCH", "");
  private static final Path EXACT =
      Path.of("src/test/resources/supernet/exact.py").toAbsolutePath();

  @TempDir private Path folder;

  @Test
  void the_linear_example_finds_the_functions_that_made_its_data() throws Exception {
    assumeTrue(
        new ProcessBuilder("env", "/usr/bin/python3", "-c", "import numpy").start().waitFor() == 0,
        "needs Python with numpy");

    SmallSearch.Ended ended =
        SmallSearch.plain(
            "run",
            "--config=../examples/supernet/linear.conf",
            "--out=" + folder,
            "--run-id=linear",
            "--set=evaluation.command=[/usr/bin/python3, ../examples/supernet/linear.py]");

    assertThat(ended.code()).as(ended.err()).isZero();
    Path best = folder.resolve("linear/best");
    JsonMapper json = new JsonMapper();
    assertThat(json.readTree(best.resolve("architecture.json").toFile()))
        .extracting(JsonNode::asText)
        .containsExactly("sin", "cos", "identity", "sign");
    assertThat(
            json.readTree(best.resolve("result.json").toFile())
                .at("/numbers/test_error")
                .asDouble())
        .as("the variance of the noise")
        .isBetween(0.008, 0.012);
    assertThat(best.resolve("weights.safetensors")).isNotEmptyFile();
  }

  @Test
  void the_weights_equal_those_of_a_plain_loop_after_kills_of_the_program_and_of_nas()
      throws Exception {
    assumeTrue(!PYTORCH.isEmpty(), "NAS_PYTORCH names no Python with PyTorch");
    Files.writeString(
        folder.resolve("exact.conf"),
        """
        nas {
          run { id = exact, seed = 7, strategy = random }
          search-space.decisions = [
            { name = branch, choices = [0, 1, 2] }
            { name = dropout, choices = [0.1, 0.5] }
          ]
          evaluation { kind = supernet, command = ["%s", "%s"] }
          search { epochs = 3, shared-minibatches = 20, minibatches-per-lease = 5 }
          search { controller-steps = 3, final-samples = 2 }
          search.learning-rate { decay = 0.5, decay-after-epoch = 1 }
          finals.budget = 0
        }
        """
            .formatted(PYTORCH, EXACT));
    Path run = folder.resolve("runs/exact");
    Path output = folder.resolve("output.txt");
    Path hanging = folder.resolve("hanging");

    Process nas =
        SmallSearch.process(
            output, List.of(), List.of("run", "--config=exact.conf"), folder, Map.of());
    try {
      while (!Files.exists(hanging) || !hasSavedAnEpoch(run)) {
        assertThat(nas.waitFor(20, TimeUnit.MILLISECONDS)).as(Files.readString(output)).isFalse();
      }
      ProcessHandle program =
          ProcessHandle.of(Long.parseLong(Files.readString(hanging))).orElseThrow();
      nas.destroyForcibly().waitFor();
      // A process that has ended has no command, even before init has reaped it.
      while (program.info().command().isPresent()) {
        Thread.sleep(20);
      }
    } finally {
      nas.destroyForcibly().waitFor();
    }
    SmallSearch.Ended resumed = SmallSearch.plain("run", "--resume", run.toString());

    assertThat(resumed.code()).as(resumed.err()).isZero();
    assertThat(folder.resolve("killed")).exists();
    assertThat(comparisonWithAPlainLoop(run)).contains("14 tensors are equal");
  }

  private static boolean hasSavedAnEpoch(Path run) throws IOException {
    return Files.readString(run.resolve("logs/local.jsonl")).contains("checkpoint-written");
  }

  private String comparisonWithAPlainLoop(Path run) throws Exception {
    Path output = folder.resolve("comparison.txt");
    ProcessBuilder loop =
        new ProcessBuilder(PYTORCH, "-B", EXACT.toString(), run.toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    loop.environment().put("PYTHONPATH", Path.of("../python").toAbsolutePath().toString());
    loop.start().waitFor();
    return Files.readString(output);
  }
}
