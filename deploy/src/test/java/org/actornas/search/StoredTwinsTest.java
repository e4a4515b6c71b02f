package org.actornas.search;

import static org.actornas.search.StoredRunsTest.json;
import static org.actornas.search.StoredRunsTest.nas;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.RunFacts;
import org.actornas.search.StoredRuns.Expected;
import org.actornas.search.StoredRuns.StoredTwins;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Continues the searches that a release has stored both finished and killed. */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class StoredTwinsTest {
  private static final String HISTORY = "history.jsonl";
  private static final String FINALS = "best/finals.json";
  private static final String PYTHON = "/usr/bin/python3";

  @TempDir private Path folder;

  static Stream<Arguments> finished() throws IOException {
    return StoredRunsTest.each(Expected::twins);
  }

  static List<Arguments> killed() throws IOException {
    List<Arguments> all = new ArrayList<>();
    for (StoredRuns release : StoredRuns.all()) {
      for (StoredTwins twins : release.expected().twins()) {
        twins.killed().forEach(killed -> all.add(Arguments.of(release, killed, twins)));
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

    assertThatItContinued(release.folder().resolve(killed), run);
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
    }
  }

  @ParameterizedTest
  @MethodSource("finished")
  void a_finished_search_is_extended_and_keeps_its_earlier_model(
      StoredRuns release, StoredTwins twins) throws Exception {
    Path stored = release.folder().resolve(twins.run());
    Path run = copy(release, twins.run());
    assertThatItOpens(run, "finished");

    nas("resume", "--quiet", run, twins.more());

    assertThatItContinued(stored, run);
    assertThat(run.resolve(twins.result())).isNotEmptyFile();
    assertThat(trials(run, "controller")).isEqualTo(twins.trials());
    if (Files.exists(stored.resolve(FINALS))) {
      assertThat(run.resolve(twins.result().replace("best/", "best-of-finals-1/")))
          .hasSameBinaryContentAs(stored.resolve(twins.result()));
    }
  }

  @Test
  void the_winner_of_the_finals_has_its_recorded_perplexity_and_trains_further() throws Exception {
    StoredRuns release = StoredRuns.named("format-12");
    Path run = copy(release, "stored/cell-finished");
    Path result = run.resolve("best/result.json");

    String score =
        nas("score", "--json", "--streams", 2, run, release.corpus().resolve("test.txt"));

    assertThat(RunFacts.JSON.readTree(score).path("perplexity").asDouble())
        .isCloseTo(json(result).path("test_perplexity").asDouble(), withinPercentage(0.01));

    nas("train", "--quiet", run);

    assertThat(json(result).path("epochs").asInt()).isEqualTo(4);
    assertThat(run.resolve("best-of-finals-1")).as("the sign of a new training").doesNotExist();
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
    return run;
  }

  private void assertThatItOpens(Path run, String state) throws IOException {
    assertThat(nas("ls", folder)).containsPattern(run.getFileName() + " +" + state + " ");
    assertThat(nas("show", run)).contains("seed 1", state);
    assertThat(RunFacts.JSON.readTree(nas("show", "--json", run)).path("trials"))
        .hasSameSizeAs(Files.readAllLines(run.resolve(HISTORY)));
  }

  private static void assertThatItContinued(Path stored, Path run) throws IOException {
    assertThat(RunFacts.read(run).complete()).isTrue();
    assertThat(Files.readString(run.resolve(HISTORY)))
        .startsWith(Files.readString(stored.resolve(HISTORY)))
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
