package org.actornas.analysis.report;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.EpochPoint;
import org.actornas.analysis.evidence.ProgramEvidence;
import org.actornas.analysis.evidence.ProgramEvidence.EpochDecisions;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.analysis.measure.ChoiceEffect;
import org.actornas.analysis.measure.ProgramFindings;
import org.actornas.analysis.measure.ProgramFindings.Comparison;
import org.actornas.analysis.report.Section.Absent;
import org.actornas.analysis.report.Section.Gallery;
import org.actornas.analysis.report.Section.Markup;
import org.actornas.analysis.report.Section.Paragraph;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.Section.Table;
import org.actornas.analysis.report.figure.Axis;
import org.actornas.analysis.report.figure.Figure;
import org.actornas.analysis.report.figure.Look;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.Series.Point;
import org.actornas.analysis.report.figure.XyFigure;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Ranking;

/** Builds the report sections for runs in which a program evaluated the architectures. */
final class ProgramSections {
  /**
   * The maximum number of bands in a figure. With more bands, the overlap makes the figure
   * unreadable.
   */
  private static final int MOST_BANDS = 3;

  private static final int LISTED = 10;

  private final List<StrategyRuns<ProgramEvidence>> groups;
  private final List<ReportedStrategy> strategies;
  private final ProgramFindings findings;
  private final SearchSpace space;
  private final Ranking ranking;

  private ProgramSections(List<ProgramEvidence> runs, ProgramFindings findings) {
    this.groups = StrategyRuns.of(runs);
    this.strategies = ReportedStrategy.of(groups);
    this.findings = findings;
    this.space = runs.get(0).space();
    this.ranking =
        ProgramEvidence.ranking(runs.stream().flatMap(run -> run.evaluations().stream()).toList());
  }

  static List<Section> of(List<ProgramEvidence> runs, ProgramFindings findings) {
    ProgramSections sections = new ProgramSections(runs, findings);
    return List.of(
        sections.verdict(),
        sections.bestSoFar(),
        sections.best(),
        sections.effects(),
        sections.controller(),
        ProvenanceSection.of(sections.strategies));
  }

  private Section verdict() {
    List<String> head = new ArrayList<>(List.of("Strategy", "Seeds"));
    findings.budgets().forEach(budget -> head.add("Best of %d".formatted(budget)));
    head.addAll(List.of("p against random", "Effect size"));
    return new Section(
        "verdict",
        "Verdict",
        List.of(
            new Markup(
                "<p class=\"summary\">%s</p>\n".formatted(Markup.escape(findings.summary()))),
            new Markup(
                findings.verdict().stream()
                    .map(sentence -> "<li>" + Markup.escape(sentence) + "</li>\n")
                    .collect(joining("", "<ul class=\"verdict\">\n", "</ul>\n"))),
            new Paragraph(
                "A program evaluated the architectures. So this report has no perplexities, no drawings of cells, and no measures of what the controller remembers."),
            new Table(
                "summary",
                "The highest reward after equal numbers of evaluations, mean over seeds and standard deviation. Higher is better. p: Wilcoxon signed-rank test of the last column of rewards, paired by seed, corrected for the number of strategies by Holm's method. Effect size: matched-pairs rank-biserial correlation, 1 if all seeds are better than random search.",
                head,
                groups.stream().map(this::row).toList())));
  }

  private List<String> row(StrategyRuns<ProgramEvidence> group) {
    List<String> row =
        new ArrayList<>(List.of(group.label(), Integer.toString(group.seeds().size())));
    for (int budget : findings.budgets()) {
      double[] best =
          group.seeds().stream()
              .mapToDouble(run -> ProgramFindings.bestOf(run, budget))
              .map(reward -> Double.isFinite(reward) ? reward : Double.NaN)
              .toArray();
      row.add(ReportedStrategy.mean(best, PageNumbers::reward));
    }
    Comparison random = findings.comparisons().get(group.label());
    row.add(random == null ? PageNumbers.NONE : PageNumbers.probability(random.pValue()));
    row.add(random == null ? PageNumbers.NONE : PageNumbers.correlation(random.effect()));
    return row;
  }

  private Section bestSoFar() {
    List<Series> lines =
        IntStream.range(0, groups.size())
            .mapToObj(i -> bestSoFar(groups.get(i), strategies.get(i).look()))
            .filter(line -> !line.points().isEmpty())
            .map(line -> groups.size() > MOST_BANDS ? line.withoutBand() : line)
            .toList();
    List<Figure> figures =
        lines.isEmpty()
            ? List.of()
            : List.of(
                new XyFigure(
                    "best-so-far",
                    "Best reward so far",
                    "The highest reward so far after each evaluation, a line for each strategy.",
                    Axis.linear("evaluations"),
                    Axis.linear("highest reward"),
                    lines));
    return new Section(
        "best-so-far",
        "How fast the search improved",
        List.of(
            Gallery.of(
                "",
                "The highest reward so far. The figure leaves out the first tenth of the evaluations, in which rewards differ most. With several seeds, lines are means. Bands reach from the lowest to the highest seed, if there are at most %d strategies."
                    .formatted(MOST_BANDS),
                figures,
                "No evaluation has succeeded.")));
  }

  private static Series bestSoFar(StrategyRuns<ProgramEvidence> group, Look look) {
    return Series.mean(
        group.label(),
        look,
        group.seeds().stream()
            .map(ProgramEvidence::bestSoFar)
            .flatMap(
                best ->
                    IntStream.range(best.length / 10, best.length)
                        .mapToObj(i -> Point.at(i + 1.0, best[i]))));
  }

  private Section best() {
    List<String> head = new ArrayList<>(List.of("Reward"));
    head.addAll(space.names());
    head.add("Evaluations");
    head.add("Stopped early");
    List<List<String>> rows = ranking.best(LISTED).stream().map(this::row).toList();
    return new Section(
        "best",
        "The best architectures",
        List.of(
            new Table(
                "best-architectures",
                "The mean reward of each architecture, and how often it was evaluated. One that was always stopped early has only an early reward, and comes last. A dash: the decision is inactive.",
                head,
                rows)));
  }

  private List<String> row(Ranking.Entry best) {
    Map<String, Object> choices = space.choicesOf(best.architecture());
    return Stream.of(
            Stream.of(PageNumbers.reward(best.report().reward())),
            space.names().stream()
                .map(name -> choices.getOrDefault(name, PageNumbers.NONE).toString()),
            Stream.of(Integer.toString(best.evaluations()), best.report().stopped() ? "yes" : "no"))
        .flatMap(cells -> cells)
        .toList();
  }

  private Section effects() {
    List<List<String>> rows =
        ChoiceEffect.onRewards(space, ranking.all()).stream()
            .map(
                effect ->
                    List.of(
                        space.label(effect.decision()),
                        space.choice(effect.decision(), effect.choice()),
                        PageNumbers.reward(effect.effect()),
                        PageNumbers.reward(effect.low()),
                        PageNumbers.reward(effect.high()),
                        Integer.toString(effect.cells())))
            .toList();
    Part part =
        rows.isEmpty()
            ? new Absent("Too few architectures have been evaluated to tell.")
            : new Table(
                "effects",
                "Mean reward of the architectures with this choice, minus the mean of all in which the decision is active, with a 95 % interval. The strongest evidence comes first. An architecture that was stopped early counts as the worst complete one. An interval that contains 0 shows no effect, and about one interval in twenty misses 0 by chance. A choice can also look good because it often occurs with good ones.",
                List.of("Decision", "Choice", "Effect", "Low", "High", "Architectures"),
                rows);
    return new Section("effects", "Which choices go with high rewards?", List.of(part));
  }

  private Section controller() {
    List<Part> parts = new ArrayList<>();
    parts.add(
        Gallery.of(
            "",
            "Entropy: how undecided the policy was. Random choices have at most %s nats. Reward: the mean over the architectures of an epoch."
                .formatted(PageNumbers.small(space.maxEntropy())),
            Stream.concat(
                    EpochSections.entropy(strategies, "architecture"),
                    EpochSections.figure(
                        "health-reward",
                        "Reward",
                        "Mean reward per epoch, a line for each strategy.",
                        Axis.linear("mean reward"),
                        EpochSections.lines(strategies, EpochPoint::meanReward)))
                .toList(),
            "No run has a finished epoch."));
    for (int i = 0; i < groups.size(); i++) {
      StrategyRuns<ProgramEvidence> group = groups.get(i);
      String key = strategies.get(i).key();
      List<Figure> figures =
          Stream.concat(
                  decisions(
                      group,
                      "decided-" + key,
                      "Share of the most frequent choice",
                      "share",
                      EpochDecisions::shares),
                  decisions(
                      group,
                      "entropy-" + key,
                      "Entropy of each decision",
                      "nats",
                      EpochDecisions::entropies))
              .toList();
      if (!figures.isEmpty()) {
        parts.add(
            new Gallery(
                "Decisions of " + group.label(),
                "Estimated from the architectures of each epoch. A share of 1 and an entropy of 0 mean that the controller always makes the same choice.",
                figures));
      }
    }
    return new Section("controller", "How the controller decides", parts);
  }

  private static Look look(int decision) {
    Look look = ReportedStrategy.further(decision);
    return decision / 4 % 2 == 0 ? look : look.dashes();
  }

  /** A figure with a line for each decision that has several choices. */
  private Stream<Figure> decisions(
      StrategyRuns<ProgramEvidence> group,
      String name,
      String title,
      String unit,
      Function<EpochDecisions, List<Double>> values) {
    return EpochSections.figure(
        name,
        title,
        "%s over the epochs, a line for each decision: %s.".formatted(title, group.label()),
        Axis.linear(unit).covering(0, 1),
        IntStream.range(0, space.size())
            .filter(step -> space.choices(step) > 1)
            .mapToObj(
                step ->
                    Series.mean(
                        space.label(step),
                        look(step),
                        group.seeds().stream()
                            .flatMap(run -> run.decisions().stream())
                            .map(
                                epoch -> Point.at(epoch.epoch(), values.apply(epoch).get(step))))));
  }
}
