package org.actornas.analysis.report;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ControllerTrace;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.measure.ControllerState;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.report.Section.Absent;
import org.actornas.analysis.report.Section.Gallery;
import org.actornas.analysis.report.Section.Table;
import org.actornas.analysis.report.figure.Figure;
import org.actornas.analysis.report.figure.HeatMapFigure;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.Series.Form;

/**
 * Shows whether the controller remembers its choices: the paper's Figures 3 and 4, and the collapse
 * index.
 */
final class MemorySection {
  private MemorySection() {}

  static Section of(Study study) {
    String title = "What the controller remembers";
    List<ReportedStrategy> shown =
        study.controllers().stream().filter(group -> trace(group).size() > 0).toList();
    if (shown.isEmpty()) {
      return new Section(
          "memory",
          title,
          List.of(
              new Absent(
                  "No run has a trace of its controller, so Figures 3 and 4 cannot be drawn. `nas report` reads the trace from the policy's checkpoint in the run's folder.")));
    }
    String seed = study.hasSeveralSeeds() ? " The lowest seed of each strategy is shown." : "";
    return new Section(
        "memory",
        title,
        List.of(
            new Gallery(
                "Figure 3: the final hidden state",
                study.say(
                        "Each row is a sampled {noun} and each column a neuron of the controller's LSTM. The state has read all decisions but the last one. All maps have the same colour scale. If each column has one colour, the state does not depend on the choices. If the controller remembers its choices, the rows differ.")
                    + seed
                    + " The paper's Figure 3.",
                figure3(shown)),
            new Gallery(
                "Figure 4: do choices depend on earlier ones?",
                study.say(
                        "Probability of the most likely choice for each %s, with a thin line for each sampled {noun}. If the lines coincide, choices do not depend on earlier ones. If they fan out, choices do. The dashed line is a controller whose choices are equally likely.",
                        DecisionChart.unit(study.first()))
                    + seed
                    + " The paper's Figure 4.",
                shown.stream()
                    .flatMap(
                        group ->
                            DecisionChart.of(group.first().evidence())
                                .map(chart -> figure4(group, chart)))
                    .toList()),
            table(study)));
  }

  private static ControllerTrace trace(ReportedStrategy group) {
    return group.first().evidence().traces().trained();
  }

  private static List<Figure> figure3(List<ReportedStrategy> shown) {
    double largest =
        shown.stream()
            .flatMap(group -> Arrays.stream(trace(group).finalHidden()))
            .flatMapToDouble(Arrays::stream)
            .map(Math::abs)
            .filter(Double::isFinite)
            .max()
            .orElse(1);
    double limit = roundedUp(largest);
    return shown.stream().map(group -> figure3(group, limit)).toList();
  }

  private static Figure figure3(ReportedStrategy group, double limit) {
    SearchTerms terms = group.first().evidence().terms();
    return new HeatMapFigure(
        "figure3-" + group.key(),
        group.plainLabel(),
        terms.say(
            "Heat map of the final hidden states of %s {nouns}, %s: index %s.",
            trace(group).size(),
            group.plainLabel(),
            PageNumbers.small(group.first().trained().index())),
        "neuron",
        terms.noun(),
        trace(group).finalHidden(),
        limit);
  }

  /** Rounds a number upwards, to two significant digits. Returns 1 for 0. */
  private static double roundedUp(double largest) {
    if (largest <= 0) {
      return 1;
    }
    double step = Math.pow(10, Math.floor(Math.log10(largest)) - 1);
    return Math.ceil(largest / step - 1e-9) * step;
  }

  private static Figure figure4(ReportedStrategy group, DecisionChart chart) {
    SearchTerms terms = group.first().evidence().terms();
    double[][] probabilities = trace(group).argmaxProbabilities();
    Stream<Series> lines =
        IntStream.range(0, probabilities.length)
            .mapToObj(
                i ->
                    new Series(
                        terms.noun() + " " + (i + 1),
                        group.look().oneOfMany(),
                        Form.LINE,
                        false,
                        chart.points(probabilities[i].length, step -> probabilities[i][step])));
    return chart.figure(
        "figure4-" + group.key(),
        group.plainLabel(),
        terms.say(
            "Probability of the most likely choice for each %s, a line for each of %s {nouns}, %s: dependence %s.",
            chart.kind().unit(),
            probabilities.length,
            group.plainLabel(),
            PageNumbers.small(group.first().trained().dependence())),
        Stream.concat(lines, Stream.of(chart.uniform())));
  }

  private static Table table(Study study) {
    return new Table(
        "collapse",
        study.say(
                "Before training → at the end. Collapse index: the standard deviation of the final hidden state over {nouns}, mean over neurons. If it is 0, all states are the same. Effective rank: the number of directions in which the states differ, however little, from 1 to the number of neurons. Dependence: the standard deviation over {nouns} of the probability of the most likely choice, mean over decisions. If it is 0, no choice depends on earlier ones.")
            + study.untrainedCaption(),
        List.of("Controller", "Seed", "Collapse index", "Effective rank", "Dependence"),
        study.traced().map(MemorySection::row).toList());
  }

  private static List<String> row(RunFindings run) {
    ControllerState before = run.untrained();
    ControllerState end = run.trained();
    return List.of(
        run.evidence().label(),
        Long.toString(run.evidence().seed()),
        PageNumbers.small(before.index()) + " → " + PageNumbers.small(end.index()),
        PageNumbers.small(before.effectiveRank()) + " → " + PageNumbers.small(end.effectiveRank()),
        PageNumbers.small(before.dependence()) + " → " + PageNumbers.small(end.dependence()));
  }
}
