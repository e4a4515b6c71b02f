package org.actornas.deploy.terminal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.NumberText;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.runs.ShownPhase;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.TrainingPoint;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.text.Printable;
import org.actornas.search.text.Style;

/** Says in a few words how far a run is, and remembers its training loss for a curve. */
final class BriefProgress {
  private static final int BAR = 30;
  private static final int CURVE = 20;
  private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(10);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

  private final List<Double> losses = new ArrayList<>();
  private Duration due = SHORTEST_PAUSE;
  private double share;

  /**
   * Returns a line for a pipe if one is due. The pauses grow with the run, so a long one has few
   * lines.
   */
  Optional<String> line(Progress now) {
    if (now.elapsed().compareTo(due) < 0) {
      return Optional.empty();
    }
    long pause =
        Math.max(
            SHORTEST_PAUSE.toSeconds(),
            Math.min(LONGEST_PAUSE.toSeconds(), now.elapsed().toSeconds() / 4));
    due = now.elapsed().plusSeconds(pause);
    return Optional.of(
        "%7s  %-9s %s%s"
            .formatted(
                Numbers.duration(now.elapsed()),
                step(now),
                numbers(now),
                left(now).map(", "::concat).orElse("")));
  }

  /** Returns two lines that a terminal redraws. */
  List<String> block(Progress now, Style style) {
    loss(now)
        .filter(loss -> losses.isEmpty() || !loss.equals(losses.get(losses.size() - 1)))
        .ifPresent(losses::add);
    Duration remaining = now.remaining();
    double ofTime =
        remaining == null
            ? 0
            : (double) now.elapsed().toMillis()
                / Math.max(1, now.elapsed().plus(remaining).toMillis());
    share =
        Math.max(
            share,
            BudgetUse.in(now.standing())
                .map(BudgetUse::share)
                .filter(Double::isFinite)
                .orElse(ofTime));
    int bar = Math.min(BAR, style.width() / 3);
    int points = Math.min(CURVE, losses.size());
    List<Double> curve =
        IntStream.range(0, points < 2 ? 0 : points)
            .mapToObj(i -> losses.get(i * (losses.size() - 1) / (points - 1)))
            .toList();
    return List.of(
        new FittedLine(style)
            .add("%-10s".formatted(step(now)), style::bold)
            .add(" ".repeat(bar), blank -> style.bar(share, bar))
            .add("  " + Numbers.duration(now.elapsed()), UnaryOperator.identity())
            .add(left(now).map(", "::concat).orElse(""), style::bold)
            .toString(),
        new FittedLine(style)
            .add(
                WordWrap.cut(" ".repeat(10) + numbers(now), style.width()),
                UnaryOperator.identity())
            .add("  " + Sparkline.of(curve, style), style::good)
            .toString());
  }

  private static boolean isTraining(Progress now) {
    return now.phase() == ShownPhase.FINALS || now.phase() == ShownPhase.RETRAINING;
  }

  private static boolean isDone(Progress now) {
    return now.standing().phase().equals(Phase.DONE.label());
  }

  private static String step(Progress now) {
    return isDone(now) ? "done" : isTraining(now) ? "training" : "search";
  }

  private static Optional<String> left(Progress now) {
    return Optional.ofNullable(now.remaining())
        .filter(time -> time.toSeconds() > 0)
        .map(time -> Numbers.duration(time) + " left");
  }

  /** The latest training loss of a model; empty unless one trains. */
  static Optional<Double> loss(Progress now) {
    return TrainingPoint.in(now.standing())
        .filter(any -> isTraining(now))
        .map(TrainingPoint::loss)
        .filter(Double::isFinite);
  }

  private static String numbers(Progress now) {
    Standing standing = now.standing();
    if (isDone(now)) {
      return "writing the result";
    }
    if (isTraining(now)) {
      return TrainingPoint.in(standing)
              .map(point -> String.format(Locale.ROOT, "step %,d", point.minibatches()))
              .orElse(
                  now.phase() == ShownPhase.FINALS
                      ? "the first steps"
                      : "final candidates " + ProgressView.part(standing.done(), standing.total()))
          + loss(now).map(loss -> ", loss " + NumberText.fourDigits(loss)).orElse("");
    }
    Objectives objectives = standing.objectives();
    String epoch = "epoch " + ProgressView.part(standing.epoch(), standing.epochs());
    if (objectives.comparesAllTrials()) {
      return BudgetUse.in(standing)
              .map(use -> use.trials() + (use.trials() == 1 ? " trial" : " trials"))
              .orElse(epoch)
          + value("best", Metric.best(objectives), standing);
    }
    return now.phase() == ShownPhase.FINAL
        ? "final candidates " + ProgressView.part(standing.done(), standing.total())
        : epoch
            + (Double.isFinite(standing.trainLoss())
                ? ", loss " + NumberText.fourDigits(standing.trainLoss())
                : value("mean", Metric.mean(objectives), standing));
  }

  private static String value(String name, Metric metric, Standing standing) {
    Objective main = standing.objectives().main();
    double value = metric.of(standing).doubleValue();
    return Double.isFinite(value)
        ? ", %s %s %s".formatted(name, Printable.of(main.name()), main.text(value))
        : "";
  }
}
