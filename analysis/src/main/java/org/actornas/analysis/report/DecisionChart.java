package org.actornas.analysis.report;

import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.DecisionKind;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.report.figure.Axis;
import org.actornas.analysis.report.figure.Figure;
import org.actornas.analysis.report.figure.Look;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.Series.Point;
import org.actornas.analysis.report.figure.XyFigure;
import org.actornas.protocol.architecture.SearchSpace;

/** Plots a probability for each decision of one kind, as in the paper's Figures 1 and 4. */
record DecisionChart(DecisionKind kind, SearchSpace space) {

  /** The charts of a run. A kind without decisions has none. */
  static Stream<DecisionChart> of(RunEvidence run) {
    SearchSpace space = run.terms().space();
    return run.additions().decisionKinds(space).stream()
        .filter(kind -> !kind.steps().isEmpty())
        .map(kind -> new DecisionChart(kind, space));
  }

  /**
   * Returns a point for each decision of this kind that has a probability.
   *
   * @param decisions the number of decisions that {@code probability} knows
   */
  List<Point> points(int decisions, IntToDoubleFunction probability) {
    List<Integer> steps = kind.steps();
    return IntStream.range(0, steps.size())
        .filter(i -> steps.get(i) < decisions)
        .mapToObj(i -> Point.at(i, probability.applyAsDouble(steps.get(i))))
        .filter(point -> Double.isFinite(point.y()))
        .toList();
  }

  /** Returns the reference line for a uniform policy. */
  Series uniform() {
    return new Series(
        "uniform",
        Look.solid("#8a9099", Look.Marker.DIAMOND).dashes(),
        Series.Form.LINE,
        true,
        points(space.size(), step -> 1.0 / space.choices(step)));
  }

  Figure figure(String name, String title, String alternative, Stream<Series> lines) {
    return new XyFigure(
        name + "-" + kind.label(),
        title + ": " + kind.label(),
        alternative,
        Axis.of(kind.unit(), kind.names()),
        Axis.linear("probability").covering(0, 1),
        lines.filter(line -> !line.points().isEmpty()).toList());
  }

  /** The word for a position on the horizontal axes of a run's charts. */
  static String unit(RunEvidence run) {
    return of(run).map(chart -> chart.kind.unit()).findFirst().orElse("decision");
  }
}
