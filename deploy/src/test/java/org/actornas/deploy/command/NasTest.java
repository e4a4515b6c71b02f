package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.actornas.runs.RunState;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.ShownPhase;
import org.actornas.runs.Snapshots;
import org.actornas.runs.Summary;
import org.actornas.search.SmallRuns;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.lifecycle.RunningSearch;
import org.actornas.search.lifecycle.SearchRequest;
import org.actornas.search.lifecycle.SearchRunner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NasTest {
  @TempDir Path runs;
  private final Console console = new Console();
  private final List<SearchRequest> started = new ArrayList<>();
  private SearchRunner runner = request -> new FinishedSearch();

  /** A search that has already ended. */
  private static final class FinishedSearch implements RunningSearch {
    @Override
    public Summary await() {
      return new Summary(
          new Summary.Run("a", 2, true, Path.of("runs/a"), Map.of()),
          Snapshots.of(RunState.FINISHED, 2, List.of()),
          new Summary.Samples(100, 100, 100, 0, 100, new Summary.Values(44, 43, 41.27, 58)),
          new Summary.Cost(
              Map.of("tokens", 1000L), Map.of(ShownPhase.SHARED, Duration.ofSeconds(5))),
          List.of());
    }

    @Override
    public void stop(String reason) {}
  }

  private static Progress epoch(int epoch) {
    return new Progress(
        new Standing(
            epoch,
            2,
            "controller",
            1,
            1,
            4,
            1,
            Objectives.PERPLEXITY,
            Report.NamedNumber.all(
                Map.of(
                    "mean_perplexity",
                    50.0,
                    "best_perplexity",
                    40.0,
                    "mean_reward",
                    1.0,
                    "baseline",
                    1.0,
                    "mean_entropy",
                    30.0,
                    "reconstruction_loss",
                    1.0,
                    "buffer_size",
                    0))),
        Duration.ZERO,
        null,
        1,
        1,
        1);
  }

  @BeforeEach
  void recordStartedSearches() {
    runner =
        request -> {
          started.add(request);
          request.listener().epochFinished(epoch(1));
          request.listener().epochFinished(epoch(2));
          return new FinishedSearch();
        };
  }

  private int nas(String... arguments) {
    return console.run(request -> runner.start(request), arguments);
  }

  /** Reads the glosses as words, because learning their subwords takes seconds. */
  private int run(String... options) {
    return nas(
        Stream.concat(Stream.of("run", "--preset=demo", "--out=" + runs), Stream.of(options))
            .toArray(String[]::new));
  }

  private Path onlyRun() throws IOException {
    try (var all = Files.list(runs)) {
      List<Path> found = all.toList();
      assertThat(found).hasSize(1);
      return found.get(0);
    }
  }

  @Test
  void a_run_starts_a_search_with_its_options_and_shows_its_end() throws Exception {
    Path data = SmallRuns.corpus(runs);

    int code =
        nas(
            "run",
            "--preset=ptb-small",
            "--data=" + data,
            "--workers=3",
            "--epochs=2",
            "--seed=-9",
            "--strategy=random",
            "--out=" + runs.resolve("all"),
            "--run-id=mine",
            "--set=search.controller-steps=5",
            "--set=model.batch-size=5",
            "--set=evaluation.batch-size=5");

    assertThat(console.err().lines())
        .startsWith(
            "recipe fixed: cells of 12 nodes, 200 hidden units, SGD",
            "run mine in " + runs.resolve("all/mine"));
    assertThat(code).isZero();
    SearchRequest request = started.get(0);
    assertThat(request.run().id()).isEqualTo("mine");
    assertThat(request.run().path()).isEqualTo(runs.resolve("all").resolve("mine"));
    assertThat(request.settings().recipe().sharedSizes().sizing().roughHidden()).isEqualTo(200);
    assertThat(request.settings().corpus().path()).isEqualTo(data.toString());
    assertThat(request.settings().workers().count()).isEqualTo(3);
    assertThat(request.settings().search().epochs()).isEqualTo(2);
    assertThat(request.settings().search().controller().steps()).isEqualTo(5);
    assertThat(request.settings().run().seed()).isEqualTo(-9);
    assertThat(request.settings().threads().intraOp()).isPositive();
    assertThat(console.out()).contains("Search finished in 5s").doesNotContain("mean ppl");
  }

  @Test
  void the_config_conf_of_a_run_has_the_same_settings() throws Exception {
    nas("run", "--out=" + runs, "--seed=5", "--epochs=2");

    Path config = onlyRun().resolve("config.conf");
    assertThat(Files.readString(config))
        .startsWith("# The whole configuration of run " + started.get(0).run().id())
        .doesNotContain("No other file has defaults");
    assertThat(new ConfigSources().file(config).resolve().settings())
        .isEqualTo(started.get(0).settings());
  }

  @Test
  void runs_that_start_in_the_same_second_have_different_folders() throws Exception {
    run();
    run();
    run();

    assertThat(started).extracting(SearchRequest::run).doesNotHaveDuplicates().hasSize(3);
  }

  @Test
  void a_run_never_writes_into_the_folder_of_another() {
    run("--run-id=mine");
    int code = run("--run-id=mine");

    assertThat(code).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(console.err()).contains("a run named 'mine' exists", "nas rm");
    assertThat(started).hasSize(1);
  }

  @Test
  void standard_output_has_only_json_with_the_option_json() throws Exception {
    run("--json");

    List<String> types = new ArrayList<>();
    for (String line : console.out().lines().toList()) {
      JsonNode json = new ObjectMapper().readTree(line);
      types.add(json.get("type").asText());
    }
    assertThat(types).containsExactly("epoch", "epoch", "summary");
  }

  @Test
  void a_quiet_run_writes_only_its_result() {
    run("--quiet");

    assertThat(console.err()).isEmpty();
    assertThat(console.out().strip()).startsWith("Search finished");
  }

  @Test
  void a_search_that_cannot_start_returns_the_code_of_its_reason_and_leaves_no_folder()
      throws Exception {
    runner =
        request -> {
          throw new SearchFailedException(
              SearchFailedException.Reason.CORPUS, "/some/text has no train.txt");
        };

    int code = run("--quiet");

    assertThat(code).isEqualTo(ExitCode.CORPUS.code());
    assertThat(console.err())
        .isEqualTo("nas: /some/text has no train.txt" + System.lineSeparator());
    try (var all = Files.list(runs)) {
      assertThat(all).isEmpty();
    }
  }

  @Test
  void a_failed_search_keeps_its_folder_and_logs_the_stack_trace() throws Exception {
    runner =
        request ->
            new RunningSearch() {
              @Override
              public Summary await() throws SearchFailedException {
                throw new SearchFailedException(
                    SearchFailedException.Reason.SEARCH, "it broke", new IOException("no room"));
              }

              @Override
              public void stop(String reason) {}
            };

    int code = run("--quiet");

    assertThat(code).isEqualTo(ExitCode.SEARCH_FAILED.code());
    assertThat(console.err()).isEqualTo("nas: it broke" + System.lineSeparator());
    assertThat(onlyRun().resolve("logs/local.jsonl")).content().contains("no room", "NasTest.java");
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "validate", "study", "train --architecture=1"})
  void a_missing_corpus_is_reported_before_a_folder_is_created(String command) {
    Path missing = runs.resolve("none");
    String arguments = command + " --data=" + missing + " --out=" + runs.resolve("all");

    assertThat(nas(arguments.split(" "))).isEqualTo(ExitCode.CORPUS.code());

    assertThat(console.err()).contains(missing.toString());
    assertThat(runs.resolve("all")).doesNotExist();
    assertThat(started).isEmpty();
  }

  @Test
  void a_preset_with_a_licensed_corpus_asks_for_its_folder() {
    assertThat(nas("run", "--preset=ptb-small", "--out=" + runs)).isEqualTo(ExitCode.CORPUS.code());

    assertThat(console.err()).startsWith("nas: the preset ptb-small needs --data FOLDER");
  }

  @Test
  void an_unexpected_exception_is_printed_in_one_line_and_logged_with_its_stack_trace()
      throws Exception {
    runner =
        request -> {
          throw new IllegalStateException("oh\nno");
        };

    int code = run("--quiet");

    Path log = onlyRun().resolve("logs/local.jsonl");
    assertThat(code).isEqualTo(ExitCode.UNEXPECTED.code());
    assertThat(console.err().lines())
        .containsExactly("nas: unexpected error: oh no; details in " + log);
    assertThat(log).content().contains("NasTest.java");
  }

  @Test
  void all_mistakes_in_a_configuration_are_reported_and_no_search_starts() throws Exception {
    int code = run("--epochs=0", "--set=search.epoch=3", "--workers=two");

    assertThat(code).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(console.err())
        .startsWith("nas: the configuration has 3 errors")
        .contains("--epochs 0", "did you mean nas.search.epochs?", "--workers two");
    assertThat(started).isEmpty();
    try (var all = Files.list(runs)) {
      assertThat(all).isEmpty();
    }
  }

  @Test
  void misspelt_commands_and_options_get_a_suggestion() {
    assertThat(nas("rnu")).isEqualTo(ExitCode.USAGE.code());
    assertThat(nas("run", "--epoch=3")).isEqualTo(ExitCode.USAGE.code());
    assertThat(nas("run", "--epochs")).isEqualTo(ExitCode.USAGE.code());
    assertThat(nas("run", "--colour")).isEqualTo(ExitCode.USAGE.code());
    assertThat(nas()).isEqualTo(ExitCode.USAGE.code());

    assertThat(console.err().lines().filter(line -> line.startsWith("Did you mean")))
        .containsExactly("Did you mean run?", "Did you mean --epochs?");
    assertThat(console.err()).contains("See nas run --help.");
    assertThat(console.err()).doesNotContain("\tat ");
  }

  @Test
  void validate_prints_a_configuration_with_the_same_settings() throws Exception {
    Path data = Files.writeString(runs.resolve("book.txt"), "a b c d\n".repeat(20_000));
    assertThat(nas("validate", "--preset=paper", "--seed=4", "--data=" + data)).isZero();

    Path file = Files.writeString(runs.resolve("again.conf"), console.out());
    assertThat(new ConfigSources().file(file).resolve().settings())
        .isEqualTo(
            new ConfigSources()
                .preset("paper")
                .assignment("run.seed=4")
                .assignment("corpus.path=" + data)
                .resolve()
                .settings());
  }

  @Test
  void validate_prints_json_with_typed_values() throws Exception {
    assertThat(
            nas(
                "validate",
                "--preset=demo",
                "--json",
                "--set=policy.learning-rate=1e-3",
                "--seed=9"))
        .isZero();

    JsonNode json = new ObjectMapper().readTree(console.out()).get("nas");
    assertThat(json.at("/search-space/nodes").asInt()).isEqualTo(4);
    assertThat(json.at("/policy/learning-rate").isNumber()).isTrue();
    assertThat(json.at("/run/seed").isNumber()).isTrue();
  }

  @Test
  void the_version_names_the_commit() {
    assertThat(nas("--version")).isZero();

    assertThat(console.out()).matches("nas \\d+\\.\\d+\\.\\d+\\S*( \\(commit \\S+\\))?\\R");
  }

  @Test
  void the_help_lists_every_exit_code() {
    nas("--help");

    for (ExitCode code : ExitCode.values()) {
      assertThat(console.out()).containsPattern("\\b" + code.code() + " +\\w+");
    }
  }

  @Test
  void the_help_lists_every_command_under_a_purpose() {
    nas("--help");

    assertThat(console.out())
        .containsSubsequence("on this machine:", "  run ", "Operate a cluster:", "  node ");
    for (String command : Nas.commandLine().getSubcommands().keySet()) {
      assertThat(console.out()).containsPattern("(?m)^  (\\w+, )?" + command + "[ ,]");
    }
  }

  @Test
  void the_quick_help_lists_the_same_as_the_full_command_line() {
    assertThat(SmallSearch.plain("--help").out())
        .contains("report, compare")
        .isEqualTo(SmallSearch.plain("help").out());
  }

  @Test
  void a_configuration_file_without_its_option_gets_a_hint() {
    assertThat(nas("run", "t.conf")).isEqualTo(ExitCode.USAGE.code());
    assertThat(console.err()).contains("Did you mean --config t.conf?");
  }

  @Test
  void the_help_begins_with_the_main_path_and_mentions_tuning() {
    assertThat(nas("--help")).isZero();
    assertThat(console.out())
        .containsSubsequence("language model", "hyperparameters", "nas run book.txt");
  }

  @Test
  void a_range_of_seeds_is_told_the_form_of_a_list() {
    assertThat(nas("study", "--seeds=1-7")).isEqualTo(ExitCode.USAGE.code());
    assertThat(console.err()).contains("such as 1,2,3, but found '1-7'");
  }
}
