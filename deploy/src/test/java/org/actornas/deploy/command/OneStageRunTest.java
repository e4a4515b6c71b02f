package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.languagemodel.TrainedResult;
import org.actornas.languagemodel.export.TrainingResult;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.FinalsResult;
import org.actornas.search.SmallRuns;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Searches with the recipe one-stage, on a text whose lines come back too late for any window but
 * the longest.
 */
class OneStageRunTest {
  private static final JsonMapper JSON = new JsonMapper();

  @TempDir private static Path home;
  private static Path book;
  private static Path run;
  private static SmallSearch.Ended printed;
  private static String summary;

  @BeforeAll
  static void search() throws IOException {
    book =
        Files.writeString(
            home.resolve("book.txt"),
            new SplittableRandom(1)
                .ints(4000, 0, 500)
                .mapToObj(id -> line(id) + "\n")
                .collect(Collectors.joining()));
    run = home.resolve("whole");
    printed = SmallSearch.plain(small("whole").toArray(String[]::new));
    summary = flat(printed);
  }

  private static String line(int id) {
    return Long.toHexString(new SplittableRandom(id).nextLong());
  }

  private static List<String> small(String id, String... options) {
    return Stream.concat(
            Stream.of(
                "run",
                "--recipe=one-stage",
                "--text=" + book,
                "--lookup",
                "--set=corpus.splits=spread",
                "--out=" + home,
                "--run-id=" + id,
                "--workers=2",
                "--epochs=3",
                "--set=corpus.vocabulary.max-size=256",
                "--set=from-scratch.hidden-size=16",
                "--set=from-scratch.batch-size=8",
                "--set=search.shared-minibatches=20",
                "--set=search.controller-steps=3",
                "--set=search.final-samples=4",
                "--set=finals.minibatches=400",
                "--set=finals.minibatches-per-lease=61",
                "--set=checkpoint.interval=100ms"),
            Stream.of(options))
        .toList();
  }

  private static String nas(Object... arguments) {
    return flat(
        SmallSearch.plain(Stream.of(arguments).map(Object::toString).toArray(String[]::new)));
  }

  private static String flat(SmallSearch.Ended ended) {
    assertThat(ended.code()).as(ended.err()).isZero();
    return (ended.err() + ended.out()).replaceAll("\\s+", " ");
  }

  @Test
  void the_result_fits_one_screen_and_has_the_numbers_of_the_model() throws IOException {
    String test =
        Objective.PERPLEXITY.text(TrainedResult.whole(run).orElseThrow().testPerplexity());

    assertThat(printed.out().lines())
        .hasSizeLessThanOrEqualTo(30)
        .allMatch(line -> line.length() <= 100 || line.contains(run.toString()));
    assertThat(printed.out())
        .containsSubsequence(
            "Chosen for this text",
            "chosen model",
            test,
            "gzip",
            "The model writes",
            "nas generate",
            "nas show");
    assertThat(printed.err()).doesNotContain("hash=", "worker-joined");
  }

  @Test
  void no_view_speaks_of_a_contest_or_repeats_the_note_on_the_text() {
    for (String view : List.of(summary, nas("show", run))) {
      assertThat(view)
          .doesNotContainPattern("(?i)finals[ ,]|finalist|winner|best cell|yardstick|trained on")
          .containsOnlyOnce("The model contains its training text");
    }
  }

  @Test
  void the_run_says_that_its_model_contains_the_text_and_trains_no_yardstick() throws IOException {
    assertThat(summary)
        .startsWith("recipe one-stage")
        .containsPattern("The model contains its training text \\(6\\d,\\d+ tokens, \\d+ kB")
        .doesNotContain("from scratch", "LSTM could not");
    assertThat(printed.err()).doesNotContain("warning:");
    assertThat(nas("show", run))
        .contains("contains its training text")
        .doesNotContain("from scratch");
    assertThat(SmallSearch.plain("resume", run.toString()).err()).contains("use nas train");
    assertThat(run.resolve("best/cell.svg")).content().contains("lookup", "training text");
    assertThat(run.resolve("best/yardstick")).doesNotExist();
    assertThat(
            Files.readAllLines(run.resolve("history.jsonl")).stream()
                .filter(line -> line.contains("derivation"))
                .findFirst()
                .orElseThrow())
        .contains("[1,3,2,0,");
  }

  @Test
  void the_model_completes_a_line_of_its_text_and_reproduces_its_score() throws IOException {
    TrainingResult result = TrainedResult.whole(run).orElseThrow();
    nas("corpus", "--config", run.resolve("config.conf"), "--out", home.resolve("splits"));

    assertThat(
            nas(
                "generate",
                run,
                "--prompt",
                line(7).substring(0, 6),
                "--tokens=12",
                "--temperature=0"))
        .contains(line(7));
    assertThat(
            JSON.readTree(
                    nas(
                        "score",
                        run,
                        home.resolve("splits/test.txt"),
                        "--json",
                        "--streams",
                        result.testStreams()))
                .get("perplexity")
                .asDouble())
        .isCloseTo(result.testPerplexity(), withinPercentage(1e-2));
  }

  @Tag("integration")
  @Test
  void the_report_covers_the_parts_and_the_training_goes_on() throws IOException {
    Path copy = SmallRuns.copy(run, home.resolve("copy"));
    nas("report", copy, "--permutations=9");

    assertThat(copy.resolve("figures/table1.csv")).content().contains("around the cell");
    assertThat(Files.readAllLines(copy.resolve("figures/figure1-parts.csv")))
        .as("the untrained policy already prefers the default")
        .anyMatch(line -> line.startsWith("untrained,gate,0.8"));
    assertThat(nas("train", copy, "--epochs=2", "--verbose"))
        .contains("further training", "+ lookup");
  }

  @Tag("integration")
  @Test
  void the_winner_keeps_the_shared_weights_and_a_yardstick_gets_their_time() throws IOException {
    FinalsResult finals = withShortFinals(20);
    FinalsResult untrained = withShortFinals(1);

    assertThat(finals.winner().get("perplexity"))
        .isLessThan(0.99 * untrained.models().get(0).number("perplexity"));
    assertThat(finals.yardstick().get("perplexity"))
        .isEqualTo(untrained.yardstick().get("perplexity"));
    assertThat(finals.yardstick().get("minibatches")).isGreaterThan(2);
    assertThat(finals.yardstick().get("parameters"))
        .isCloseTo(finals.winner().get("parameters"), withinPercentage(3));
  }

  @Tag("integration")
  @Test
  void a_search_that_is_killed_before_and_after_its_choice_ends_with_the_same_weights()
      throws Exception {
    Path killed = home.resolve("killed");
    killAfter(small("killed", "--verbose"), "2/3 ");
    killAfter(List.of("resume", killed.toString(), "--verbose"), " 50 %");
    assertThat(killed.resolve("best/weights.npz")).doesNotExist();

    nas("resume", killed);

    assertThat(killed.resolve("best/weights.npz"))
        .hasSameBinaryContentAs(run.resolve("best/weights.npz"));
  }

  private static void killAfter(List<String> arguments, String words) throws Exception {
    Path output = Files.createTempFile(home, "output", ".txt");
    SmallSearch.endAfter(output, arguments, words, Duration.ofMinutes(2), Process::destroyForcibly);
  }

  @Tag("integration")
  @Test
  void a_bound_holds_without_a_lookup_and_the_plan_repeats_a_timed_search() throws IOException {
    Path timed = home.resolve("timed");

    assertThat(
            nas(
                "run",
                "--recipe=one-stage",
                "--text",
                book,
                "--parameters=20k",
                "--time=15s",
                "--out",
                home,
                "--verbose",
                "--run-id=timed"))
        .containsOnlyOnce("Training on from the shared weights")
        .contains("With --lookup")
        .doesNotContain("The model contains");
    nas("run", "--config", timed.resolve("plan.conf"), "--run-id=again");

    assertThat(TrainedResult.whole(timed).orElseThrow().parameters()).isBetween(14_000L, 20_000L);
    assertThat(home.resolve("again/best/weights.npz"))
        .hasSameBinaryContentAs(timed.resolve("best/weights.npz"));
  }

  private static FinalsResult withShortFinals(int shared) throws IOException {
    String id = "kept-" + shared;
    assertThat(
            nas(
                small(
                        id,
                        "--set=search.shared-minibatches=" + shared,
                        "--set=search.final-samples=1",
                        "--set=finals.minibatches=2",
                        "--set=finals.yardstick=same-time")
                    .toArray()))
        .contains("after about as much processor time");
    return FinalsResult.read(home.resolve(id)).orElseThrow();
  }
}
