package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.languagemodel.TrainedResult;
import org.actornas.languagemodel.export.TrainingResult;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.FinalsResult;
import org.actornas.search.SmallRuns;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches that end with finals, and the commands that follow them. */
@Tag("integration")
class FinalsRunTest {

  private static final String COMPARISON = "than an LSTM of the same size after the same";

  @TempDir private static Path shared;
  private static Ended first;
  @TempDir private Path folder;

  private static List<String> search(Path in, String... more) throws IOException {
    List<String> words =
        SmallSearch.arguments(
            in,
            "run",
            "--run-id=run",
            "--workers=2",
            "--set=finals.budget=75",
            "--set=from-scratch.patience=0",
            "--set=finals.candidates=2",
            "--set=finals.minibatches-per-lease=100",
            "--set=from-scratch.epochs=12");
    words.addAll(List.of(more));
    return words;
  }

  private static Ended nas(String... words) {
    Ended ended = SmallSearch.plain(words);
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended;
  }

  @BeforeAll
  static void searchOnce() throws IOException {
    first = nas(search(shared).toArray(String[]::new));
  }

  private Path copy() throws IOException {
    return SmallRuns.copy(shared.resolve("run"), folder.resolve("run"));
  }

  private static TrainingResult result(Path run) throws IOException {
    return TrainedResult.whole(run).orElseThrow();
  }

  private static String flat(String text) {
    return text.replaceAll("\\s+", " ");
  }

  @Test
  void all_views_show_the_same_winner_and_compare_it_with_the_lstm() throws Exception {
    Path run = shared.resolve("run");
    FinalsResult finals = FinalsResult.read(run).orElseThrow();
    String valid = Objective.PERPLEXITY.text(result(run).validPerplexity());
    String best = "chosen model " + GivenArchitecture.best(run).architecture();

    assertThat(nas("report", run.toString(), "--out", folder.toString()).out())
        .startsWith("The chosen model is");

    assertThat(finals.finalists()).isEqualTo(2);
    assertThat(finals.winner()).containsEntry("test_perplexity", result(run).testPerplexity());
    assertThat(finals.yardstick().get("parameters"))
        .isCloseTo(finals.winner().get("parameters"), withinPercentage(3));
    assertThat(flat(first.out()))
        .contains(best, "chosen model " + valid, COMPARISON, "The model writes");
    assertThat(flat(nas("show", run.toString()).out()))
        .contains(best, "its perplexity " + valid, COMPARISON);
    assertThat(nas("ls", shared.toString()).out()).contains(valid);
    // containsSubsequence would take many seconds on a text of this size
    String report = Files.readString(folder.resolve("report.html"));
    assertThat(report.indexOf(COMPARISON))
        .isNotNegative()
        .isLessThan(report.indexOf("id=\"verdict\""));
    assertThat(RunFile.EVALUATIONS.in(run)).doesNotExist();
  }

  @Test
  void four_workers_train_each_model_in_pairs_and_repeat_the_result() throws IOException {
    List<TrainingResult> results = new ArrayList<>();
    for (String name : List.of("a", "b")) {
      Path in = Files.createDirectory(folder.resolve(name));
      List<String> words = search(in);
      words.set(words.indexOf("--workers=2"), "--workers=4");
      nas(words.toArray(String[]::new));
      results.add(result(in.resolve("run")));
    }

    List<String> log = Files.readAllLines(folder.resolve("a/run/logs/local.jsonl"));
    assertThat(log.stream().filter(line -> line.matches(".*lease-done.*train-finalist.*")))
        .hasSize(2 * (int) log.stream().filter(line -> line.contains("finalist-trained")).count());
    assertThat(log).filteredOn(line -> line.contains("teams-resized")).hasSize(1);
    assertThat(results.get(1).testPerplexity()).isEqualTo(results.get(0).testPerplexity());
    assertThat(results.get(0).testPerplexity())
        .isCloseTo(result(shared.resolve("run")).testPerplexity(), withinPercentage(15));
  }

  @Test
  void the_console_shows_rounds_and_names_and_the_log_keeps_its_events() {
    assertThat(first.err())
        .containsSubsequence("Finals, round 1 of 2", "  finalist ", "Finals, round 2 of 2")
        .containsPattern("baseline model +\\d\\d %\n")
        .containsPattern("baseline model +100 %  perplexity \\d")
        .doesNotContain("finalist-trained");
    assertThat(shared.resolve("run/logs/local.jsonl"))
        .content()
        .contains("finalist-trained", "\"candidate\":-1");
  }

  @Test
  void nas_train_goes_on_from_the_winner_in_a_new_run() throws IOException {
    Path run = copy();
    TrainingResult ofFinals = result(run);

    String output = nas("train", "--run", run.toString(), "--json", "--run-id=next").out();

    assertThat(output).startsWith("{\"step\":1,");
    assertThat(run.resolveSibling("next/base/weights.npz")).exists();
    assertThat(result(run.resolveSibling("next")).epochs()).isEqualTo(12);
    assertThat(result(run)).isEqualTo(ofFinals);
  }

  @Test
  void nas_train_with_another_size_begins_anew_and_says_so() throws IOException {
    Path run = copy();

    assertThat(
            nas(
                    "train",
                    run.toString(),
                    "--epochs=1",
                    "--run-id=small",
                    "--set=from-scratch.hidden-size=6")
                .err())
        .contains("trains from scratch");
    assertThat(result(run.resolveSibling("small")).epochs()).isEqualTo(1);
    assertThat(run.resolve("best/weights.npz"))
        .hasSameBinaryContentAs(shared.resolve("run/best/weights.npz"));
  }

  @Test
  void an_extended_search_has_new_finals_and_keeps_the_earlier_model() throws IOException {
    Path run = copy();

    nas(
        "run",
        "--resume",
        run.toString(),
        "--epochs=3",
        "--set=finals.budget=5",
        "--set=from-scratch.hidden-size=6");

    assertThat(run.resolve("best-of-finals-1/weights.npz"))
        .hasSameBinaryContentAs(shared.resolve("run/best/weights.npz"));
    assertThat(result(run).parameters()).isLessThan(result(shared.resolve("run")).parameters());
  }

  @Test
  void a_search_that_is_stopped_and_killed_in_its_finals_ends_with_the_same_model()
      throws Exception {
    Path run = folder.resolve("run");
    // A stop waits for its checkpoint, so the saved search is in its finals even on a slow disk.
    endAfterAFinalist(search(folder), Process::destroy);
    Path without = SmallRuns.copy(run, folder.resolve("without"));

    for (String budget : List.of("--set=finals.budget=75", "--set=finals.budget=0")) {
      assertThat(
              SmallSearch.plain("run", "--resume=" + run, "--set=from-scratch.l2=0", budget).err())
          .contains("the finals' nas.from-scratch.l2 has changed");
    }
    assertThat(
            SmallSearch.plain("run", "--resume=" + run, "--set=finals.yardstick=same-width").err())
        .contains("nas.finals.yardstick has changed");
    endAfterAFinalist(List.of("run", "--verbose", "--resume=" + run), Process::destroyForcibly);
    nas("run", "--resume", run.toString(), "--workers=1");
    assertThat(run.resolve("best/weights.npz"))
        .hasSameBinaryContentAs(shared.resolve("run/best/weights.npz"));
    assertThat(flat(nas("run", "--resume", without.toString(), "--set=finals.budget=0").out()))
        .contains("Search finished")
        .doesNotContain(COMPARISON);
  }

  private void endAfterAFinalist(List<String> command, Consumer<Process> end) throws Exception {
    Path output = Files.createTempFile(folder, "output", ".txt");
    SmallSearch.endAfter(output, command, "Finals, round", Duration.ofMinutes(3), end);
    assertThat(Files.readString(output)).doesNotContain("search-finished");
  }

  @ParameterizedTest
  @CsvSource({
    "learning-rate.initial=1e9, Its training has diverged",
    "batch-size=500, the text is too short"
  })
  void a_search_without_a_model_keeps_its_cell_and_says_why(String setting, String doubt)
      throws IOException {
    assertThat(
            flat(nas(search(folder, "--set=from-scratch." + setting).toArray(String[]::new)).out()))
        .contains(doubt);
    assertThat(RunFile.BEST_ARCHITECTURE.in(folder.resolve("run"))).exists();
    assertThat(RunFile.TRAINING_RESULT.in(folder.resolve("run"))).doesNotExist();
  }

  @Test
  void the_plan_of_a_search_by_time_repeats_it_and_its_start_is_a_finalist() throws IOException {
    Path run = folder.resolve("run");
    List<String> words =
        search(
            folder,
            "--time=4s",
            "--set=start-with=[{cell=\"3 0 3 1 3\"}]",
            "--set=finals.minibatches-per-lease=1000");
    // Rare words make guessing bad, so that a model beats it however few steps the time allows.
    Files.writeString(
        folder.resolve("text/train.txt"),
        IntStream.range(0, 40).mapToObj(word -> "rare" + word).collect(Collectors.joining(" ")),
        StandardOpenOption.APPEND);
    Ended timed = nas(words.toArray(String[]::new));

    nas("run", "--config", RunFile.PLAN.in(run).toString(), "--run-id=again");

    assertThat(timed.err()).containsPattern("(finalist|model) 0 ");
    assertThat(Files.readAllLines(RunFile.HISTORY.in(run)))
        .anyMatch(line -> line.contains("\"finals\"") && line.contains("[3,0,3,1,3]"));
    assertThat(folder.resolve("again/best/weights.npz"))
        .hasSameBinaryContentAs(run.resolve("best/weights.npz"));
    assertThat(SmallSearch.plain("resume", run.toString()).err()).contains("is complete");
  }

  @Test
  void a_search_that_its_epochs_have_ended_goes_on_only_with_more_time() throws IOException {
    String run = folder.resolve("run").toString();
    nas(search(folder, "--time=1h", "--set=finals.budget=0").toArray(String[]::new));

    assertThat(SmallSearch.plain("resume", run).err()).contains("is complete");
    assertThat(nas("resume", run, "--time=2h").out()).contains("3 epochs");
  }
}
