package org.actornas.analysis.report;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ReportAdditions.Passage;
import org.actornas.analysis.evidence.ReportAdditions.Published;
import org.actornas.analysis.measure.ControllerState;
import org.actornas.analysis.measure.Distribution;
import org.actornas.analysis.measure.Histogram;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.report.Section.Gallery;
import org.actornas.analysis.report.Section.Table;
import org.actornas.analysis.report.figure.Axis;
import org.actornas.analysis.report.figure.Figure;
import org.actornas.analysis.report.figure.Look;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.Series.Form;
import org.actornas.analysis.report.figure.Series.Point;
import org.actornas.analysis.report.figure.XyFigure;
import org.actornas.protocol.trial.Objective;

/**
 * Shows how sure the controller is of its choices, and how good its candidates are: the paper's
 * Figures 1 and 2.
 */
final class CandidatesSection {
  private CandidatesSection() {}

  static Section of(Study study) {
    Optional<Histogram> histogram = study.findings().figure2();
    List<Section.Part> parts = new ArrayList<>();
    if (study.hasController()) {
      parts.add(
          Gallery.of(
              "Figure 1: how sure the controller is",
              study.say(
                      "Probability of the most likely choice for each %s, mean over the sampled {nouns}.%s Untrained: the controller before the search. Uniform: all choices are equally likely.",
                      DecisionChart.unit(study.first()), study.first().text(Passage.CHOICES, ""))
                  + study.bandCaption()
                  + " The paper's Figure 1.",
              figure1(study),
              "No run has a trace of its controller, so Figure 1 cannot be drawn. `nas report` reads the trace from the policy's checkpoint in the run's folder."));
    }
    parts.add(
        Gallery.of(
            study.say("Figure 2: how good the sampled {nouns} are"),
            study.say(
                    "Share of the sampled {nouns} in each bin of {objective}, on the validation split under the run's own shared weights; {better} is better. All panels have the same axes. All seeds of a strategy count together.")
                + histogram.map(counts -> beyond(study, counts)).orElse("")
                + " The paper's Figure 2.",
            histogram.map(counts -> figure2(study, counts)).orElse(List.of()),
            study.say(
                "No run has sampled {nouns} with a finite {objective}, so Figure 2 cannot be drawn. Let a search finish: `nas run` samples and scores {nouns} at its end.")));
    parts.add(table(study));
    return new Section(
        // links to the report on cells use this name. A user's text must not become an id
        study.terms().objective().name().equals("perplexity") ? "perplexity" : "candidates",
        study.say("The sampled {nouns}"),
        parts);
  }

  private static List<Figure> figure1(Study study) {
    return study
        .traced()
        .map(RunFindings::evidence)
        .max(Comparator.comparingInt(run -> run.terms().space().size()))
        .stream()
        .flatMap(DecisionChart::of)
        .map(chart -> figure1(study, chart))
        .toList();
  }

  private static Figure figure1(Study study, DecisionChart chart) {
    Stream<Series> untrained =
        Stream.of(
            probabilities(
                "untrained",
                Look.solid("#222222", Look.Marker.DIAMOND),
                chart,
                study.controllers().get(0),
                RunFindings::untrained),
            chart.uniform());
    Stream<Series> trained =
        study.controllers().stream()
            .map(
                group ->
                    probabilities(group.label(), group.look(), chart, group, RunFindings::trained)
                        .named(group.plainLabel()));
    return chart.figure(
        "figure1",
        "Most likely choice",
        "Mean probability of the most likely choice for each %s, untrained and for each trained strategy: %s."
            .formatted(chart.kind().unit(), chart.kind().label()),
        Stream.concat(untrained, trained));
  }

  private static Series probabilities(
      String label,
      Look look,
      DecisionChart chart,
      ReportedStrategy group,
      Function<RunFindings, ControllerState> state) {
    return Series.mean(
        label,
        look,
        group.seeds().stream()
            .map(run -> state.apply(run).probabilities())
            .flatMap(line -> chart.points(line.size(), line::get).stream()));
  }

  private static List<Figure> figure2(Study study, Histogram histogram) {
    List<Double> edges = histogram.edges();
    double low = edges.get(0);
    double high = edges.get(edges.size() - 1);
    List<Series> outlines =
        IntStream.range(0, histogram.series().size())
            .mapToObj(
                i ->
                    outline(study.strategies().get(i).look(), histogram.series().get(i), edges)
                        .named(study.strategies().get(i).plainLabel()))
            .toList();
    double top =
        outlines.stream()
            .flatMap(outline -> outline.points().stream())
            .mapToDouble(Point::y)
            .max()
            .orElse(0);
    List<Figure> figures = new ArrayList<>();
    for (int i = 0; i < outlines.size(); i++) {
      Histogram.Series counted = histogram.series().get(i);
      List<Series> lines = new ArrayList<>(List.of(outlines.get(i)));
      if (counted.finite().isPresent()) {
        double best = counted.finite().get().best(study.terms());
        double mean = counted.finite().get().mean();
        lines.add(mark(study.say("{best} %s", study.text(best)), Math.min(best, high), false, top));
        lines.add(mark("mean " + study.text(mean), Math.min(mean, high), true, top));
      }
      figures.add(
          new XyFigure(
              "figure2-" + study.strategies().get(i).key(),
              study.strategies().get(i).plainLabel(),
              study.say(
                  "Histogram of the validation {objective} of sampled {nouns}, %s.",
                  study.strategies().get(i).plainLabel()),
              Axis.logarithmic(study.say("validation {objective}")).covering(low, high),
              Axis.linear(study.say("%% of {nouns}")).covering(0, top),
              lines));
    }
    return figures;
  }

  /** A vertical line. */
  private static Series mark(String name, double x, boolean dashed, double top) {
    Look look = Look.solid("#222222", Look.Marker.DIAMOND);

    return new Series(
        name,
        dashed ? look.dashes() : look,
        Form.LINE,
        true,
        List.of(Point.at(x, 0), Point.at(x, top)));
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

  private static String beyond(Study study, Histogram histogram) {
    return histogram.series().stream()
        .filter(series -> series.beyond() > 0)
        .map(
            series ->
                study.say(
                    " %s {nouns} of %s %s.",
                    series.beyond(),
                    study.strategies().get(histogram.series().indexOf(series)).plainLabel(),
                    study.terms().objective().goal() == Objective.Goal.MIN
                        ? "are beyond the right end"
                        : "have no finite value"))
        .collect(joining());
  }

  private static Table table(Study study) {
    Published published = study.first().additions().published("figure2-summary");
    return new Table(
        "figure2-summary",
        study.say(
            "Figure 2 in numbers, run by run. {A noun} that was sampled several times counts once. Means leave out infinite {objectives}.%s",
            published.remark()),
        List.of("Run", "Seed", study.say("{Nouns}"), "Mean", "Lowest", "Median", "Highest"),
        Stream.concat(study.runs().map(run -> row(study, run)), published.rows().stream())
            .toList());
  }

  private static List<String> row(Study study, RunFindings run) {
    Function<Function<Distribution, Double>, String> text =
        value -> study.text(run.sampled().map(value).orElse(Double.NaN));
    return List.of(
        run.evidence().label(),
        Long.toString(run.evidence().seed()),
        run.sampled().map(Distribution::count).orElse("0"),
        text.apply(Distribution::mean),
        text.apply(Distribution::min),
        text.apply(Distribution::median),
        text.apply(Distribution::max));
  }
}
