package org.actornas.analysis.report;

import static java.util.Comparator.comparingDouble;
import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.EpochPoint;
import org.actornas.analysis.evidence.ReportAdditions.Passage;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.report.Section.Gallery;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.figure.Axis;
import org.actornas.analysis.report.figure.Figure;
import org.actornas.analysis.report.figure.Look;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.Series.Point;
import org.actornas.analysis.report.figure.XyFigure;

/** Plots the per-epoch metrics from epochs.csv, with a line for each strategy. */
final class EpochSections {
  private EpochSections() {}

  static Section learning(Study study) {
    RunEvidence run = study.first();
    String training = run.text(Passage.TRAINING, "loss");
    Stream<Figure> shared =
        figure(
            "learning-shared-weights",
            "Shared weights",
            "Training %s of the shared weights per epoch, a line for each strategy."
                .formatted(training),
            Axis.logarithmic("training " + training),
            lines(study.strategies(), EpochPoint::training));
    Stream<Figure> drawn =
        figure(
            study.say("learning-{nouns}"),
            study.say("{Nouns} drawn during the search"),
            study.say(
                "Mean validation {objective} of the {nouns} drawn in each epoch, a line for each strategy."),
            Axis.logarithmic(study.say("validation {objective}, mean of {nouns}")),
            Stream.concat(lines(study.strategies(), EpochPoint::meanValue), references(study)));
    String caption =
        study.say(
            "Shared weights: the loss during training, each minibatch with a newly drawn {noun}. {Nouns}: the mean {objective} of those drawn in the epoch, each scored on one validation minibatch; {better} is better.");
    Part gallery =
        Gallery.of(
            "",
            run.text(Passage.LEARNING, caption) + study.bandCaption(),
            Stream.concat(shared, drawn).toList(),
            "No run has a finished epoch. Let a search run for at least one whole epoch.");
    return new Section("learning", "Learning curves", List.of(gallery));
  }

  /** Returns a horizontal line at each value that needs no search. */
  private static Stream<Series> references(Study study) {
    int epochs = study.runs().mapToInt(run -> run.evidence().epochs().size()).max().orElse(0);
    return study.first().additions().references().entrySet().stream()
        .filter(reference -> epochs > 0)
        .map(
            reference ->
                Series.mean(
                    reference.getKey(),
                    Look.solid("#222222", Look.Marker.DIAMOND).dashes(),
                    Stream.of(1, epochs).map(epoch -> Point.at(epoch, reference.getValue()))));
  }

  /** Without a controller, only the rewards are left. */
  static Optional<Section> health(Study study) {
    if (study.hasController()) {
      return Optional.of(controllerHealth(study));
    }
    String caption =
        study.say("The mean reward of the {nouns} of each epoch.") + study.bandCaption();
    return reward(study)
        .filter(any -> !study.first().additions().learnsFromRanks())
        .findAny()
        .map(
            figure ->
                new Section(
                    "health", "Rewards", List.of(new Gallery("", caption, List.of(figure)))));
  }

  /** The mean reward over the epochs, without a baseline. */
  static Stream<Figure> reward(Study study) {
    return figure(
        "health-reward",
        "Reward",
        "Mean reward per epoch, a line for each strategy.",
        Axis.linear("mean reward"),
        lines(study.strategies(), EpochPoint::meanReward));
  }

  private static Section controllerHealth(Study study) {
    List<ReportedStrategy> trained = study.controllers();
    Stream<Figure> entropy = entropy(study);
    Stream<Series> baselines =
        trained.stream()
            .map(
                strategy ->
                    strategy
                        .line(
                            strategy.label() + ", baseline",
                            strategy.look().dashes(),
                            EpochPoint::baseline)
                        .named(strategy.plainLabel() + ", baseline")
                        .unlisted());
    Stream<Figure> reward =
        study.first().additions().learnsFromRanks()
            ? Stream.of()
            : figure(
                "health-reward",
                "Reward and reward baseline (dashed)",
                "Mean reward per epoch and the moving average that it is compared with.",
                Axis.linear("reward"),
                Stream.concat(lines(study.strategies(), EpochPoint::meanReward), baselines));
    Stream<Figure> policyLoss =
        figure(
            "health-policy-loss",
            "Policy loss",
            "Mean policy-gradient loss per epoch, a line for each trained strategy.",
            Axis.linear("policy-gradient loss"),
            lines(trained, epoch -> epoch.losses().policy()));
    List<Figure> reconstructionLoss =
        figure(
                "health-reconstruction-loss",
                "Reconstruction loss",
                "Mean reconstruction loss per epoch, a line for each strategy that has one.",
                Axis.linear("nats per decision"),
                lines(trained, epoch -> epoch.losses().reconstruction()))
            .toList();
    List<Figure> figures =
        Stream.of(entropy, reward, policyLoss, reconstructionLoss.stream())
            .flatMap(figure -> figure)
            .toList();
    Stream<Part> gallery =
        figures.isEmpty()
            ? Stream.of()
            : Stream.of(new Gallery("", healthCaption(study) + study.bandCaption(), figures));
    Stream<Part> absent =
        reconstructionLoss.isEmpty()
            ? Stream.of(
                new Section.Absent(
                    "No run has a reconstruction loss. Only the strategy `enas-memory` has one, from the epoch `memory-buffer.reconstruct-from-epoch` on."))
            : Stream.of();
    return new Section("health", "Controller health", Stream.concat(gallery, absent).toList());
  }

  private static String healthCaption(Study study) {
    return study.say(
        "Entropy: of the policy when it drew the epoch's {nouns}. %s A controller that always draws the same {noun} has 0.%s Policy loss L_PG and reconstruction loss L_Sup: means over the updates of the epoch; L_Sup is not weighted.",
        uniformEntropies(study),
        study.first().additions().learnsFromRanks()
            ? ""
            : " Reward: the policy's reward, including its entropy term. The dashed reward baseline is the moving average at the end of the epoch.");
  }

  /** Describes the entropy of a uniform policy for each search space in the study. */
  private static String uniformEntropies(Study study) {
    return study
        .runs()
        .map(RunFindings::evidence)
        .sorted(comparingDouble(run -> run.terms().space().maxEntropy()))
        .map(
            run ->
                study.say(
                    "%s has %.1f nats.",
                    run.text(Passage.UNIFORM, "A uniform controller"),
                    run.terms().space().maxEntropy()))
        .distinct()
        .collect(joining(" "));
  }

  /** The entropy of the policy over the epochs. */
  static Stream<Figure> entropy(Study study) {
    return figure(
        "health-entropy",
        "Entropy",
        "Mean entropy of the policy in each epoch, a line for each controller.",
        Axis.linear(study.say("nats per {noun}")),
        lines(study.controllersAndRandom(), EpochPoint::meanEntropy));
  }

  static Stream<Series> lines(
      List<ReportedStrategy> strategies, ToDoubleFunction<EpochPoint> value) {
    return strategies.stream()
        .map(
            strategy ->
                strategy
                    .line(strategy.label(), strategy.look(), value)
                    .named(strategy.plainLabel()));
  }

  /** Plots the non-empty lines. Returns no figure if all lines are empty. */
  static Stream<Figure> figure(
      String name, String title, String alternative, Axis y, Stream<Series> lines) {
    List<Series> drawn = lines.filter(line -> !line.points().isEmpty()).toList();
    return drawn.isEmpty()
        ? Stream.of()
        : Stream.of(new XyFigure(name, title, alternative, Axis.linear("epoch"), y, drawn));
  }
}
