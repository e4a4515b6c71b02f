package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.api.Decision;
import org.actornas.api.Evaluation;
import org.actornas.api.SearchBuilder;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.search.config.Runs;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands, on the supernet of a program whose one weight counts its training. */
@Tag("integration")
class SupernetCommandsTest {
  private static final String PYTHON = "/usr/bin/python3";
  private static final String PROGRAM =
      """
      import actornas, numpy as np

      def step(model, choices, batch, rate):
          model["w"] += 1
          return 1.0

      def evaluate(model, choices, batch):
          size = choices["layers"] * choices.get("units", 0)
          loss = 1 / (1 + size) + 1 / (1 + model["w"][0])
          return {"loss": loss, "perplexity": loss, "reward": -loss, "size": size, "steps": model["w"][0]}

      data = np.arange(64)
      actornas.supernet(
          model=lambda: {"w": np.zeros(1, np.float32)}, step=step, evaluate=evaluate, train=data, valid=-1 - data)
      """;

  @TempDir private Path folder;

  @BeforeAll
  static void requireNumPy() throws Exception {
    assumeTrue(
        Files.isExecutable(Path.of(PYTHON))
            && new ProcessBuilder(PYTHON, "-c", "import numpy").start().waitFor() == 0,
        "needs NumPy");
  }

  @BeforeEach
  void writeFiles() throws IOException {
    Path program = Files.writeString(folder.resolve("net.py"), PROGRAM);
    Files.writeString(
        folder.resolve("net.conf"),
        """
        nas {
          search-space.decisions = [
            { name = layers, choices = [0, 1, 2] }
            { name = units, min = 8, max = 64, when = { layers = [1, 2] } }
          ]
          evaluation { kind = supernet, command = ["%s", "%s"] }
          search { epochs = 2, shared-minibatches = 10, controller-steps = 8, final-samples = 8 }
          memory-buffer { samples-per-epoch = 10, reconstruct-samples = 5 }
          finals.minibatches = 33
          study { retrain-minibatches = 7, permutations = 9 }
          workers.retry-delay = 10 ms
        }
        """
            .formatted(PYTHON, program));
  }

  private Ended nas(String command, String id, String... options) {
    return SmallSearch.plain(
        Stream.concat(
                Stream.of(
                    command,
                    "--config=" + folder.resolve("net.conf"),
                    "--out=" + folder,
                    "--run-id=" + id),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private static void succeeds(Ended ended) {
    assertThat(ended.code()).as(ended.err()).isZero();
  }

  private String run(String id) {
    return folder.resolve(id).toString();
  }

  private List<Trial> trials(String id, Phase stage) throws Exception {
    return Runs.at(folder.resolve(id)).read().history().stream()
        .filter(trial -> trial.stage() == stage)
        .toList();
  }

  private List<Double> steps(String id, Phase stage) throws Exception {
    return trials(id, stage).stream().map(trial -> trial.result().number("steps")).toList();
  }

  @Test
  void a_front_and_a_yardstick_are_trained_exported_and_compared() throws Exception {
    Ended ended =
        nas(
            "run",
            "a",
            "--set=objectives=[{name=loss,goal=min},{name=size,goal=min}]",
            "--set=finals.bounds=[0,40]",
            "--set=yardstick={layers=2,units=64}",
            "--set=start-with=[{layers=0},{nas.name=mine,layers=1,units=40}]");

    succeeds(ended);
    assertThat(ended.out().replaceAll("\\s+", " "))
        .contains(
            "with the same training, the chosen model is worse in loss (0.05380 against 0.03716), and better in size (40 against 128).",
            "baseline model 0.03716 0.03716 128 33 33 best/yardstick/",
            "chosen model 0.05380 0.05380 40 33 33 best/",
            "front 2 1.029 1.029 0 33 33 best/front-2/")
        .doesNotContain("warning:", "LSTM");
    assertThat(SmallSearch.plain("show", run("a")).out())
        .contains("2 models along the front", "chosen model, mine");
    assertThat(folder.resolve("a/best/yardstick/architecture.json")).content().contains("64");
    assertThat(folder.resolve("a/best/front-2/result.json")).content().contains("\"size\" : 0.0");
    assertThat(folder.resolve("a/best/front-2/weights.safetensors")).isNotEmptyFile();
    succeeds(SmallSearch.plain("report", run("a"), "--permutations=9"));
    assertThat(folder.resolve("a/report.html")).content().contains("best/front-2/");
  }

  @Test
  void trained_weights_need_no_shared_training_and_are_not_called_trained_from_scratch()
      throws Exception {
    Ended ended =
        nas(
            "run",
            "a",
            "--set=search.pretrained=true",
            "--set=search.shared-minibatches=0",
            "--verbose",
            "--set=yardstick={layers=0}");
    Ended extended = SmallSearch.plain("resume", run("a"), "--epochs=3", "--verbose");
    Ended shown = SmallSearch.plain("show", run("a"));

    for (Ended each : List.of(ended, extended, shown)) {
      succeeds(each);
      assertThat((each.out() + each.err()).replaceAll("\\s+", " "))
          .contains(
              "After fine-tuning for 33 minibatches",
              "Against the baseline model as it is, the chosen model is better in loss")
          .doesNotContain("from scratch", "NaN");
    }
    assertThat(steps("a", Phase.CONTROLLER)).hasSize(24).containsOnly(0.0);
    assertThat(folder.resolve("a/best/yardstick")).doesNotExist();
    Ended reported = SmallSearch.plain("report", run("a"), "--permutations=9");
    succeeds(reported);
    assertThat(reported.out()).contains("after fine-tuning").doesNotContain("scratch");
    assertThat(folder.resolve("a/report.html"))
        .content()
        .contains("the chosen model, after fine-tuning at the end of the run");
  }

  @Test
  void the_many_decisions_of_a_trained_model_get_no_columns() {
    String decisions =
        IntStream.range(0, 12)
            .mapToObj(",{name=width_%d,choices=[1,2]}"::formatted)
            .collect(Collectors.joining("", "[{name=layers,choices=[0,1]}", "]"));
    succeeds(
        nas(
            "run",
            "a",
            "--set=search.pretrained=true",
            "--set=search.shared-minibatches=0",
            "--set=search-space.decisions=" + decisions));

    Ended shown = SmallSearch.plain("show", run("a"));

    assertThat(shown.out().lines())
        .contains("best loss", "The decisions are too many for columns. nas show --csv has them.");
    assertThat(SmallSearch.plain("show", run("a"), "--csv").out()).contains("width_11");
  }

  @Test
  void the_numbers_are_those_of_the_saved_model_and_the_doubts_of_the_program_are_listed()
      throws Exception {
    Files.writeString(
        folder.resolve("net.py"),
        PROGRAM.replace(
            "train=data",
            "extract=lambda m, c: {'w': m['w'] + 5}, train=data,"
                + " evaluate_saved=lambda saved, batch: evaluate(saved, {'layers': 1}, batch)"));

    Ended ended = nas("run", "a", "--set=search-space.decisions=[{name=layers,choices=[1]}]");

    succeeds(ended);
    assertThat(steps("a", Phase.FINALS)).containsExactly(38.0);
    assertThat(trials("a", Phase.CONTROLLER).get(0).result().remarks().doubts()).hasSize(1);
    assertThat(folder.resolve("a/best/result.json")).content().contains("\"steps\" : 38.0");
    for (String text :
        List.of(ended.out(), ended.err(), SmallSearch.plain("show", run("a")).out())) {
      assertThat(text.replaceAll("\\s+", " "))
          .contains("The saved model differs from the supernet")
          .doesNotContain("collapsed");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"name=reward,goal=max", "name=perplexity,goal=min"})
  void trainings_from_scratch_have_the_given_lengths_whatever_the_objective_is_called(
      String objective) throws Exception {
    succeeds(
        nas(
            "run",
            "a",
            "--strategy=random",
            "--set=objectives=[{" + objective + "}]",
            "--set=search.retrained-cells=3"));

    assertThat(steps("a", Phase.RETRAINING)).containsExactly(7.0, 7.0, 7.0);
    assertThat(steps("a", Phase.FINALS)).containsExactly(33.0);
    assertThat(folder.resolve("a/best/weights.safetensors")).isNotEmptyFile();
    for (Ended refused :
        List.of(
            SmallSearch.plain("generate", run("a")),
            SmallSearch.plain("score", run("a"), run("net.py")),
            SmallSearch.plain("export", run("a"), "--format=json"))) {
      assertThat(refused.code()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
      assertThat(refused.err()).contains("this command needs a recurrent cell");
    }
  }

  @Test
  void a_broken_program_is_explained_twice_and_its_search_can_be_resumed_and_extended()
      throws Exception {
    Files.writeString(folder.resolve("net.py"), "import missing_library");
    Ended broken = nas("run", "a", "--strategy=evolution");

    assertThat(broken.code()).isEqualTo(ExitCode.SEARCH_FAILED.code());
    assertThat(broken.err().lines())
        .filteredOn(line -> line.contains("missing_library"))
        .hasSize(2);

    Files.writeString(
        folder.resolve("net.py"),
        PROGRAM.replace("return 1.0", "return 1 / (30 - int(model['w'][0]))"));
    assertThat(SmallSearch.plain("resume", run("a")).err())
        .contains("(train-finalist)", "Correct the program");

    Files.writeString(folder.resolve("net.py"), PROGRAM);
    assertThat(SmallSearch.plain("resume", run("a")).err()).contains("net.py", "inputs.json");
    Files.delete(folder.resolve("a/inputs.json"));
    succeeds(SmallSearch.plain("resume", run("a")));
    assertThat(
            SmallSearch.plain(
                    "resume",
                    run("a"),
                    "--epochs=3",
                    "--set=search-space.decisions=[{name=layers,choices=[1]}]")
                .err())
        .contains("fit only the earlier decisions");
    succeeds(SmallSearch.plain("resume", run("a"), "--epochs=3", "--set=finals.minibatches=44"));

    assertThat(steps("a", Phase.CONTROLLER)).hasSize(24).containsOnly(10.0, 20.0, 30.0);
    assertThat(steps("a", Phase.FINALS)).endsWith(44.0);
    assertThat(folder.resolve("a/best-of-finals-1/weights.safetensors")).isNotEmptyFile();
    assertThat(SmallSearch.plain("train", run("a")).out()).contains("steps 44", "a-train-");
    assertThat(SmallSearch.plain("train", run("a")).err()).contains("already trained");
    assertThat(SmallSearch.plain("train", run("a"), "--minibatches=9").out()).contains("steps 9");
    assertThat(folder.resolve("a/best/result.json")).content().contains("44.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"budget.time=0", "finals.rounds=[{goal=9,total=9}]"})
  void a_training_continues_from_its_last_state_and_keeps_its_folder_to_itself(String ofSearch)
      throws IOException {
    String choices = "--architecture={layers = 2, units = 10}";
    Files.writeString(
        folder.resolve("net.py"),
        PROGRAM.replace("return 1.0", "return 1 / (70 - int(model['w'][0]))"));
    Ended broken =
        nas(
            "train",
            "t",
            choices,
            "--minibatches=150",
            "--set=finals.minibatches-per-lease=50",
            "--set=finals.candidates=1",
            "--set=" + ofSearch);
    assertThat(broken.code()).as(broken.err()).isEqualTo(ExitCode.SEARCH_FAILED.code());
    assertThat(SmallSearch.plain("show", run("t")).out()).contains("unfinished");

    Files.writeString(folder.resolve("net.py"), PROGRAM.replace("+= 1", "+= 2"));
    assertThat(SmallSearch.plain("resume", run("t")).err()).contains("net.py", "inputs.json");
    Files.delete(folder.resolve("t/inputs.json"));
    assertThat(SmallSearch.plain("resume", run("t"), "--json").out())
        .startsWith("{\"minibatches\":100,")
        .contains("{\"minibatches\":150,\"numbers\":{", "\"steps\":250.0");
    assertThat(nas("train", "t", choices).err()).contains("a run named 't' exists");
    assertThat(SmallSearch.plain("show", run("t")).out()).contains("size 20", "steps 250");
  }

  @Test
  void a_training_that_an_earlier_release_has_stored_finishes_from_its_state() throws IOException {
    Files.writeString(
        folder.resolve("net.py"),
        PROGRAM.replace("return 1.0", "return 1 / (70 - int(model['w'][0]))"));
    nas(
        "train",
        "t",
        "--architecture={layers = 0}",
        "--minibatches=150",
        "--set=finals.minibatches-per-lease=50");
    Path old = folder.resolve("old");
    Files.createDirectories(old.resolve("best"));
    Files.writeString(old.resolve("best/architecture.json"), "{\"layers\":0}\n");
    Files.writeString(
        old.resolve("config.conf"),
        Files.readString(folder.resolve("t/config.conf")).replaceAll("base-architecture = .*", ""));
    try (Stream<Path> states = Files.list(RunFile.copies(folder.resolve("t")))) {
      Files.copy(
          states.filter(file -> file.toString().endsWith("-50.zip")).findAny().orElseThrow(),
          Files.createDirectories(RunFile.copies(old)).resolve("finals-0-50.zip"));
    }
    Files.writeString(folder.resolve("net.py"), PROGRAM.replace("+= 1", "+= 2"));

    // the edited config.conf is no longer signed, so the user names the program
    String program = "--set=evaluation.command=%s %s".formatted(PYTHON, folder.resolve("net.py"));
    succeeds(SmallSearch.plain("resume", run("old"), program));

    assertThat(SmallSearch.plain("show", run("old")).out()).contains("steps 250");
    assertThat(old.resolve("history.jsonl")).doesNotExist();
  }

  @Test
  void a_training_unpacks_no_tensorflow_for_the_strategy_of_its_search() throws Exception {
    Path cache = folder.resolve("cache");
    Path output = folder.resolve("output.txt");
    Process training =
        SmallSearch.process(
            output,
            List.of(),
            List.of(
                "train",
                "--config=net.conf",
                "--architecture={layers = 0}",
                "--set=run.strategy=enas"),
            folder,
            Map.of("JAVA_TOOL_OPTIONS", "-Dorg.bytedeco.javacpp.cachedir=" + cache));

    assertThat(training.waitFor()).as(Files.readString(output)).isZero();
    assertThat(cache).doesNotExist();
  }

  @Test
  void a_training_that_diverges_starts_again_at_a_lower_rate() throws IOException {
    Files.writeString(
        folder.resolve("net.py"), PROGRAM.replace("+= 1", "+= np.nan if rate > 0.5 else 1"));
    Ended ended = nas("train", "t", "--architecture={layers = 0}");

    succeeds(ended);
    assertThat(folder.resolve("t/logs/local.jsonl"))
        .content()
        .containsOnlyOnce("finalist-diverged");
  }

  @Test
  void a_training_needs_exactly_the_active_choices_and_a_length_in_minibatches() {
    assertThat(nas("train", "t", "--architecture={layers = 1}").err())
        .contains("no choice for units");
    assertThat(nas("train", "t", "--architecture={layers = 3}").err()).contains("one of 0, 1, 2");
    assertThat(nas("train", "t", "--architecture=lost.json").err()).contains("{\"layers\":0}");
    assertThat(nas("train", "t", "--architecture={layers = 0}", "--epochs=2").err())
        .contains("takes --minibatches");
    assertThat(folder.resolve("t")).doesNotExist();
  }

  @Test
  void a_search_says_that_no_candidate_meets_the_constraints() {
    Ended ended = nas("run", "a", "--strategy=random", "--set=constraints=[{name=size,min=999}]");

    assertThat(ended.code()).isEqualTo(ExitCode.CONSTRAINTS_MISSED.code());
    assertThat(ended.out()).contains("no candidate meets the constraints");
  }

  @Test
  void a_study_retrains_candidates_and_its_policy_can_start_another_search() throws Exception {
    succeeds(nas("study", "s", "--strategies=random,enas-memory"));
    succeeds(nas("run", "warm", "--epochs=1", "--warm-start=" + run("s/enas-memory-1")));

    assertThat(steps("s/random-1", Phase.RETRAINING)).containsOnly(7.0);
    assertThat(folder.resolve("s/report.html")).content().contains("Kendall");
    assertThat(trials("warm", Phase.CONTROLLER).get(0).origin().entropy())
        .isNotEqualTo(trials("s/enas-memory-1", Phase.CONTROLLER).get(0).origin().entropy());
  }

  @Test
  void the_java_api_rejects_shared_weights() {
    SearchBuilder builder =
        new SearchBuilder((choices, steps) -> Evaluation.reward(1), Decision.of("x", 1, 2))
            .folder(folder.resolve("a"))
            .set("evaluation.kind", "supernet")
            .set("evaluation.command", "sh");

    assertThatThrownBy(builder::start).hasMessageContaining("Start this search with nas run");
    assertThat(folder.resolve("a")).doesNotExist();
  }
}
