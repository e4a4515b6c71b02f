package org.actornas.web;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.UnreadableRunException;
import org.actornas.search.config.Runs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All views of the page agree on the best of a run. */
class BestOfRunTest {
  private static final String SPACE = "[{ name = x, choices = [lucky, steady, early, broken] }]";

  @TempDir private Path folder;

  private static List<CellRow> ranked(Path run) throws UnreadableRunException {
    return new CellQuery(new Parameters(Map.of("sort", List.of("rank"))), Runs.at(run).read())
        .result()
        .cells();
  }

  private static RunSummary listed(Path run) {
    return RunSummary.of(Runs.at(run));
  }

  @Test
  void neither_a_stopped_trial_nor_a_lucky_repeat_is_the_best() throws Exception {
    Path run =
        WrittenRuns.byProgram(
            folder.resolve("a"),
            SPACE,
            List.of("3 failed", "2 99 stopped", "0 9", "1 5", "0 1", "1 7", "1 50 stopped"));

    RunDetails details = RunDetails.of(Runs.at(run));

    assertThat(ranked(run)).extracting(CellRow::line).containsExactly(4, 6, 3, 5, 2, 7, 1);
    assertThat(ranked(run)).extracting(CellRow::repeats).containsExactly(2, 2, 2, 2, 1, 0, 0);
    assertThat(details.best()).extracting("text", "report.reward").containsExactly("1", 6.0);
    assertThat(details.columns()).containsEntry("best_reward", List.of(6.0));
    assertThat(details.notes())
        .extracting(DiagnosticView::text)
        .anyMatch(t -> t.startsWith("2 of 7"));
    assertThat(listed(run).bestValue()).isEqualTo(6);
  }

  @Test
  void a_program_that_always_failed_has_no_best() throws Exception {
    Path run = WrittenRuns.byProgram(folder.resolve("a"), SPACE, List.of("3 failed", "0 failed"));

    assertThat(RunDetails.of(Runs.at(run)).best()).isNull();
    assertThat(listed(run).bestValue()).isNaN();
    assertThat(EffectsView.of(Runs.at(run).read(), Objective.REWARD).effects()).isEmpty();
  }

  @Test
  void the_final_candidates_rank_above_lucky_minibatches() throws Exception {
    Path run =
        WrittenRuns.ofCells(
            folder.resolve("a"),
            List.of("controller 1 20", "derivation 1 41", "derivation 1 40", "retraining 1 30"));

    assertThat(ranked(run)).extracting(CellRow::line).containsExactly(3, 2, 4, 1);
    assertThat(listed(run).bestValue()).isEqualTo(40);
  }

  @Test
  void without_candidates_the_best_cell_of_the_latest_epoch_ranks_first() throws Exception {
    Path run =
        WrittenRuns.ofCells(
            folder.resolve("a"), List.of("controller 1 20", "controller 2 45", "controller 2 44"));

    assertThat(ranked(run)).extracting(CellRow::line).containsExactly(3, 2, 1);
    assertThat(RunDetails.of(Runs.at(run)).best()).extracting("perplexity").isEqualTo(44.0);
  }

  @Test
  void an_epoch_that_extends_a_search_ranks_above_its_earlier_candidates() throws Exception {
    Path run =
        WrittenRuns.ofCells(
            folder.resolve("a"), List.of("controller 1 20", "derivation 1 40", "controller 2 44"));

    assertThat(ranked(run)).extracting(CellRow::line).containsExactly(3, 2, 1);
    assertThat(RunDetails.of(Runs.at(run)).best()).extracting("value").isEqualTo(44.0);
  }

  @Test
  void the_list_reads_all_candidates_but_not_the_epochs_before_them() throws IOException {
    List<String> cells = new ArrayList<>(List.of("controller 1 damaged", "controller 1 20"));
    cells.add("derivation 1 40");
    cells.addAll(Collections.nCopies(2000, "derivation 1 41"));
    Path run = WrittenRuns.ofCells(folder.resolve("a"), cells);
    Files.writeString(run.resolve("history.jsonl"), "{\"stage\":\"deri", APPEND);

    assertThat(listed(run).bestValue()).isEqualTo(40);

    WrittenRuns.ofCells(run, List.of("controller 1 20", "derivation 1 damaged"));
    assertThat(listed(run).problem()).contains("history.jsonl", "line 2");
  }

  @Test
  void a_damaged_run_does_not_hide_the_changes_of_others() throws IOException {
    Path damaged = WrittenRuns.ofCells(folder.resolve("damaged"), List.of());
    Files.writeString(damaged.resolve("run.json"), "{");
    Changes changes = new Changes(Runs.below(folder));
    assertThat(changes.next()).containsExactly("damaged");

    Path added = WrittenRuns.ofCells(folder.resolve("study/new"), List.of());
    assertThat(changes.next()).containsExactly("study/new");
    assertThat(changes.next()).isEmpty();

    Files.delete(added.resolve("history.jsonl"));
    assertThat(changes.next()).containsExactly("study/new");
  }
}
