package org.actornas.analysis.report;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.measure.ControllerState;
import org.actornas.analysis.measure.Distribution;
import org.actornas.analysis.measure.Histogram;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.report.Section.Gallery;
import org.actornas.analysis.report.Section.Table;
import org.actornas.analysis.report.Study.Group;
import org.actornas.analysis.report.figure.Axis;
import org.actornas.analysis.report.figure.Figure;
import org.actornas.analysis.report.figure.Look;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.Series.Form;
import org.actornas.analysis.report.figure.Series.Point;
import org.actornas.analysis.report.figure.XyFigure;

/**
 * Shows how sure the controller is of its choices, and how good its cells are: the paper's Figures
 * 1 and 2.
 */
final class SampledCellsSection {
  /** The numbers in Figure 2 of Adam and Lorraine (arXiv 1904.00438). */
  private static final List<List<String>> PAPER =
      List.of(
          paper("random", "272.94", "103.24", "1443.93"),
          paper("trained", "90.58", "87.60", "142.97"));

  private SampledCellsSection() {}

  static Section of(Study study) {
    Optional<Histogram> histogram = study.findings().figure2();
    return new Section(
        "perplexity",
        "The cells that the controller draws",
        List.of(
            Gallery.of(
                "Figure 1: how sure the controller is",
                "Probability of the most likely choice for each node, mean over the sampled cells. Activations have 4 choices. The parent of node j, the node that it reads, has j choices. The dashed line is a controller whose choices are equally likely."
                    + study.bandCaption()
                    + " The paper's Figure 1.",
                figure1(study),
                "No run has a trace of its controller, so Figure 1 cannot be drawn. `nas report` reads the trace from the policy's checkpoint in the run's folder."),
            Gallery.of(
                "Figure 2: how good the sampled cells are",
                "Share of the sampled cells in each bin of perplexity, on the whole validation split under the run's own shared weights; lower is better. All panels have the same axes. All seeds of a strategy count together."
                    + histogram.map(SampledCellsSection::beyond).orElse("")
                    + " The paper's Figure 2.",
                histogram.map(counts -> figure2(study, counts)).orElse(List.of()),
                "No run has sampled cells with a finite perplexity, so Figure 2 cannot be drawn. Let a search finish: `nas run` samples and scores cells at its end."),
            table(study)));
  }

  private static List<Figure> figure1(Study study) {
    int decisions =
        study.runs().mapToInt(run -> run.trained().probabilities().size()).max().orElse(0);
    return DecisionKind.of(decisions).map(kind -> figure1(study, kind, decisions)).toList();
  }

  private static Figure figure1(Study study, DecisionKind kind, int decisions) {
    Stream<Series> untrained =
        Stream.of(
            probabilities(
                "untrained",
                Look.solid("#222222", Look.Marker.DIAMOND),
                kind,
                study.groups().get(0),
                RunFindings::untrained),
            kind.uniform(decisions, true));
    Stream<Series> trained =
        study.controllers().stream()
            .map(
                group ->
                    probabilities(group.label(), group.look(), kind, group, RunFindings::trained));
    return new XyFigure(
        "figure1-" + kind.label(),
        "Figure 1: " + kind.label(),
        "Mean probability of the most likely choice for each node, untrained and for each trained strategy: %s."
            .formatted(kind.label()),
        kind.axis(decisions),
        Axis.linear("probability").covering(0, 1),
        Stream.concat(untrained, trained).filter(line -> !line.points().isEmpty()).toList());
  }

  private static Series probabilities(
      String label,
      Look look,
      DecisionKind kind,
      Group group,
      Function<RunFindings, ControllerState> state) {
    return Series.mean(
        label,
        look,
        group.seeds().stream()
            .map(run -> state.apply(run).probabilities())
            .flatMap(line -> kind.points(line.size(), line::get).stream()));
  }

  private static List<Figure> figure2(Study study, Histogram histogram) {
    List<Double> edges = histogram.edges();
    double low = edges.get(0);
    double high = edges.get(edges.size() - 1);
    List<Series> outlines =
        histogram.series().stream()
            .map(series -> outline(look(study, series.label()), series, edges))
            .toList();
    double top =
        outlines.stream()
            .flatMap(outline -> outline.points().stream())
            .mapToDouble(Point::y)
            .max()
            .orElse(0);
    return IntStream.range(0, outlines.size())
        .<Figure>mapToObj(
            i -> {
              Histogram.Series counted = histogram.series().get(i);
              Stream<Series> marks =
                  counted.finite().stream()
                      .flatMap(
                          cells ->
                              Stream.of(
                                  mark("lowest", cells.min(), false, high, top),
                                  mark("mean", cells.mean(), true, high, top)));
              return new XyFigure(
                  "figure2-" + study.groups().get(i).key(),
                  "Figure 2: " + counted.label(),
                  "Histogram of the validation perplexity of sampled cells, %s."
                      .formatted(counted.label()),
                  Axis.logarithmic("validation perplexity").covering(low, high),
                  Axis.linear("% of cells").covering(0, top),
                  Stream.concat(Stream.of(outlines.get(i)), marks).toList());
            })
        .toList();
  }

  /** A vertical line at a value. The position is clamped to the right edge of the figure. */
  private static Series mark(String name, double value, boolean dashed, double high, double top) {
    Look look = Look.solid("#222222", Look.Marker.DIAMOND);
    double x = Math.min(value, high);
    return new Series(
        name + " " + PageNumbers.perplexity(value),
        dashed ? look.dashes() : look,
        Form.LINE,
        true,
        List.of(Point.at(x, 0), Point.at(x, top)));
  }

  private static Look look(Study study, String label) {
    return study.groups().stream()
        .filter(group -> group.label().equals(label))
        .findFirst()
        .orElseThrow()
        .look();
  }

  private static Series outline(Look look, Histogram.Series counted, List<Double> edges) {
    List<Integer> counts = counted.counts();
    int all = counts.stream().mapToInt(Integer::intValue).sum() + counted.beyond();
    List<Point> points = new ArrayList<>();
    for (int bin = 0; bin < counts.size(); bin++) {
      points.add(Point.at(edges.get(bin), all == 0 ? 0 : 100.0 * counts.get(bin) / all));
    }
    points.add(Point.at(edges.get(counts.size()), 0));
    return new Series(counted.label(), look, Form.STEPS, false, points);
  }

  private static String beyond(Histogram histogram) {
    return histogram.series().stream()
        .filter(series -> series.beyond() > 0)
        .map(
            series ->
                " %s cells of %s are beyond the right end."
                    .formatted(series.beyond(), series.label()))
        .collect(joining());
  }

  private static Table table(Study study) {
    return new Table(
        "figure2-summary",
        "Figure 2 in numbers, run by run. A cell that was sampled several times counts once. Means leave out infinite perplexities. The paper's numbers are for the Penn Treebank and the paper's budget, so compare the shape and not the size.",
        List.of("Run", "Seed", "Cells", "Mean", "Lowest", "Median", "Highest"),
        Stream.concat(study.runs().map(SampledCellsSection::row), PAPER.stream()).toList());
  }

  private static List<String> row(RunFindings run) {
    Optional<Distribution> cells = run.sampled();
    Function<Function<Distribution, Double>, String> perplexity =
        value -> PageNumbers.perplexity(cells.map(value).orElse(Double.NaN));
    return List.of(
        run.evidence().label(),
        Long.toString(run.evidence().seed()),
        cells.map(Distribution::count).orElse("0"),
        perplexity.apply(Distribution::mean),
        perplexity.apply(Distribution::min),
        perplexity.apply(Distribution::median),
        perplexity.apply(Distribution::max));
  }

  private static List<String> paper(String label, String mean, String lowest, String highest) {
    String none = PageNumbers.NONE;
    return List.of("paper, PTB: " + label, none, none, mean, lowest, none, highest);
  }
}
