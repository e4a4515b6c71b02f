package org.actornas.search;

import static org.actornas.search.StoredRunsTest.json;
import static org.actornas.search.StoredRunsTest.nas;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.RunFacts;
import org.actornas.search.StoredRuns.Expected;
import org.actornas.search.StoredRuns.StoredTimedSearch;
import org.actornas.search.StoredRuns.StoredTwins;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Continues the searches that a release has stored both finished and killed, and those by time. */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("integration")
class StoredTwinsTest {
  private static final String HISTORY = "history.jsonl";
  private static final String FINALS = "best/finals.json";
  private static final String PYTHON = "/usr/bin/python3";

  private static final StoredRuns PARTS = StoredRuns.named("format-15-parts");

  private static final StoredRuns ONE_STAGE = StoredRuns.named("format-15-one-stage");

  @TempDir private Path folder;

  static List<Arguments> finished() throws IOException {
    return runs(twins -> List.of(twins.run()), false);
  }

  static List<Arguments> otherFinished() throws IOException {
    return runs(twins -> List.of(twins.run()), true);
  }

  static List<Arguments> killed() throws IOException {
    return runs(StoredTwins::killed, false);
  }

  static List<Arguments> otherKilled() throws IOException {
    return runs(StoredTwins::killed, true);
  }

  static Stream<Arguments> timed() throws IOException {
    return StoredRunsTest.each(Expected::timed);
  }

  private static List<Arguments> runs(Function<StoredTwins, List<String>> kind, boolean slow)
      throws IOException {
    List<Arguments> all = new ArrayList<>();
    for (StoredRuns release : StoredRuns.all()) {
      Expected expected = release.expected();
      for (StoredTwins twins : expected.twins()) {
        kind.apply(twins).stream()
            .filter(run -> expected.slow().contains(run) == slow)
            .forEach(run -> all.add(Arguments.of(release, run, twins)));
      }
    }
    return all;
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("killed")
  void a_killed_search_ends_like_its_finished_twin(
      StoredRuns release, String killed, StoredTwins twins) throws Exception {
    Path twin = release.folder().resolve(twins.run());
    Path run = copy(release, killed);
    assertThatItOpens(run, "unfinished");
    boolean inFinals = trials(run, "finals") > 0;

    nas("resume", "--quiet", run);

    assertThatItContinued(release.folder().resolve(killed), twins.lostLines(killed), run);
    assertThat(run.resolve(twins.result())).isNotEmptyFile();
    assertThat(trials(run, "controller")).isEqualTo(trials(twin, "controller"));
    assertThat(RunFacts.read(run).epochs()).isEqualTo(RunFacts.read(twin).epochs());
    if (Files.exists(twin.resolve(FINALS))) {
      for (String key : List.of("/minibatches", "/yardstick/parameters")) {
        assertThat(json(run.resolve(FINALS)).at(key))
            .as(key)
            .isEqualTo(json(twin.resolve(FINALS)).at(key));
      }
    }
    // Before the finals, another processor's rounding can lead to other architectures.
    if (inFinals) {
      assertThat(trials(run, "finals")).isEqualTo(trials(twin, "finals"));
      assertThat(json(run.resolve(FINALS)).path("finalists"))
          .isEqualTo(json(twin.resolve(FINALS)).path("finalists"));
      assertThat(json(run.resolve("best/architecture.json")))
          .isEqualTo(json(twin.resolve("best/architecture.json")));
      assertThatItHasTheModelsOf(twin, run);
    }
  }

  @Test
  void a_killed_search_with_a_bound_and_parts_ends_like_its_twin() throws Exception {
    a_killed_search_ends_like_its_finished_twin(
        PARTS, "stored/text-killed-finals", PARTS.expected().twins().get(0));
  }

  @Test
  void a_search_that_was_killed_while_its_winner_trained_ends_like_its_twin() throws Exception {
    a_killed_search_ends_like_its_finished_twin(
        ONE_STAGE, "stored/text-killed-finals", ONE_STAGE.expected().twins().get(0));
  }

  @Tag("slow")
  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("otherKilled")
  void the_other_killed_searches_end_like_their_twins(
      StoredRuns release, String killed, StoredTwins twins) throws Exception {
    a_killed_search_ends_like_its_finished_twin(release, killed, twins);
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("finished")
  void a_finished_search_is_extended_and_keeps_its_earlier_model(
      StoredRuns release, String finished, StoredTwins twins) throws Exception {
    Path stored = release.folder().resolve(finished);
    Path run = copy(release, finished);
    assertThatItOpens(run, "finished");

    nas("resume", "--quiet", run, twins.more());

    assertThatItContinued(stored, 0, run);
    assertThat(run.resolve(twins.result())).isNotEmptyFile();
    assertThat(trials(run, "controller")).isEqualTo(twins.trials());
    if (Files.exists(stored.resolve(FINALS))) {
      assertThat(run.resolve(twins.result().replace("best/", "best-of-finals-1/")))
          .hasSameBinaryContentAs(stored.resolve(twins.result()));
    }
  }

  @Tag("slow")
  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("otherFinished")
  void the_other_finished_searches_are_extended(
      StoredRuns release, String finished, StoredTwins twins) throws Exception {
    a_finished_search_is_extended_and_keeps_its_earlier_model(release, finished, twins);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("timed")
  void a_killed_search_by_time_keeps_its_rounds_and_the_time_that_it_has_spent(
      StoredRuns release, StoredTimedSearch search) throws Exception {
    Path run = copy(release, search.run());
    assertThatItOpens(run, "unfinished");

    nas("resume", "--quiet", run);

    assertThatItContinued(release.folder().resolve(search.run()), 0, run);
    List<Long> goals =
        ConfigFactory.parseFile(run.resolve("plan.conf").toFile())
            .getConfigList("nas.finals.rounds")
            .stream()
            .map(round -> round.getLong("goal"))
            .toList();
    assertThat(goals).startsWith(search.goals().toArray(Long[]::new));
    assertThat(goals).hasSizeGreaterThan(search.goals().size());
    assertThat(json(run.resolve(FINALS)).path("minibatches").asLong())
        .isEqualTo(goals.get(goals.size() - 1));
    assertThat(RunFacts.read(run).seconds().get("shared"))
        .isCloseTo(search.sharedSeconds(), withinPercentage(1));
    assertThat(run.resolve("best/model.safetensors")).isNotEmptyFile();
  }

  @Test
  void the_winner_of_the_finals_has_its_recorded_perplexity_and_trains_further() throws Exception {
    assertThatTheWinnerScoresAndTrains(StoredRuns.named("format-12"));
  }

  @Tag("slow")
  @Test
  void a_winner_with_memory_and_adamw_has_its_recorded_perplexity_and_trains_further()
      throws Exception {
    assertThatTheWinnerScoresAndTrains(StoredRuns.named("format-15"));
  }

  @Tag("slow")
  @Test
  void the_stored_lstm_has_its_recorded_perplexity() throws Exception {
    StoredRuns release = StoredRuns.named("format-15");
    Path run = copy(release, "stored/cell-finished");

    assertThat(testPerplexity(release, run.resolve("best/yardstick")))
        .isCloseTo(
            json(run.resolve(FINALS)).at("/yardstick/test_perplexity").asDouble(),
            withinPercentage(0.01));
  }

  @ParameterizedTest
  @CsvSource({"format-15-parts, book.txt", "format-15-one-stage, records.jsonl"})
  void a_model_of_subwords_with_parts_has_its_recorded_perplexity_and_writes(
      String name, String text) throws Exception {
    Path release = StoredRuns.named(name).folder();
    Path model = release.resolve("model");
    nas(
        "corpus",
        "--config",
        release.resolve("text.conf"),
        "--text",
        release.resolve(text),
        "--out",
        folder.resolve("splits"));

    String score = nas("score", "--json", "--streams", 2, model, folder.resolve("splits/test.txt"));

    assertThat(RunFacts.JSON.readTree(score).path("perplexity").asDouble())
        .isCloseTo(
            json(model.resolve("result.json")).path("test_perplexity").asDouble(),
            withinPercentage(0.01));
    assertThat(nas("generate", model, "--prompt", "Chapter 1", "--tokens", 30))
        .startsWith("Chapter 1")
        .hasSizeGreaterThan(30);
  }

  private void assertThatTheWinnerScoresAndTrains(StoredRuns release) throws Exception {
    Path run = copy(release, "stored/cell-finished");
    Path result = run.resolve("best/result.json");

    assertThat(testPerplexity(release, run))
        .isCloseTo(json(result).path("test_perplexity").asDouble(), withinPercentage(0.01));

    nas("train", "--quiet", run, "--run-id=next", "--epochs=1");

    assertThat(run.resolveSibling("next/base/weights.npz")).exists();
    assertThat(run.resolveSibling("next/best/result.json")).exists();
  }

  private static double testPerplexity(StoredRuns release, Path model) throws IOException {
    String score =
        nas("score", "--json", "--streams", 2, model, release.corpus().resolve("test.txt"));
    return RunFacts.JSON.readTree(score).path("perplexity").asDouble();
  }

  /** Compares the files of the finals, and the quality of the winner and the yardstick. */
  private static void assertThatItHasTheModelsOf(Path twin, Path run) throws IOException {
    assertThat(StoredRuns.files(run.resolve("best")).keySet())
        .containsAll(StoredRuns.files(twin.resolve("best")).keySet());
    for (String model : List.of("winner", "yardstick")) {
      JsonNode numbers = json(run.resolve(FINALS)).path(model);
      json(twin.resolve(FINALS)).path(model).properties().stream()
          .filter(number -> number.getKey().startsWith("test_"))
          .forEach(
              number ->
                  assertThat(numbers.path(number.getKey()).asDouble(Double.NaN))
                      .as("%s of the %s", number.getKey(), model)
                      .isCloseTo(number.getValue().asDouble(), withinPercentage(2)));
    }
  }

  /** Copies a run and its program, as if the search had been started in the temporary folder. */
  private Path copy(StoredRuns release, String name) throws Exception {
    Path run = release.copy(name, folder);
    String config = Files.readString(RunFile.CONFIG.in(run));
    Files.writeString(
        RunFile.CONFIG.in(run),
        config.replace(
            "start-directory = \".\"",
            "start-directory = " + ConfigUtil.quoteString(folder.toString())));
    if (config.contains("\"score.sh\"")) {
      Files.copy(release.folder().resolve("score.sh"), folder.resolve("score.sh"));
    }
    if (config.contains("[\"python3\",\"net.py\"]")) {
      assumeTrue(
          new ProcessBuilder("env", PYTHON, "-c", "import numpy").start().waitFor() == 0,
          "needs NumPy");
      // The stored command must not change, but the python3 on the PATH may lack NumPy.
      Files.copy(release.folder().resolve("net.py"), folder.resolve("stored_net.py"));
      Files.writeString(
          folder.resolve("net.py"),
          "import os; os.execl('%s', '%s', 'stored_net.py')".formatted(PYTHON, PYTHON));
    }
    StoredRunsTest.adopt(run);
    return run;
  }

  private void assertThatItOpens(Path run, String state) throws IOException {
    assertThat(nas("ls", folder)).containsPattern(run.getFileName() + " +" + state + " ");
    assertThat(nas("show", run)).contains("seed 1", state);
    assertThat(RunFacts.JSON.readTree(nas("show", "--json", run)).path("trials"))
        .hasSameSizeAs(Files.readAllLines(run.resolve(HISTORY)));
  }

  private static void assertThatItContinued(Path stored, int lostLines, Path run)
      throws IOException {
    List<String> lines = Files.readAllLines(stored.resolve(HISTORY));
    assertThat(RunFacts.read(run).complete()).isTrue();
    assertThat(Files.readString(run.resolve(HISTORY)))
        .startsWith(String.join("\n", lines.subList(0, lines.size() - lostLines)))
        .doesNotContain("\"failure\"");
    // A search computes again what it cannot read, so only its log shows an unreadable checkpoint.
    assertThat(Files.readString(run.resolve("logs/local.jsonl")))
        .contains("search-resumed")
        .doesNotContain("checkpoint-damaged");
  }

  private static long trials(Path run, String stage) throws IOException {
    return Files.readAllLines(run.resolve(HISTORY)).stream()
        .filter(line -> line.contains("\"stage\":\"" + stage + "\""))
        .count();
  }
}
