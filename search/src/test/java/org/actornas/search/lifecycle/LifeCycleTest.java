package org.actornas.search.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.FencedOffException;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.SearchBook;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.runs.results.HistoryFile;
import org.actornas.search.config.ConfigChanges;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.warmstart.WarmStart;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LifeCycleTest {
  private static final String SEARCH =
      """
      nas.search-space.decisions = [{ name = a, choices = [1, 2] }]
      nas.evaluation { kind = command, command = [echo, 3.1] }
      nas.budget.evaluations = 2
      """;
  private static final LifeCycle.Loader LOADER = settings -> settings.problem().load();

  @TempDir private Path runs;
  private RunDirectory run;
  private Fence fence;

  @BeforeEach
  void submit() throws Exception {
    create("r", SEARCH);
    run = new RunDirectory("r", runs.resolve("r"));
    fence = SearchBook.open(runs).fence();
  }

  private void create(String name, String config) throws Exception {
    LifeCycle.createHosted(
        runs,
        name,
        new ConfigSources().text(config, "test").resolve(),
        "code",
        same -> same,
        LOADER);
  }

  private LocalRun.Origin resume(String assignment) throws Exception {
    try (LocalRun amended =
        LifeCycle.amend(
            run,
            file -> new ConfigSources().resuming(file, Optional.empty()).assignment(assignment),
            note -> {},
            LOADER)) {
      return amended.origin();
    }
  }

  private void writeTrial(Report result) throws Exception {
    SearchConfig settings = LifeCycle.stored(run.path()).settings();
    Files.write(
        RunFile.HISTORY.in(run.path()),
        HistoryFile.line(
            Trial.of(0, Architecture.of(0), result),
            settings.space(),
            settings.problem().objectives(),
            Instant.EPOCH));
  }

  private void amend(ConfigChanges changes) throws Exception {
    LifeCycle.amendHosted(run, changes, fence, same -> same, LOADER);
  }

  /** The settings that a leader and its workers get. */
  private Map<String, String> led() throws Exception {
    String text =
        new ConfigSources()
            .accepted(SEARCH, "test")
            .continuing(RunFile.CONFIG.in(run.path()))
            .searchAsWritten();
    return new ConfigSources().accepted(text, "test").resolve().settings().values();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          search-space.decisions | [{name=a,choices=[1,2]}] | [{name=a,choices=[1.0,2.0]}]
          evaluation.command     | [echo, 3.1]              | [echo, 3.10]
          """)
  void the_digits_that_a_program_gets_cannot_change(String key, String same, String other)
      throws Exception {
    writeTrial(Report.of(1, List.of()));

    assertThat(resume(key + "=" + same)).isEqualTo(LocalRun.Origin.STORED);
    assertThatThrownBy(() -> resume(key + "=" + other))
        .hasFieldOrPropertyWithValue("reason", Reason.FIXED_SETTING)
        .hasMessageContaining("nas." + key + " cannot change");
  }

  @Test
  void a_search_without_a_result_takes_another_objective_and_forgets_its_failures()
      throws Exception {
    writeTrial(Report.failed("no loss"));
    Files.createFile(
        Files.createDirectories(RunFile.CHECKPOINTS.in(run.path())).resolve("old.json"));

    amend(
        new ConfigSources()
            .assignment("objectives=[{name=accuracy,goal=max}]")
            .changes(note -> {}));

    assertThat(led().get("nas.objectives")).contains("accuracy");
    assertThat(RunFile.HISTORY.in(run.path())).doesNotExist();
    assertThat(RunFile.CHECKPOINTS.in(run.path())).doesNotExist();
  }

  @Test
  void a_new_search_limits_only_silence_until_the_user_sets_a_timeout() throws Exception {
    amend(new ConfigSources().assignment("budget.evaluations=3").changes(note -> {}));
    assertThat(led().get("nas.evaluation.timeout-counts")).isEqualToIgnoringCase("silence");

    amend(new ConfigSources().assignment("evaluation.timeout=2h").changes(note -> {}));
    assertThat(led().get("nas.evaluation.timeout-counts")).isEqualToIgnoringCase("run");
  }

  @Test
  void an_entry_with_a_result_needs_all_its_choices_and_numbers() throws Exception {
    ConfigSources whole =
        new ConfigSources()
            .text(SEARCH, "test")
            .assignment("start-with=[{a=2,nas.result{loss=0.25}}]");
    assertThat(whole.resolve().settings().startingPoints().get(0).result().orElseThrow().reward())
        .isEqualTo(-0.25);

    Map.of(
            "{nas.result{loss=1}}",
            "no choice for a",
            "{a=2,nas.result{size=1}}",
            "its result has no number")
        .forEach(
            (entry, reason) ->
                assertThatThrownBy(
                        () ->
                            new ConfigSources()
                                .text(SEARCH, "test")
                                .assignment("start-with=[" + entry + "]")
                                .resolve())
                    .hasMessageContaining(reason));
  }

  @Test
  void the_first_file_may_be_given_again_with_the_keys_of_a_node_and_a_name() throws Exception {
    Path file =
        Files.writeString(
            runs.resolve("s.conf"),
            SEARCH
                + "nas { run.id = r, workers.count = 3, search.epochs = 1, evaluation.timeout = 2h }");

    amend(new ConfigSources().file(file).assignment("budget.evaluations=90").changes(note -> {}));

    assertThat(led())
        .containsEntry("nas.budget.evaluations", "90")
        .containsEntry("nas.search.epochs", "auto")
        .containsEntry("nas.evaluation.timeout", "2h");
  }

  @Test
  void a_former_host_changes_no_setting() throws Exception {
    var _ = SearchBook.open(runs);

    assertThatThrownBy(() -> amend(new ConfigChanges("nas.budget.evaluations = 9", "")))
        .hasCauseInstanceOf(FencedOffException.class);
    assertThat(led()).containsEntry("nas.budget.evaluations", "2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "include \"config.conf\"",
        "nas.corpus.path = ${PATH}",
        "nas.cluster.port = 1",
        "nas.budgte = 1",
        "nas = 3",
        "nas {"
      })
  void changes_obey_the_rules_of_a_submission(String text) {
    assertThatThrownBy(() -> amend(new ConfigChanges(text, "")))
        .isInstanceOf(InvalidConfigException.class);
    assertThatThrownBy(() -> amend(new ConfigChanges("", text)))
        .isInstanceOf(InvalidConfigException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "r, r",
    "/user/r, r",
    "/user/runs/r, r",
    "/user/runs/r/config.conf, r/config.conf",
    "/other/r, /other/r"
  })
  void a_core_node_finds_a_warm_start_among_its_own_runs(String given, String found)
      throws Exception {
    ResolvedConfig config =
        new ConfigSources()
            .assignment("run.start-directory=/user")
            .assignment("run.warm-start=" + given)
            .resolve();

    assertThat(WarmStart.among(runs, config).settings().run().warmStart())
        .isEqualTo(runs.resolve(found));
  }
}
