package org.actornas.languagemodel.report;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ControllerTrace;
import org.actornas.analysis.evidence.EpochPoint;
import org.actornas.analysis.evidence.Provenance;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.measure.Correlation;
import org.actornas.analysis.measure.MeasureSettings;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.measure.StudyFindings;
import org.actornas.analysis.report.ReportFiles;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.recipe.Wording;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.CorpusFacts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CellReportTest {
  private static final UnknownWords FEW = new UnknownWords(0.05, 0.05, 0.05);

  @TempDir private Path folder;

  private static ReportAdditions model(
      int nodes, UnknownWords unknown, Optional<TrainedBest> best) {
    CorpusFacts corpus = new CorpusFacts("made up", "0a", 1000, 100, 100, 10_000, 700, unknown);
    return new LanguageModelReport(
        new Cells(nodes, NodeForm.HIGHWAY, CellOutput.LEAVES),
        corpus,
        false,
        Wording.FROM_SCRATCH,
        best,
        Optional.empty());
  }

  private static RunEvidence run(String strategy, int nodes, double lowest) {
    return run(strategy, nodes, lowest, model(nodes, FEW, Optional.empty()));
  }

  /** A run of 20 cells. A hidden state has one neuron for each pair of node and activation. */
  private static RunEvidence run(
      String strategy, int nodes, double lowest, ReportAdditions additions) {
    SearchSpace space = RecurrentCell.space(nodes);
    Random random = new Random(1);
    List<Architecture> cells =
        Stream.generate(() -> space.draw(random)).limit(20).distinct().toList();
    List<Trial> trials = new ArrayList<>();
    double[][] states = new double[cells.size()][4 * nodes];
    double[][] probabilities = new double[cells.size()][space.size()];
    for (int i = 0; i < cells.size(); i++) {
      Report result = Report.of(0, List.of(new Report.NamedNumber("perplexity", lowest + i)));
      trials.add(
          new Trial(
              new Trial.Position(Phase.DERIVATION, 1, i),
              cells.get(i),
              result,
              new Trial.Origin(0, "", 0, 0)));
      for (int node = 0; node < nodes; node++) {
        states[i][4 * node + cells.get(i).decision(2 * node)] = 0.5;
      }
      Arrays.fill(probabilities[i], 0.5);
    }
    ControllerTrace trace = new ControllerTrace(cells, states, probabilities);
    return new RunEvidence(
        new RunEvidence.Search(
            strategy + "-1",
            strategy,
            Optional.empty(),
            1,
            new Provenance("", Map.of(), "", Map.of())),
        new SearchTerms(space, Objectives.PERPLEXITY, "cell", "training from scratch"),
        trials,
        List.of(new EpochPoint(1, 300, 200, 0.5, 0.4, 2, new EpochPoint.Losses(0.1, Double.NaN))),
        List.of(),
        new RunEvidence.Traces(trace, trace),
        additions);
  }

  private static StudyFindings findings(RunEvidence... runs) {
    return StudyFindings.of(List.of(runs), new MeasureSettings(99, 1));
  }

  private static RunFindings measure(int nodes) {
    return requireNonNull(findings(run("enas", nodes, 100)).runs().get("enas-1"));
  }

  private String report(RunEvidence... runs) throws IOException {
    return Files.readString(ReportFiles.write(folder, findings(runs)));
  }

  @Test
  void states_made_of_the_activations_correlate_with_common_activations() {
    RunFindings run = measure(5);

    Correlation activations = run.table1("common activations");
    assertThat(activations.coefficient()).isCloseTo(-1, within(1e-9));
    assertThat(activations.pValue()).isEqualTo(0.01);
    assertThat(activations.n()).isEqualTo(190);
    assertThat(run.table1("edit distance").coefficient()).isPositive();
  }

  @Test
  void cells_that_are_too_large_for_edit_distances_have_the_other_columns() {
    RunFindings run = measure(17);

    assertThat(run.table1("edit distance").undefined())
        .contains("edit distances are computed for up to 16 nodes, and the cells have 17");
    assertThat(run.table1("common activations").undefined()).isEmpty();
  }

  @Test
  void a_best_cell_that_is_worse_than_word_frequencies_is_named() {
    assertThat(findings(run("random", 3, 701)).verdict().get(0))
        .startsWith(
            "random, seed 1: the best architecture (perplexity 701.00) is worse than word frequencies");
  }

  @Test
  void a_best_cell_that_is_no_better_than_guessing_shows_that_the_search_diverged() {
    assertThat(findings(run("enas", 3, 1.5e39)).verdict().get(0))
        .contains(
            "perplexity 1.50e+39) is no better than guessing, so the search diverged",
            "Lower nas.search.learning-rate.initial");
  }

  @Test
  void many_unknown_words_are_named_once_for_all_runs() {
    ReportAdditions text = model(3, new UnknownWords(0.1, 1, 0.9), Optional.empty());

    assertThat(findings(run("random", 3, 100, text), run("enas", 3, 100, text)).verdict())
        .filteredOn(sentence -> sentence.contains("10.0 % / 100.0 % / 90.0 %"))
        .hasSize(1);
    assertThat(FEW.warning()).isEmpty();
  }

  @Test
  void the_page_has_the_best_cell_its_test_perplexity_and_the_numbers_of_the_paper()
      throws IOException {
    TrainedBest best = new TrainedBest(31.204, 30.877, 24, false, null, null, null);

    assertThat(report(run("enas", 5, 100, model(5, FEW, Optional.of(best)))))
        .contains(
            "test perplexity of 30.88",
            "Recurrent cell of 5 nodes",
            "−0.315",
            "chart-figure1-activations",
            "chart-figure1-parents",
            "chart-figure4-enas-parents");
    List<String> lines = Files.readAllLines(folder.resolve("figures/table1.csv"));
    assertThat(lines).hasSize(1 + 1 + 3);
    assertThat(lines.get(2)).startsWith("\"paper, PTB: random\",,-0.090,,-0.130");
    assertThat(lines.get(3)).startsWith("\"paper, PTB: supervised\",,-0.404,,-0.160");
    assertThat(lines.get(4)).startsWith("\"paper, PTB: unsupervised\",,-0.315,,-0.072");
  }

  @Test
  void runs_with_different_numbers_of_nodes_have_a_common_report() throws IOException {
    assertThat(report(run("random", 5, 100), run("enas", 7, 100)))
        .contains("of 5 nodes has 10.1 nats. A uniform controller of 7 nodes has 16.3 nats.");
    assertThat(Files.readAllLines(folder.resolve("figures/figure1-parents.csv")))
        .anyMatch(line -> line.startsWith("enas,6,"));
  }

  @Test
  void a_cell_that_was_not_trained_says_how_to_train_it() throws IOException {
    assertThat(report(run("enas", 3, 100)))
        .contains("not fully trained", "nas train", "<code>enas-1</code>");
  }

  @Test
  void a_cell_of_two_nodes_has_no_choice_of_parents_to_draw() throws IOException {
    assertThat(report(run("enas", 2, 100)))
        .contains("chart-figure1-activations")
        .doesNotContain("-parents");
  }
}
