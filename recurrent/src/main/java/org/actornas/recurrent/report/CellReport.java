package org.actornas.recurrent.report;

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
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.recurrent.drawing.CellSvg;
import org.actornas.recurrent.form.CellOutput;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.report.EditDistance.Labels;
import org.actornas.runs.CorpusFacts;

/** Adds the drawing of a cell, the measures of its graph, and its corpus to a report. */
public class CellReport implements ReportAdditions {

  /**
   * Table 1 of Adam and Lorraine (arXiv 1904.00438). Three of the paper's values could not be
   * assigned to a row and column with certainty. The table shows question marks in their place.
   */
  private static final Published TABLE_1 =
      new Published(
          List.of(
              List.of("paper, PTB: random", "−0.090", "–", "−0.130", "–", "−0.064", "–", "+0.004"),
              List.of("paper, PTB: supervised", "−0.404", "–", "?", "–", "+0.100", "–", "+0.163"),
              List.of("paper, PTB: unsupervised", "?", "–", "?", "–", "−0.028", "–", "−0.001")),
          " The paper's cells marked ? hold −0.315, −0.160, −0.072 in an order that is not known. A dash marks a column that the paper does not have.");

  private final int nodes;
  private final CellOutput output;
  private final Optional<CorpusFacts> corpus;

  /**
   * @param corpus the text on which the cells were trained; empty if a user's program judged them
   */
  public CellReport(int nodes, CellOutput output, Optional<CorpusFacts> corpus) {
    this.nodes = nodes;
    this.output = output;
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
            Integer.toString(nodes)));
  }

  @Override
  public Optional<String> figure(Architecture architecture) {
    return Optional.of(
        """
        <figure class="cell">
        <div class="drawing">%s</div>
        <figcaption>The cell reads x<sub>t</sub> and h<sub>t−1</sub> at the top. Each node applies \
        its activation to the node above it. The output and next state h<sub>t</sub> is the mean at \
        the bottom. A leaf is a node that no other node reads. As text, in sampling order (the activation of the first \
        node, then for each further node the node that it reads and its activation): \
        <code class="text">%s</code></figcaption>
        </figure>
        """
            .formatted(CellSvg.draw(cell(architecture)), architecture.text()));
  }

  /** Edit distances take about 25 seconds on two cores for a run with 100 cells of 12 nodes. */
  @Override
  public List<PairMeasure> pairMeasures(SearchSpace space) {
    return List.of(
        common("common activations", CommonParts::activations),
        common("common activations (published code)", CommonParts::activationsOnEdges),
        common("common connections", CommonParts::connections),
        common("common connections (published code)", CommonParts::edges),
        editDistance("edit distance", Labels.COUNTED),
        editDistance("edit distance (no labels)", Labels.IGNORED));
  }

  private PairMeasure common(String title, ToIntFunction<CommonParts> count) {
    return PairMeasure.of(title, (a, b) -> count.applyAsInt(CommonParts.of(cell(a), cell(b))));
  }

  private PairMeasure editDistance(String title, Labels labels) {
    return new PairMeasure(
        title,
        () -> {
          EditDistance distance = new EditDistance(labels);
          return (a, b) -> distance.between(cell(a), cell(b));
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
    IntFunction<String> node = step -> Integer.toString(RecurrentCell.nodeOf(step));
    return List.of(
        DecisionKind.of(
            "activations", "node", IntStream.range(0, nodes).map(j -> 2 * j).toArray(), node),
        DecisionKind.of(
            "parents", "node", IntStream.range(2, nodes).map(j -> 2 * j - 1).toArray(), node));
  }

  @Override
  public Published published(String table) {
    return table.equals("table1") ? TABLE_1 : Published.NONE;
  }

  private RecurrentCell cell(Architecture architecture) {
    return new RecurrentCell(architecture, output);
  }
}
