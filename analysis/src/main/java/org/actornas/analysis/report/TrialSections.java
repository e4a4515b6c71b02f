package org.actornas.analysis.report;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.RunEvidence.EpochDecisions;
import org.actornas.analysis.evidence.TradeOffs;
import org.actornas.analysis.measure.ChoiceEffect;
import org.actornas.analysis.report.Section.Absent;
import org.actornas.analysis.report.Section.Gallery;
import org.actornas.analysis.report.Section.Markup;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.Section.Table;
import org.actornas.analysis.report.figure.Axis;
import org.actornas.analysis.report.figure.Figure;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.Series.Point;
import org.actornas.analysis.report.figure.XyFigure;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;

/** Builds the report sections that compare all trials of the searches. */
final class TrialSections {
  /**
   * The maximum number of bands in a figure. With more bands, the overlap makes the figure
   * unreadable.
   */
  private static final int MOST_BANDS = 3;

  private static final int LISTED = 10;

  /** The most further numbers that get a figure. */
  private static final int MOST_NUMBERS = 12;

  private final Study study;
  private final SearchSpace space;
  private final boolean hasConfirmations;

  private TrialSections(Study study) {
    this.study = study;
    this.space = study.terms().space();
    this.hasConfirmations = study.trials().stream().anyMatch(Trial::confirms);
  }

  static List<Section> of(Study study) {
    TrialSections sections = new TrialSections(study);
    return List.of(
        sections.bestSoFar(),
        sections.best(),
        ImportanceSection.of(study),
        sections.effects(),
        sections.controller());
  }

  private Section bestSoFar() {
    List<Figure> figures =
        overEvaluations(
                "best-so-far",
                study.say("Best {objective} so far"),
                study.say("{best} {objective}"),
                RunEvidence::bestSoFar)
            .stream()
            .toList();
    List<Part> parts = new ArrayList<>();
    parts.add(
        Gallery.of(
            "",
            study.say(
                "The {best} {objective} so far. The figure leaves out the first tenth of the trials, in which {objectives} differ most. With several seeds, lines are means. Bands reach from the lowest to the highest seed, if there are at most %d strategies.",
                MOST_BANDS),
            figures,
            hasConstraints()
                ? "No evaluation has succeeded within the constraints."
                : "No evaluation has succeeded."));
    List<Figure> further = furtherNumbers();
    if (!further.isEmpty()) {
      parts.add(
          new Gallery(
              study.say("Further numbers of the best {noun} so far"),
              study.say(
                  "After each evaluation, the {objective} chooses the best {noun}. The figures show the other numbers of this {noun}, so a line can also get worse. At most %d numbers are drawn, and figures/data/best-so-far.csv has all of them for each run.",
                  MOST_NUMBERS),
              further));
    }
    return new Section("best-so-far", "How fast the search improved", parts);
  }

  private List<Figure> furtherNumbers() {
    List<Figure> figures = new ArrayList<>();
    Set<String> files = new HashSet<>();
    for (String number : FurtherNumbers.names(study).stream().limit(MOST_NUMBERS).toList()) {
      String file = "best-so-far-%.80s".formatted(ReportedStrategy.key(number));
      while (!files.add(file)) { // test/acc and test_acc have the same key
        file += "-" + files.size();
      }
      overEvaluations(
              file,
              study.say("%s of the {noun} with the best {objective} so far", number),
              number,
              run -> FurtherNumbers.values(run, number))
          .ifPresent(figures::add);
    }
    return figures;
  }

  /** Plots a value after each evaluation; empty if no run has one. */
  private Optional<Figure> overEvaluations(
      String name, String title, String unit, Function<RunEvidence, double[]> values) {
    List<Series> lines =
        study.strategies().stream()
            .map(group -> line(group, values).named(group.plainLabel()))
            .filter(line -> !line.points().isEmpty())
            .map(line -> study.strategies().size() > MOST_BANDS ? line.withoutBand() : line)
            .toList();
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new XyFigure(
                name,
                title,
                title + ", after each trial, with a line for each strategy.",
                Axis.linear("trials"),
                Axis.linear(unit),
                lines));
  }

  private static Series line(ReportedStrategy group, Function<RunEvidence, double[]> values) {
    return Series.mean(
        group.label(),
        group.look(),
        group.seeds().stream()
            .map(run -> values.apply(run.evidence()))
            .flatMap(
                best ->
                    IntStream.range(best.length / 10, best.length)
                        .mapToObj(i -> Point.at(i + 1.0, best[i]))));
  }

  private Section best() {
    List<String> head = new ArrayList<>(List.of(study.say("{Objective}")));
    TradeOffs.numbers(study.terms().objectives()).stream()
        .skip(1)
        .forEach(number -> head.add(number.name()));
    head.addAll(space.names());
    head.add("Evaluations");
    head.add("Stopped early");
    if (!study.terms().objective().measuresReward()) {
      head.add("Reward"); // scripts read this column of the CSV file
    }
    if (hasConstraints()) {
      head.add("Meets the constraints");
    }
    if (hasConfirmations) {
      head.add("Confirmed");
    }
    List<Ranking.Entry> best = study.terms().objectives().rank(study.trials()).best(LISTED);
    List<Part> parts = new ArrayList<>();
    parts.add(
        new Table(
            "best-architectures",
            study.say(
                    "The mean {objective} of each {noun}, and how often it was evaluated. One that was always stopped early has only an early {objective}, and comes last. A dash: the decision is inactive.")
                + (hasConfirmations
                    ? " A confirmed one counts only by its confirmations, which outrank single trials."
                    : ""),
            head,
            best.stream().map(this::row).toList()));
    best.stream()
        .findFirst()
        .flatMap(first -> study.first().additions().figure(first.architecture()))
        .ifPresent(figure -> parts.add(new Markup(figure)));
    return new Section("best", study.say("The best {nouns}"), parts);
  }

  private boolean hasConstraints() {
    return !study.terms().objectives().constraints().isEmpty();
  }

  private List<String> row(Ranking.Entry best) {
    List<String> row = new ArrayList<>(study.numbersAndChoices(best));
    row.add(Integer.toString(best.evaluations()));
    row.add(best.report().stopped() ? "yes" : "no");
    if (!study.terms().objective().measuresReward()) {
      row.add(study.text(best.report().reward()));
    }
    if (hasConstraints()) {
      double violation = study.terms().objectives().violation(best.report());
      row.add(violation == 0 ? "yes" : Double.isFinite(violation) ? "no" : PageNumbers.NONE);
    }
    if (hasConfirmations) {
      row.add(best.trial().confirms() ? "yes" : "no");
    }
    return row;
  }

  private Section effects() {
    List<List<String>> rows =
        ChoiceEffect.of(space, study.terms().objectives(), study.trials()).stream()
            .map(
                effect ->
                    List.of(
                        space.label(effect.decision()),
                        effect.values(),
                        study.text(effect.effect()),
                        study.text(effect.low()),
                        study.text(effect.high()),
                        Integer.toString(effect.cells())))
            .toList();
    Part part =
        rows.isEmpty()
            ? new Absent(study.say("Too few {nouns} have been evaluated to tell."))
            : new Table(
                "effects",
                study.say(
                    "Mean {objective} of the {nouns} with this choice, minus the mean of all in which the decision is active, with a 95 %% interval. The strongest evidence comes first. Neighbouring numbers are joined if they are rare. {A noun} that was stopped early counts as the worst complete one. An interval that contains 0 shows no effect, and about one interval in twenty misses 0 by chance. A choice can also look good because it often occurs with good ones, so disregard the decisions that have no share in the section above."),
                List.of("Decision", "Choice", "Effect", "Low", "High", study.say("{Nouns}")),
                rows);
    return new Section(
        "effects", study.say("Which choices go with {good} {objectives}?"), List.of(part));
  }

  private Section controller() {
    List<Part> parts = new ArrayList<>();
    parts.add(
        Gallery.of(
            "",
            (study.hasController()
                    ? "Entropy: how undecided the policy was. Random choices have %s nats. "
                        .formatted(PageNumbers.small(space.maxEntropy()))
                    : "")
                + study.say("Reward: the mean over the {nouns} of an epoch."),
            Stream.concat(EpochSections.entropy(study), EpochSections.reward(study)).toList(),
            "No run has a finished epoch."));
    for (ReportedStrategy group : study.strategies()) {
      List<Figure> figures =
          Stream.concat(
                  decisions(
                      group,
                      "decided-" + group.key(),
                      "Share of the most frequent choice",
                      "share",
                      EpochDecisions::shares),
                  decisions(
                      group,
                      "entropy-" + group.key(),
                      "Entropy of each decision",
                      "nats",
                      EpochDecisions::entropies))
              .toList();
      if (!figures.isEmpty()) {
        parts.add(
            new Gallery(
                "Decisions of " + group.plainLabel(),
                study.say(
                    "Estimated from the {nouns} of each epoch. A share of 1 and an entropy of 0 mean that the strategy always makes the same choice."),
                figures));
      }
    }
    return new Section("controller", "How the search decides", parts);
  }

  /** A figure with a line for each decision that has several choices. */
  private Stream<Figure> decisions(
      ReportedStrategy group,
      String name,
      String title,
      String unit,
      Function<EpochDecisions, List<Double>> values) {
    return EpochSections.figure(
        name,
        title,
        "%s over the epochs, a line for each decision: %s.".formatted(title, group.plainLabel()),
        Axis.linear(unit).covering(0, 1),
        IntStream.range(0, space.size())
            .filter(step -> space.choices(step) > 1)
            .mapToObj(
                step ->
                    Series.mean(
                        space.label(step),
                        ReportedStrategy.further(step),
                        group.seeds().stream()
                            .flatMap(run -> run.evidence().decisions().stream())
                            .map(
                                epoch -> Point.at(epoch.epoch(), values.apply(epoch).get(step))))));
  }
}
