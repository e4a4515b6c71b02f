package org.actornas.analysis.report;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.TradeOffs;
import org.actornas.analysis.report.Section.Absent;
import org.actornas.analysis.report.Section.Gallery;
import org.actornas.analysis.report.Section.Paragraph;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.Section.Table;
import org.actornas.analysis.report.figure.Axis;
import org.actornas.analysis.report.figure.Figure;
import org.actornas.analysis.report.figure.Look;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.Series.Point;
import org.actornas.analysis.report.figure.XyFigure;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;

/** Shows the Pareto front, and which architectures meet the constraints. */
final class FrontSection {
  /** More points of a series would only slow the page. */
  private static final int MOST_POINTS = 1000;

  private static final int MOST_ROWS = 50;

  private final Study study;
  private final Objectives objectives;
  private final Ranking ranking;
  private final List<Ranking.Entry> front;
  private final boolean hasFront;

  /** Whether the report draws architectures. It then explains their text, which is short. */
  private final boolean isDrawn;

  private FrontSection(Study study) {
    this.study = study;
    objectives = study.terms().objectives();
    ranking = objectives.rank(study.comparable());
    front = ranking.front();
    hasFront = !objectives.others().isEmpty();
    isDrawn =
        ranking
            .best()
            .flatMap(best -> study.first().additions().figure(best.architecture()))
            .isPresent();
  }

  static Section of(Study study) {
    return new FrontSection(study).section();
  }

  private Section section() {
    List<Part> parts = new ArrayList<>();
    TradeOffs.feasibility(objectives, ranking, study.terms().noun())
        .map(Paragraph::new)
        .ifPresent(parts::add);
    List<Objective> numbers = TradeOffs.numbers(objectives);
    List<Figure> figures =
        IntStream.range(1, numbers.size())
            .boxed()
            .flatMap(i -> figure("pareto-" + i, numbers.get(i)).stream())
            .toList();
    if (!figures.isEmpty()) {
      parts.add(
          new Gallery(
              "",
              study.say(
                  "Each point is a %s {noun}, with at most %,d of each kind. Wanted: %s.%s%s",
                  TradeOffs.evaluated(objectives),
                  MOST_POINTS,
                  TradeOffs.goals(objectives),
                  study.comparableCaption(),
                  front.size() > 1
                      ? " Points that are far worse than the front lie outside a chart, and its title counts them."
                      : ""),
              figures));
    }
    if (hasFront && !front.isEmpty()) {
      parts.add(table(numbers));
    }
    if (parts.isEmpty()) {
      parts.add(new Absent("No trial ran to its end."));
    }
    return new Section("front", hasFront ? "The Pareto front" : "Constraints", parts);
  }

  private Optional<Figure> figure(String name, Objective across) {
    Set<Ranking.Entry> best = Set.copyOf(front);
    List<Series> series =
        Stream.of(
                points(
                    "misses a constraint",
                    Look.solid("#d55e00", Look.Marker.TRIANGLE),
                    across,
                    one -> !objectives.accepts(one.report())),
                points(
                    "others",
                    Look.solid("#6b6b6b", Look.Marker.DIAMOND),
                    across,
                    one -> objectives.accepts(one.report()) && !best.contains(one)),
                points(
                    hasFront ? "front" : "best",
                    Look.solid("#0072b2", Look.Marker.CIRCLE),
                    across,
                    best::contains))
            .filter(one -> !one.points().isEmpty())
            .toList();
    String main = objectives.main().name();
    String title = main + " against " + across.name();
    DoublePredicate nearX = near(across);
    DoublePredicate nearY = near(objectives.main());
    return series.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new XyFigure(
                    name,
                    title,
                    study.say("Scatter plot of %s, a point for each {noun}.", title),
                    axis(across),
                    axis(objectives.main()),
                    series)
                .framing(point -> nearX.test(point.x()) && nearY.test(point.y())));
  }

  /**
   * Accepts values up to twice the front's extent behind it. Worse ones would flatten the front.
   */
  private DoublePredicate near(Objective number) {
    DoubleSummaryStatistics costs =
        front.stream().mapToDouble(one -> number.cost(number.of(one.report()))).summaryStatistics();
    double extent = costs.getMax() - costs.getMin();
    return extent > 0 && objectives.all().contains(number)
        ? value -> number.cost(value) <= costs.getMax() + 2 * extent
        : value -> true;
  }

  /**
   * A logarithmic axis gives the room to low values, so it suits only a number that should be low.
   */
  private static Axis axis(Objective number) {
    return number.goal() == Objective.Goal.MIN
        ? Axis.logarithmic(number.name())
        : Axis.linear(number.name());
  }

  private Series points(
      String label, Look look, Objective across, Predicate<Ranking.Entry> wanted) {
    List<Ranking.Entry> entries =
        ranking.all().stream().filter(one -> one.report().isComplete()).filter(wanted).toList();
    return new Series(
        label,
        look,
        Series.Form.POINTS,
        true,
        TradeOffs.spread(entries, MOST_POINTS).stream()
            .map(
                one ->
                    Point.at(
                        across.of(one.report()),
                        objectives.of(one.trial()),
                        note(one.architecture())))
            .filter(point -> Double.isFinite(point.x()) && Double.isFinite(point.y()))
            .toList());
  }

  private String note(Architecture architecture) {
    return isDrawn ? architecture.text() : study.terms().choices(architecture);
  }

  private Table table(List<Objective> numbers) {
    return new Table(
        "pareto",
        study.say("The front: no other {noun} is as good in all objectives and better in one.")
            + (front.size() > MOST_ROWS
                ? " These are %d of %d. The pareto.csv of a run has its whole front."
                    .formatted(MOST_ROWS, front.size())
                : ""),
        Stream.concat(
                numbers.stream().map(Objective::name),
                isDrawn ? Stream.of(study.terms().noun()) : study.terms().space().names().stream())
            .toList(),
        TradeOffs.spread(front, MOST_ROWS).stream().map(this::row).toList());
  }

  private List<String> row(Ranking.Entry entry) {
    return isDrawn
        ? Stream.concat(study.numbers(entry), Stream.of(entry.architecture().text())).toList()
        : study.numbersAndChoices(entry);
  }
}
