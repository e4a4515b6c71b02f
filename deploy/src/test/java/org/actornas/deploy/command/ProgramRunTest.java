package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches whose architectures are evaluated by a shell script. */
@Tag("integration")
class ProgramRunTest {
  private static final String SPACE =
      """
      search-space.decisions = [
        { name = layers, choices = [0, 1, 2] }
        { name = units, choices = [8, 16], when = { layers = [1, 2] } }
      ]
      """;

  /**
   * A program that reports a reward of 2 for two layers of 16 units. It fails if the architecture
   * has no layers.
   */
  private static final String PROGRAM =
      """
      case $NAS_ARCHITECTURE in
        '{"layers":2,"units":16}') echo '{"reward": 2, "seconds": 0.5}' ;;
        *units*) echo '{"reward": 1, "seconds": 0.1}' ;;
        *) echo "no layers" >&2; exit 1 ;;
      esac
      """;

  @TempDir private Path folder;

  private Path config(String space, String kind, List<String> command) throws IOException {
    return Files.writeString(
        folder.resolve("tune.conf"),
        """
        nas {
          %s
          evaluation { kind = %s, command = %s, attempts = 1, repeats = 0 }
          run.strategy = enas-memory
          search { epochs = 3, controller-steps = 8 }
          memory-buffer { samples-per-epoch = 10, reconstruct-samples = 5 }
        }
        """
            .formatted(space, kind, new ObjectMapper().writeValueAsString(command)));
  }

  private Ended run(String space, String kind, List<String> command, String... options)
      throws IOException {
    String config = config(space, kind, command).toString();
    List<String> arguments = new ArrayList<>(List.of("run", "--verbose", "--config", config));
    arguments.addAll(List.of("--out", folder.toString(), "--run-id", "a"));
    arguments.addAll(List.of(options));
    return SmallSearch.plain(arguments.toArray(String[]::new));
  }

  @Test
  void a_search_can_begin_with_the_policy_of_an_earlier_one() throws IOException {
    List<String> program = List.of("sh", "-c", PROGRAM);
    assertThat(run(SPACE, "command", program, "--quiet").code()).isZero();
    String earlier = folder.resolve("a").toString();

    Ended warm =
        SmallSearch.plain(
            "run",
            "--quiet",
            "--config",
            folder.resolve("tune.conf").toString(),
            "--out",
            folder.toString(),
            "--run-id",
            "b",
            "--warm-start",
            earlier);

    assertThat(warm.code()).as(warm.err()).isZero();
    assertThat(firstEntropy("b")).isLessThan(firstEntropy("a"));
    Ended other =
        run(
            "search-space.decisions = [ { name = layers, choices = [0, 1] } ]",
            "command",
            program,
            "--warm-start",
            earlier);
    assertThat(other.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(other.err()).contains("nas.run.warm-start", "another search space");
  }

  @Test
  void a_strategy_without_a_policy_can_begin_with_the_results_of_any_other() throws IOException {
    List<String> program = List.of("sh", "-c", PROGRAM);
    assertThat(run(SPACE, "command", program, "--quiet", "--strategy", "random").code()).isZero();
    String history = folder.resolve("a").resolve("history.jsonl").toString();

    Ended warm =
        SmallSearch.plain(
            "run",
            "--quiet",
            "--strategy=predictor",
            "--config=" + folder.resolve("tune.conf"),
            "--out=" + folder,
            "--run-id=b",
            "--warm-start=" + history);

    assertThat(warm.code()).as(warm.err()).isZero();
    assertThat(firstEntropy("b")).isLessThan(firstEntropy("a"));
  }

  @Test
  void the_table_of_trained_cells_has_a_loss_for_each_cell() throws Exception {
    Path output = folder.resolve("output");
    List<String> arguments =
        List.of("run", "--config=examples/cells/table.conf", "--epochs=1", "--out=" + folder);
    Path root = Path.of("..");

    assertThat(SmallSearch.process(output, List.of(), arguments, root, Map.of()).waitFor())
        .as(Files.readString(output))
        .isZero();
    assertThat(output).content().contains("mean of 20").doesNotContain("failed");
  }

  @ParameterizedTest
  @CsvSource({
    "python3, train.py",
    "/usr/bin/python3, train_numpy.py",
    "sh, formula.sh",
    "java, Regression.java"
  })
  void each_example_evaluates_an_architecture(String interpreter, String file) throws Exception {
    if (file.endsWith(".py")) {
      String module = file.contains("numpy") ? "numpy" : "json";
      assumeTrue(
          new ProcessBuilder("env", interpreter, "-c", "import " + module).start().waitFor() == 0,
          "needs Python with " + module);
    }
    String program =
        interpreter.equals("java") ? System.getProperty("java.home") + "/bin/java" : interpreter;

    Ended ended =
        SmallSearch.plain(
            "run",
            "--config=../examples/tune/tune.conf",
            "--out=" + folder,
            "--epochs=1",
            "--strategy=random",
            "--set=search.controller-steps=1",
            "--set=evaluation.command=[\"%s\", \"../examples/tune/%s\"]".formatted(program, file));

    assertThat(ended.code()).as(ended.err()).isZero();
  }

  /** The entropy of the policy that sampled the first architecture. */
  private double firstEntropy(String run) throws IOException {
    List<String> history = Files.readAllLines(folder.resolve(run).resolve("history.jsonl"));
    return new ObjectMapper().readTree(history.get(0)).path("entropy").asDouble();
  }

  @Test
  void the_best_architecture_of_a_program_is_found_and_shown() throws IOException {
    Ended ended = run(SPACE, "command", List.of("sh", "-c", PROGRAM), "--json", "--workers", "2");

    assertThat(ended.code()).as(ended.err()).isZero();
    List<String> lines = ended.out().lines().toList();
    JsonNode summary = new ObjectMapper().readTree(lines.get(lines.size() - 1));
    assertThat(summary.path("best_choices").toString()).isEqualTo("{\"layers\":2,\"units\":16}");
    assertThat(summary.path("best_reward").asDouble()).isEqualTo(2);
    assertThat(summary.path("best_numbers").toString()).isEqualTo("{\"seconds\":0.5}");
    assertThat(summary.path("evaluations").asInt()).isEqualTo(24);
    assertThat(summary.path("failed").asInt()).isPositive();
    Path run = folder.resolve("a");
    assertThat(run.resolve("best").resolve("architecture.json"))
        .hasContent("{\"layers\":2,\"units\":16}");
    assertThat(run.resolve("evaluations").resolve("0").resolve("stdout.txt")).exists();
    assertThat(summary.path("best_architectures").path(0).toString())
        .startsWith(
            "{\"choices\":{\"layers\":2,\"units\":16},\"reward\":2.0,\"numbers\":{\"seconds\":0.5},");
    assertThat(ended.err()).contains("search-started").doesNotContain("corpus", "perplexity");
    assertThat(SmallSearch.plain("ls", folder.toString()).out()).contains("reward 2");
    assertThat(SmallSearch.plain("show", run.toString()).out())
        .contains(" trials failed. ", "ends with: no layers")
        .containsPattern(
            "best reward +layers +units +output\n2( \\(mean of \\d+\\))? +2 +16 +evaluations/\\d+\n");
    assertThat(SmallSearch.plain("report", run.toString()).out())
        .contains("The best architecture has a reward of 2.", "no random run has the same seed");
    assertThat(run.resolve("report.html"))
        .content()
        .contains("Which choices go with high rewards?");
    assertThat(SmallSearch.plain("train", "--run", run.toString()).err())
        .contains("this command needs a recurrent cell");
  }

  @Test
  void a_study_compares_the_best_rewards_after_equal_numbers_of_evaluations() throws IOException {
    String config = config(SPACE, "command", List.of("sh", "-c", PROGRAM)).toString();
    List<String> study = List.of("study", "--config", config, "--out", folder.toString());
    List<String> arguments = new ArrayList<>(study);
    arguments.addAll(List.of("--run-id", "s", "--strategies", "random,enas", "--seeds", "1,2"));

    Ended ended = SmallSearch.plain(arguments.toArray(String[]::new));

    assertThat(ended.code()).as(ended.err()).isZero();
    assertThat(ended.out().replaceAll("\\s+", " "))
        .contains("after 24 trials", "enas 2 random 2")
        .doesNotContain("TensorBoard");
    assertThat(folder.resolve("s/figures/summary.csv"))
        .content()
        .contains("Strategy,Seeds,Best of 6,Best of 12,Best of 24", "random,2,", "enas,2,");
    assertThat(SmallSearch.plain(arguments.toArray(String[]::new)).out())
        .contains("already complete");
  }

  @Test
  void a_finished_search_can_be_extended() throws IOException {
    Path run = folder.resolve("a");
    run(SPACE, "command", List.of("sh", "-c", PROGRAM));

    Ended ended =
        SmallSearch.plain("run", "--resume", run.toString(), "--epochs", "4", "--verbose");

    assertThat(ended.code()).as(ended.err()).isZero();
    assertThat(Files.readAllLines(run.resolve("history.jsonl"))).hasSize(32);
    assertThat(Files.readAllLines(run.resolve("epochs.csv"))).hasSize(1 + 4);
    assertThat(ended.out()).contains("4/4", "32 trials");
    assertThat(Files.readString(run.resolve("config.conf"))).containsPattern("epochs ?= ?4");
  }

  @Test
  void a_search_cannot_continue_with_fewer_epochs_than_have_begun() throws IOException {
    Path run = folder.resolve("a");
    run(SPACE, "command", List.of("sh", "-c", PROGRAM));
    Files.delete(run.resolve("run.json")); // as if the search had been killed

    Ended ended = SmallSearch.plain("run", "--resume", run.toString(), "--epochs", "2");

    assertThat(ended.code()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(ended.err())
        .contains("nas.search.epochs is 2, but epoch 3 has begun. Set it to at least 3");
  }

  @Test
  void architectures_of_one_step_have_folders_of_their_own() throws IOException {
    run(
        SPACE,
        "command",
        List.of("sh", "-c", PROGRAM),
        "--set",
        "policy.architectures-per-step=2",
        "--set",
        "search.epochs=1");

    assertThat(folder.resolve("a/evaluations/7/0/stdout.txt")).exists();
    assertThat(folder.resolve("a/evaluations/7/1/stdout.txt")).exists();
  }

  @Test
  void programs_with_a_low_reward_are_stopped_early() throws IOException {
    String program =
        """
        n=${NAS_ARCHITECTURE#*layers\\":}
        n=${n%%[,\\}]*}
        for step in 1 2 3 4 5 6; do echo "{\\"step\\": $step, \\"reward\\": $n}"; sleep 0.3; done
        """
            .replace("\\\\", "\\");
    Ended ended =
        run(
            "search-space.decisions = [{ name = layers, choices = [0, 1, 2, 3] }]",
            "command",
            List.of("sh", "-c", program),
            "--workers",
            "2",
            "--set",
            "evaluation.compare-from-step=2",
            "--set",
            "search.epochs=1");

    assertThat(ended.code()).as(ended.err()).isZero();
    assertThat(folder.resolve("a").resolve("logs").resolve("local.jsonl"))
        .content()
        .contains("evaluation-stopped", "evaluation-promoted");
    List<String> history = Files.readAllLines(folder.resolve("a").resolve("history.jsonl"));
    assertThat(history).hasSize(8);
    assertThat(SmallSearch.plain("show", folder.resolve("a").toString()).out())
        .contains("of 8 trials were stopped early");
    assertThat(history)
        .anyMatch(line -> line.contains("\"step\":6.0") && line.contains("\"promotions\":1"));
    assertThat(history)
        .anyMatch(line -> line.contains("\"step\":2.0") && line.contains("\"stopped\":true"));
  }

  @Test
  void a_program_that_always_fails_ends_the_search() throws IOException {
    Ended ended = run(SPACE, "command", List.of("sh", "-c", "echo no {units} >&2; exit 9"));

    assertThat(ended.code()).isEqualTo(ExitCode.SEARCH_FAILED.code());
    assertThat(ended.err())
        .contains("exit code 9", "ends with: no", "failed for each of the first 10 architectures");
    assertThat(SmallSearch.plain("ls", folder.toString()).out()).containsPattern("\na +failed ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "search-space.decisions = []  | shared  | sh     | set a command only with kind = command",
        "search-space.decisions = [{ name = a, choices = [1] }] | shared | | which is for recurrent cells",
        "search-space.decisions = []  | command |        | which requires one",
        "search-space.decisions = []  | command | nobody | The program 'nobody' does not exist",
        "search-space.decisions = [{ name = a }] | command | sh | 'a' has 0 choices",
        "search-space.decisions = [{ name = a, choices = [1, 1] }] | command | sh | 'a' has the choice 1 twice",
        "search-space.decisions = [{ name = a, choices = [1] }, { name = a, choices = [1] }] | command | sh | another decision is called 'a' too",
        "search-space.decisions = [{ name = layers, choices = [1] }, { name = b, choices = [1], when = { layer = 1 } }] | command | sh | did you mean layers?",
        "search-space.decisions = [{ name = a, choices = [1], when = { a = 1 } }] | command | sh | 'a' depends on itself",
        "search-space.decisions = [{ name = a, choices = [1] }, { name = b, choices = [1], when = { a = 2 } }] | command | sh | a = 2, which is none of the choices [1]",
        "search-space.decisions = [{ name = a, choices = [1], wen = 1 }] | command | sh | it has 'wen'",
        "search-space.decisions = [7] | command | sh | expected { name = ..., choices = [...] }"
      })
  void a_mistake_in_the_configuration_is_explained(
      String space, String kind, String command, String message) throws IOException {
    Ended ended = run(space, kind, command == null ? List.of() : List.of(command));

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err()).contains(message);
    assertThat(folder.resolve("a")).doesNotExist();
  }
}
