package org.actornas.analysis.report;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.EpochPoint;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.report.Section.Gallery;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.Study.Group;
import org.actornas.analysis.report.figure.Axis;
import org.actornas.analysis.report.figure.Figure;
import org.actornas.analysis.report.figure.Look;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.Series.Point;
import org.actornas.analysis.report.figure.XyFigure;
import org.actornas.protocol.architecture.RecurrentCell;

/** Plots the per-epoch metrics from epochs.csv, with a line for each strategy. */
final class EpochSections {
  private EpochSections() {}

  static Section learning(Study study) {
    Stream<Figure> shared =
        figure(
            "learning-shared-weights",
            "Shared weights",
            "Training perplexity of the shared weights per epoch, a line for each strategy.",
            Axis.logarithmic("training perplexity"),
            lines(study.strategies(), EpochPoint::trainPerplexity));
    Stream<Figure> cells =
        figure(
            "learning-cells",
            "Cells that the controller draws",
            "Mean validation perplexity of the cells drawn in each epoch, a line for each strategy.",
            Axis.logarithmic("validation perplexity, mean of cells"),
            Stream.concat(
                lines(study.strategies(), EpochPoint::meanPerplexity), wordFrequencies(study)));
    Part gallery =
        Gallery.of(
            "",
            "Perplexity per word; lower is better. Shared weights: during training, with dropout, each minibatch with a newly drawn cell. Cells: the mean over the cells that the controller was rewarded for, each scored on one validation minibatch. Word frequencies: a model that ignores the context. A search whose cells stay above this line has learned nothing about sentences."
                + study.bandCaption(),
            Stream.concat(shared, cells).toList(),
            "No run has a finished epoch. Let a search run for at least one whole epoch.");
    return new Section("learning", "Learning curves", List.of(gallery));
  }

  /** Returns a horizontal reference line at the unigram perplexity. */
  private static Stream<Series> wordFrequencies(Study study) {
    double unigram = study.best().evidence().unigramPerplexity();
    int epochs = study.runs().mapToInt(run -> run.evidence().epochs().size()).max().orElse(0);
    return epochs == 0 || !Double.isFinite(unigram)
        ? Stream.of()
        : Stream.of(
            new Series(
                "word frequencies",
                Look.solid("#222222", Look.Marker.DIAMOND).dashes(),
                Series.Form.LINE,
                true,
                Stream.of(1, epochs).distinct().map(epoch -> Point.at(epoch, unigram)).toList()));
  }

  static Section health(Study study) {
    List<ReportedStrategy> trained = study.controllers().stream().map(Group::strategy).toList();
    Stream<Figure> entropy = entropy(study.strategies(), "cell");
    Stream<Series> baselines =
        study.strategies().stream()
            .map(
                strategy ->
                    strategy
                        .line(
                            strategy.label() + ", baseline",
                            strategy.look().dashes(),
                            EpochPoint::baseline)
                        .unlisted());
    Stream<Figure> reward =
        figure(
            "health-reward",
            "Reward, and dashed its baseline",
            "Mean reward per epoch and the moving average that it is compared with.",
            Axis.linear("reward"),
            Stream.concat(lines(study.strategies(), EpochPoint::meanReward), baselines));
    Stream<Figure> policyLoss =
        figure(
            "health-policy-loss",
            "Policy loss",
            "Mean policy-gradient loss per epoch, a line for each trained strategy.",
            Axis.linear("L_PG"),
            lines(trained, epoch -> epoch.losses().policy()));
    List<Figure> reconstructionLoss =
        figure(
                "health-reconstruction-loss",
                "Reconstruction loss",
                "Mean reconstruction loss per epoch, a line for each strategy that has one.",
                Axis.linear("L_Sup, nats per decision"),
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
    return "Entropy: of the policy when it drew the epoch's cells. "
        + uniformEntropies(study)
        + "A controller that always draws the same cell has 0. Reward: the policy's reward, including its entropy term. The dashed baseline is the moving average at the end of the epoch. Policy loss L_PG and reconstruction loss L_Sup: means over the updates of the epoch; L_Sup is not weighted.";
  }

  /** Describes the entropy of a uniform policy for each cell size in the study. */
  private static String uniformEntropies(Study study) {
    return study
        .runs()
        .map(RunFindings::evidence)
        .filter(run -> !run.candidates().isEmpty())
        .map(run -> run.cell(run.candidates().get(0).architecture()).nodes())
        .distinct()
        .sorted()
        .map(
            nodes ->
                String.format(
                    Locale.ROOT,
                    "A uniform controller of %d nodes has %.1f nats. ",
                    nodes,
                    RecurrentCell.space(nodes).maxEntropy()))
        .collect(joining());
  }

  /**
   * The entropy of the policy over the epochs.
   *
   * @param sampled the noun for what the policy samples, such as "cell"
   */
  static Stream<Figure> entropy(List<ReportedStrategy> strategies, String sampled) {
    return figure(
        "health-entropy",
        "Entropy",
        "Mean entropy of the policy in each epoch, a line for each strategy.",
        Axis.linear("nats per " + sampled),
        lines(strategies, EpochPoint::meanEntropy));
  }

  static Stream<Series> lines(
      List<ReportedStrategy> strategies, ToDoubleFunction<EpochPoint> value) {
    return strategies.stream()
        .map(strategy -> strategy.line(strategy.label(), strategy.look(), value));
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
