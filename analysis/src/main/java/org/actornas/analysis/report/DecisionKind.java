package org.actornas.analysis.report;

import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.report.figure.Axis;
import org.actornas.analysis.report.figure.Look;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.Series.Form;
import org.actornas.analysis.report.figure.Series.Point;
import org.actornas.protocol.architecture.RecurrentCell;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * What a decision chooses for a node: its activation or its parent. Each kind has a chart of its
 * own, because the number of possible parents grows with the node index while the number of
 * activations is fixed.
 */
enum DecisionKind {
  ACTIVATIONS("activations", 0),
  /**
   * The choice of a node's parent. The chart begins at node 2, because the parent of node 1 is
   * always node 0.
   */
  PARENTS("parents", 2);

  private final String label;
  private final int first;

  DecisionKind(String label, int first) {
    this.label = label;
    this.first = first;
  }

  /** The kinds that a cell with this many decisions has a choice of. */
  static Stream<DecisionKind> of(int decisions) {
    return Stream.of(values()).filter(kind -> kind.nodes(decisions).findAny().isPresent());
  }

  String label() {
    return label;
  }

  /** The position of the decision for a node, in sampling order. */
  private int step(int node) {
    return this == ACTIVATIONS ? 2 * node : 2 * node - 1;
  }

  /**
   * Returns a point for each node with a decision of this kind.
   *
   * @param decisions the number of decisions, which is 2N-1 for a cell of N nodes
   * @param value a function that returns the y value for a decision's index
   */
  List<Point> points(int decisions, IntToDoubleFunction value) {
    return nodes(decisions)
        .mapToObj(node -> Point.at(node - first, value.applyAsDouble(step(node))))
        .toList();
  }

  private IntStream nodes(int decisions) {
    return IntStream.range(first, (decisions + 1) / 2);
  }

  Axis axis(int decisions) {
    return Axis.of("node", nodes(decisions).mapToObj(Integer::toString).toList());
  }

  /** Returns the reference line for a uniform policy. */
  Series uniform(int decisions, boolean listed) {
    SearchSpace space = RecurrentCell.space((decisions + 1) / 2);
    return new Series(
        "uniform",
        Look.solid("#8a9099", Look.Marker.DIAMOND).dashes(),
        Form.LINE,
        listed,
        points(decisions, step -> 1.0 / space.choices(step)));
  }
}
