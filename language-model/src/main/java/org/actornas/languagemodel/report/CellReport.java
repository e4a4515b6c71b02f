package org.actornas.languagemodel.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.actornas.analysis.evidence.DecisionKind;
import org.actornas.analysis.evidence.PairMeasure;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.languagemodel.drawing.CellSvg;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.report.EditDistance.Labels;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.runs.CorpusFacts;

/** Adds the drawing of a cell, the measures of its graph, and its corpus to a report. */
public class CellReport implements ReportAdditions {

  /** Table 1 of Adam and Lorraine (arXiv 1904.00438). */
  private static final Published TABLE_1 =
      new Published(
          List.of(
              List.of("paper, PTB: random", "–", "−0.090", "–", "−0.130", "–", "−0.064", "+0.004"),
              List.of(
                  "paper, PTB: supervised", "–", "−0.404", "–", "−0.160", "–", "+0.100", "+0.163"),
              List.of(
                  "paper, PTB: unsupervised",
                  "–",
                  "−0.315",
                  "–",
                  "−0.072",
                  "–",
                  "−0.028",
                  "−0.001")),
          " The paper's numbers stand in the columns that count as its authors' code does. A dash marks a column that the paper does not have.");

  private final Cells cells;
  private final Optional<CorpusFacts> corpus;

  /**
   * @param corpus the text on which the cells were trained; empty if a user's program judged them
   */
  public CellReport(Cells cells, Optional<CorpusFacts> corpus) {
    this.cells = cells;
    this.corpus = corpus;
  }

  @Override
  public Map<Passage, String> texts() {
    return corpus
        .map(text -> Map.of(Passage.DATA, "training from scratch on " + describe(text)))
        .orElse(Map.of());
  }

  static String describe(CorpusFacts corpus) {
    return "%s: %s tokens to train, validate and test, %s"
        .formatted(corpus.name(), corpus.tokensText(), corpus.vocabularyText());
  }

  @Override
  public Map<String, String> conditions() {
    return new TreeMap<>(
        Map.of(
            "corpora",
            corpus.map(CorpusFacts::hash).orElse(""),
            "numbers of nodes",
            cells.nodes() + cells.layout().wording().qualifier()));
  }

  @Override
  public Optional<String> figure(Architecture architecture) {
    RecurrentCell cell = cells.cell(architecture);
    String ofCell =
        """
        The cell reads x<sub>t</sub> and h<sub>t−1</sub> at the top. Each node applies \
        its activation to the node above it. The output and next state h<sub>t</sub> is the mean at \
        the bottom. A leaf is a node that no other node reads. As text, in sampling order (the activation of the first \
        node, then for each further node the node that it reads and its activation):""";
    String caption =
        cells.layout().introduction(cell) + (cell.parts().hasCell() ? ofCell : "As text:");
    return Optional.of(
        """
        <figure class="cell">
        <div class="drawing">%s</div>
        <figcaption>%s <code class="text">%s</code></figcaption>
        </figure>
        """
            .formatted(CellSvg.draw(cell), caption, cell));
  }

  /** Edit distances take about 25 seconds on two cores for a run with 100 cells of 12 nodes. */
  @Override
  public List<PairMeasure> pairMeasures(SearchSpace space) {
    List<PairMeasure> measures =
        new ArrayList<>(
            List.of(
                common("common activations", CommonParts::activations),
                common("common activations (published code)", CommonParts::activationsOnEdges),
                common("common connections", CommonParts::connections),
                common("common connections (published code)", CommonParts::edges),
                editDistance("edit distance", Labels.COUNTED),
                editDistance("edit distance (no labels)", Labels.IGNORED)));
    cells
        .layout()
        .group()
        .ifPresent(
            group ->
                measures.add(
                    PairMeasure.of(
                        "common " + group.title(), (a, b) -> group.size() - otherParts(a, b))));
    return measures;
  }

  /** The number of decisions before the cell's in which two architectures differ. */
  private int otherParts(Architecture a, Architecture b) {
    return (int)
        IntStream.range(0, cells.layout().leading())
            .filter(i -> a.decision(i) != b.decision(i))
            .count();
  }

  private PairMeasure common(String title, ToIntFunction<CommonParts> count) {
    return PairMeasure.of(title, (a, b) -> count.applyAsInt(common(cells.cell(a), cells.cell(b))));
  }

  /** Compares the nodes that both cells have. An LSTM has none. */
  private static CommonParts common(RecurrentCell a, RecurrentCell b) {
    int nodes = Math.min(a.nodes(), b.nodes());
    return !a.parts().hasCell() || !b.parts().hasCell()
        ? new CommonParts(0, 0, 0, 0)
        : CommonParts.of(a.resized(nodes), b.resized(nodes));
  }

  /** Another part is one more edit. An LSTM counts as a cell of one node. */
  private PairMeasure editDistance(String title, Labels labels) {
    int nodes = cells.nodes();
    return new PairMeasure(
        title,
        () -> {
          EditDistance distance = new EditDistance(labels);
          return (a, b) -> distance.between(cells.cell(a), cells.cell(b)) + otherParts(a, b);
        },
        nodes > EditDistance.MAX_NODES
            ? Optional.of(
                "edit distances are computed for up to %d nodes, and the cells have %d"
                    .formatted(EditDistance.MAX_NODES, nodes))
            : Optional.empty());
  }

  /**
   * Activations and parents have a chart each, because only the number of possible parents grows
   * with the node. The parent of node 1 is always node 0, so that chart begins at node 2.
   */
  @Override
  public List<DecisionKind> decisionKinds(SearchSpace space) {
    int first = cells.layout().leading();
    IntFunction<String> node = step -> Integer.toString(RecurrentCell.nodeOf(step - first));
    List<DecisionKind> kinds = new ArrayList<>();
    cells
        .layout()
        .group()
        .ifPresent(
            group ->
                kinds.add(
                    DecisionKind.of(
                        group.name(),
                        "decision",
                        IntStream.range(0, first).toArray(),
                        space::name)));
    kinds.addAll(
        List.of(
            DecisionKind.of(
                "activations",
                "node",
                IntStream.range(0, cells.nodes()).map(j -> first + 2 * j).toArray(),
                node),
            DecisionKind.of(
                "parents",
                "node",
                IntStream.range(2, cells.nodes()).map(j -> first + 2 * j - 1).toArray(),
                node)));
    return kinds;
  }

  @Override
  public Published published(String table) {
    if (!table.equals("table1")) {
      return Published.NONE;
    }
    List<List<String>> rows = new ArrayList<>();
    for (List<String> row : TABLE_1.rows()) {
      List<String> wider = new ArrayList<>(row);
      // the paper has no such decisions, and the performance stays last
      cells.layout().group().ifPresent(group -> wider.add(row.size() - 1, "–"));
      rows.add(wider);
    }
    return new Published(rows, TABLE_1.remark());
  }
}
