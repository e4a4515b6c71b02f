package org.actornas.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.http.javadsl.server.Directives;
import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.api.Decision;
import org.actornas.api.Evaluation;
import org.actornas.api.Search;
import org.actornas.api.SearchBuilder;
import org.actornas.checkpoint.RunFile;
import org.actornas.cluster.ClusterNode;
import org.actornas.cluster.NodeParts;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.Token;
import org.actornas.cluster.log.LogOutbox;
import org.actornas.cluster.metrics.NodeMetrics;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.RunFacts;
import org.actornas.runs.SearchBook;
import org.actornas.search.StoredRuns.Expected;
import org.actornas.search.StoredRuns.StoredQueue;
import org.actornas.search.StoredRuns.StoredSearch;
import org.actornas.search.StoredRuns.StoredStudy;
import org.actornas.search.StoredRuns.StoredTraining;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.kept.KeptTrials;
import org.actornas.search.lifecycle.Signature;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens and continues the runs that releases have stored; see {@link StoredRuns}. */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("integration")
class StoredRunsTest {
  private static final String HISTORY = "history.jsonl";
  private static final String TOKEN = "token-of-this-test";

  /** Prints a loss that depends only on the architecture. */
  private static final String PROGRAM =
      """
      sum=$(cksum <architecture.json)
      echo "{\\"step\\": 4, \\"loss\\": $((${sum%% *} % 1000)), \\"size\\": 1}"
      """;

  @TempDir private Path folder;

  static Stream<Arguments> each(Function<Expected, List<?>> kind) throws IOException {
    return StoredRuns.all().stream()
        .flatMap(
            release ->
                kind.apply(release.expected()).stream().map(run -> Arguments.of(release, run)));
  }

  static Stream<Arguments> searches() throws IOException {
    return each(Expected::searches);
  }

  static Stream<Arguments> finishedSearches() throws IOException {
    return each(
        all ->
            all.searches().stream().filter(search -> search.state().equals("finished")).toList());
  }

  static Stream<Arguments> javaSearches() throws IOException {
    return each(Expected::javaSearches);
  }

  static Stream<Arguments> trainings() throws IOException {
    return each(Expected::trainings);
  }

  static Stream<Arguments> studies() throws IOException {
    return each(Expected::studies);
  }

  static Stream<Arguments> queues() throws IOException {
    return each(Expected::queues);
  }

  @Test
  void every_stored_run_is_listed_in_the_expected_json_of_its_release() throws IOException {
    assertThat(StoredRuns.all()).isNotEmpty();
    for (StoredRuns release : StoredRuns.all()) {
      Expected all = release.expected();
      List<String> listed = new ArrayList<>();
      all.searches().forEach(search -> listed.add(search.run()));
      all.javaSearches().forEach(search -> listed.add(search.run()));
      all.pythonSearches().forEach(search -> listed.add(search.run()));
      listed.addAll(all.givens());
      listed.addAll(all.shrinks());
      listed.addAll(all.inOwnFolder());
      all.twins().forEach(twins -> listed.add(twins.run()));
      all.twins().forEach(twins -> listed.addAll(twins.killed()));
      all.timed().forEach(search -> listed.add(search.run()));
      all.trainings().forEach(training -> listed.add(training.run()));
      all.studies().forEach(study -> listed.add(study.run()));
      all.queues().forEach(queue -> queue.searches().forEach(search -> listed.add(search.run())));

      assertThat(all.slow()).isSubsetOf(listed);
      assertThat(StoredRuns.configurations(release.folder()))
          .isNotEmpty()
          .allMatch(
              file ->
                  listed.stream().anyMatch(run -> file.startsWith(release.folder().resolve(run))));
    }
  }

  @ParameterizedTest
  @MethodSource("searches")
  void a_search_is_listed_and_shown_and_continues_with_its_history(
      StoredRuns release, StoredSearch search) throws IOException {
    Path run = release.copy(search.run(), folder);

    assertThat(nas("ls", folder)).containsPattern(run.getFileName() + " +" + search.state() + " ");
    assertThat(nas("show", run)).contains("seed 1", search.state());
    assertThat(nas("logs", run)).contains("search-started");
    supplyProgram(run, search);
    nas("run", "--quiet", "--resume", run, "--epochs", search.epochs());

    assertThatItEnded(release, search, run);
  }

  @ParameterizedTest
  @MethodSource("finishedSearches")
  void a_finished_search_is_reported_and_its_best_cell_is_exported_and_trained(
      StoredRuns release, StoredSearch search) throws IOException {
    Path run = release.copy(search.run(), folder);

    nas("report", "--permutations", 9, run);

    assertThat(run.resolve("report.html")).content().contains(String.valueOf(run.getFileName()));
    if (RunFacts.read(run).corpus().isPresent()) {
      assertThatItExports(run);
      nas("train", "--quiet", "--run", run, "--epochs", 1);
      assertThat(json(run.resolve("best/result.json")).path("epochs").asInt()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @MethodSource("javaSearches")
  void a_java_program_continues_its_folder(StoredRuns release, StoredSearch search)
      throws Exception {
    Path run = release.copy(search.run(), folder);
    assertThat(nas("show", run)).contains("seed 1", search.state());

    try (Search continued =
        new SearchBuilder(
                (choices, steps) ->
                    Evaluation.reward(
                        choices.integer("layers") == 0 ? 0 : choices.integer("units")),
                Decision.of("layers", 0, 1, 2),
                Decision.of("units", 8, 16).when("layers", 1, 2))
            .set("search.epochs", search.epochs())
            .folder(run)
            .start()) {
      assertThat(continued.await().isComplete()).isTrue();
    }

    assertThatItEnded(release, search, run);
  }

  @ParameterizedTest
  @MethodSource("trainings")
  void a_training_run_is_exported_and_continues_or_says_how_to_start_again(
      StoredRuns release, StoredTraining training) throws IOException {
    Path run = release.copy(training.run(), folder);
    assertThatItExports(run);
    Files.deleteIfExists(run.resolve("best/result.json"));

    SmallSearch.Ended ended = SmallSearch.plain("train", "--run", run.toString());

    if (training.resumes()) {
      assertThat(ended.code()).as(ended.err()).isZero();
      assertThat(ended.err()).contains("the training continues in epoch");
      assertThat(run.resolve("training/logs/local.jsonl"))
          .content()
          .as("it begins at the stored state")
          .doesNotContainPattern("training-epoch.*\"epoch\":1,");
      assertThat(json(run.resolve("best/result.json")).path("epochs").asInt())
          .isEqualTo(training.epochs());
    } else {
      assertThat(ended.code()).isEqualTo(7);
      assertThat(ended.err()).contains("another version", "To start it again, move");
      Path checkpoints = Path.of("checkpoints", "from-scratch");
      assertThat(run.resolve(checkpoints).toFile().list())
          .containsExactlyInAnyOrder(
              release.folder().resolve(training.run()).resolve(checkpoints).toFile().list());
    }
  }

  @ParameterizedTest
  @MethodSource("studies")
  void a_repeated_study_keeps_its_settings_and_searches_and_writes_its_report(
      StoredRuns release, StoredStudy study) throws IOException {
    Path run = release.copy(study.run(), folder);

    List<Object> command =
        new ArrayList<>(
            List.of(
                "study",
                "--out",
                folder,
                "--run-id",
                run.getFileName(),
                "--strategies",
                study.strategies()));
    if (study.vary() != null) {
      command.addAll(List.of("--vary", study.vary(), "--no-training"));
    }

    assertThat(nas(command.toArray())).contains("already complete");
    for (String name : study.searches()) {
      Path search = Path.of(name);
      assertThat(run.resolve("report.html")).content().contains(search.toString());
      assertThat(nas("ls", folder)).contains(run.getFileName().resolve(search).toString());
      assertThatItExports(run.resolve(search));
      assertThat(run.resolve(search).resolve(HISTORY))
          .hasSameBinaryContentAs(
              release.folder().resolve(study.run()).resolve(search).resolve(HISTORY));
    }
  }

  @ParameterizedTest
  @MethodSource("queues")
  void a_core_node_ends_its_open_searches_and_leaves_a_paused_one_until_it_is_resumed(
      StoredRuns release, StoredQueue queue) throws Exception {
    Path runs = release.copy(queue.run(), folder);
    Function<StoredSearch, Path> copyOf =
        search -> runs.resolve(Path.of(search.run()).getFileName());
    for (StoredSearch search : queue.searches()) {
      supplyProgram(copyOf.apply(search), search);
    }
    int http = TestMachine.freePort();
    ClusterClient client =
        new ClusterClient(
            URI.create("http://127.0.0.1:" + http),
            new Token(Optional.of(TOKEN), "test"),
            reason -> {});

    ClusterNode node = node(release, runs, http);
    try {
      for (StoredSearch search : queue.searches()) {
        Path run = copyOf.apply(search);
        if (search.state().equals("paused")) { // listed last, so the others have ended by now
          assertThat(SearchBook.stage(run)).contains(SearchStage.PAUSED);
          assertThat(run.resolve(HISTORY))
              .hasSameBinaryContentAs(release.folder().resolve(search.run()).resolve(HISTORY));
          var _ = client.command("resume", String.valueOf(run.getFileName()));
        }
        await()
            .atMost(2, TimeUnit.MINUTES)
            .until(() -> SearchBook.stage(run).filter(SearchStage::isOpen).isEmpty());
        assertThatItEnded(release, search, run);
      }
    } finally {
      node.end();
      var _ = node.await();
    }
  }

  private ClusterNode node(StoredRuns release, Path runs, int http) throws Exception {
    int port = TestMachine.freePort();
    ConfigSources sources = new ConfigSources();
    List.of(
            "run.directory=" + runs,
            "cluster.roles=core,worker",
            "cluster.directory=" + folder.resolve("node"),
            // without a corpus, the node must read the text that was sent to it
            "cluster.corpus-path=" + (Files.exists(release.corpus()) ? release.corpus() : ""),
            "cluster.port=" + port,
            "cluster.seeds=127.0.0.1:" + port,
            "cluster.weights-port=0",
            "cluster.http.port=" + http,
            "cluster.http.token=" + TOKEN,
            "cluster.allow-programs=true")
        .forEach(sources::assignment);
    return ClusterNode.start(
        sources.resolve().settings(),
        "node",
        ConfigFactory.empty(),
        "code",
        new NodeParts(new NodeMetrics(), new LogOutbox(), new KeptTrials()),
        system -> Directives.reject());
  }

  /** Signs a run as this user's, because its program is not in the folder of this process. */
  static void adopt(Path run) throws IOException {
    Path config = RunFile.CONFIG.in(run);
    Files.writeString(config, Signature.ofThisUser().addedTo(Files.readString(config)));
  }

  /**
   * Puts score.sh into the working folder of each coming evaluation. The stored command {@code sh
   * score.sh} must not change, and a test cannot choose the working folder of its own process.
   */
  private static void supplyProgram(Path run, StoredSearch search) throws IOException {
    if (!Files.readString(RunFile.CONFIG.in(run)).contains("score.sh")) {
      return;
    }
    adopt(run);
    for (int step = 0; step < search.lines(); step++) {
      Path evaluation = Files.createDirectories(RunFile.evaluation(run, step));
      Files.deleteIfExists(evaluation.resolve("architecture.json")); // or the folder may be emptied
      Files.writeString(evaluation.resolve("score.sh"), PROGRAM);
    }
  }

  private static void assertThatItEnded(StoredRuns release, StoredSearch search, Path run)
      throws IOException {
    assertThat(RunFacts.read(run).complete()).isTrue();
    assertThat(RunFacts.read(run).epochs()).isEqualTo(search.epochs());
    List<String> lines = Files.readAllLines(run.resolve(HISTORY));
    if (Files.exists(RunFile.FINALS_RESULT.in(run))) {
      assertThat(run.resolve("best/model.safetensors")).isNotEmptyFile();
      assertThat(lines)
          .filteredOn(line -> line.contains("\"stage\":\"controller\""))
          .hasSize(search.lines());
    } else {
      assertThat(lines).hasSize(search.lines());
    }
    assertThat(lines.subList(search.keptLines(), lines.size()))
        .noneMatch(line -> line.contains("\"failure\""));
    if (search.keptLines() > 0) {
      List<String> stored =
          Files.readAllLines(release.folder().resolve(search.run()).resolve(HISTORY));
      assertThat(lines.subList(0, search.keptLines()))
          .isEqualTo(stored.subList(0, search.keptLines()));
    }
    List<String> epochs = Files.readAllLines(run.resolve("epochs.csv"));
    assertThat(epochs).hasSize(1 + search.epochs());
    assertThat(epochs.stream().map(row -> row.split(",", -1).length).distinct()).hasSize(1);
  }

  private static void assertThatItExports(Path run) throws IOException {
    JsonNode stored = json(run.resolve("best/architecture.json"));
    if (stored.path("lstm").asBoolean()) { // it has no cell, and so no form as integers
      assertThat(RunFacts.JSON.readTree(nas("export", "--format", "json", run))).isEqualTo(stored);
      return;
    }
    List<String> decisions = new ArrayList<>();
    stored.path("decisions").forEach(decision -> decisions.add(decision.asText()));
    assertThat(nas("export", "--format", "ints", run).strip())
        .isEqualTo(String.join(" ", decisions));
  }

  static JsonNode json(Path file) throws IOException {
    return RunFacts.JSON.readTree(file.toFile());
  }

  /** Runs a command that must succeed, and returns its standard output. */
  static String nas(Object... arguments) {
    SmallSearch.Ended ended =
        SmallSearch.plain(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended.out();
  }
}
