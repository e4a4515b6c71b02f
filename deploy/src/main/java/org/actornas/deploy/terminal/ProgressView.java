package org.actornas.deploy.terminal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.NumberText;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.TrainingPoint;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.text.Printable;
import org.actornas.search.text.Style;
import org.jspecify.annotations.Nullable;

/** Shows progress as text. */
public final class ProgressView {
  private static final int NAME = 12;
  private static final int PHASE = 15;
  private static final int FIELD = 19;
  private static final int BEST_FIELD = 25;

  /** The width of a number with four significant digits, such as {@code -2.500e-06}. */
  private static final int FOUR_DIGITS = 10;

  private static final int MIN_BAR = 5;
  private static final int MAX_BAR = 30;

  /** The columns to omit on a narrow terminal, least important first. */
  private static final List<Metric> EXPENDABLE =
      List.of(
          Metric.BUFFER_SIZE,
          Metric.RECONSTRUCTION_LOSS,
          Metric.BASELINE,
          Metric.MEAN_REWARD,
          Metric.MEAN_ENTROPY);

  /** The metrics of the block's line about the controller. */
  private static final List<Metric> OF_CONTROLLER =
      List.of(Metric.MEAN_ENTROPY, Metric.RECONSTRUCTION_LOSS, Metric.BUFFER_SIZE);

  private ProgressView() {}

  /**
   * Returns a block of four lines. No line is wider than the terminal.
   *
   * @param last the previous epoch; null during the first epoch. Its averages appear dimmed until
   *     the current epoch has its own
   */
  public static List<String> block(Progress now, @Nullable Progress last, Style style) {
    Standing standing = now.standing();
    Objectives objectives = standing.objectives();
    FittedLine quality = named(Printable.of(objectives.main().name()), style);
    for (Metric metric : Metric.ofStatus(objectives)) {
      if (!OF_CONTROLLER.contains(metric)) {
        add(quality, metric, now, last, style);
      }
    }
    FittedLine controller = named("controller", style);
    add(controller, Metric.MEAN_ENTROPY, now, last, style);
    if (standing.bufferCapacity() > 0) {
      add(controller, Metric.RECONSTRUCTION_LOSS, now, last, style);
      add(
          controller,
          "buffer",
          part(Metric.BUFFER_SIZE.of(now.standing()).intValue(), standing.bufferCapacity()));
    }
    add(controller, Metric.POLICY_LOSS, now, last, style);
    FittedLine machine = named("machine", style);
    add(machine, "workers", part(now.busyWorkers(), now.workers()) + " busy");
    if (objectives.main().ofPaper()) {
      add(machine, "tokens/s", Numbers.rough(now.tokensPerSecond()));
    }
    add(machine, "elapsed", Numbers.duration(now.elapsed()));
    return List.of(
        headline(now, style),
        quality.toString(),
        TrainingPoint.in(standing)
            .map(point -> training(point, style))
            .orElse(controller)
            .toString(),
        machine.toString());
  }

  /** Replaces the line about the controller, which rests while a model trains. */
  private static FittedLine training(TrainingPoint point, Style style) {
    FittedLine line = named("training", style);
    trainingFields(point)
        .forEach(
            (name, value) ->
                line.field(
                    name, value, name.length() + value.length() + 3, UnaryOperator.identity()));
    return line;
  }

  /** The known numbers of a training, by their labels. */
  private static Map<String, String> trainingFields(TrainingPoint point) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("step", part(point.minibatches(), point.total()));
    if (Double.isFinite(point.loss())) {
      fields.put("loss", NumberText.fourDigits(point.loss()));
    }
    if (Double.isFinite(point.learningRate())) {
      fields.put("rate", String.format(Locale.ROOT, "%.3g", point.learningRate()));
    }
    if (Double.isFinite(point.tokensPerSecond())) {
      fields.put("tokens/s", Numbers.rough(point.tokensPerSecond()));
    } else if (Double.isFinite(point.minibatchesPerSecond())) {
      fields.put("steps/s", NumberText.fourDigits(point.minibatchesPerSecond()));
    }
    return fields;
  }

  private static String headline(Progress now, Style style) {
    Standing standing = now.standing();
    String percent = String.format(Locale.ROOT, " %3.0f %%", Math.floor(100 * now.fraction()));
    Optional<BudgetUse> use = BudgetUse.in(standing);
    // the line about the training has the steps of one model, and the standing has those of all
    String steps =
        TrainingPoint.in(standing).isPresent() && use.isEmpty()
            ? ""
            : "  "
                + use.map(some -> String.format(Locale.ROOT, "trials %,d", some.trials()))
                    .orElseGet(() -> part(standing.done(), standing.total()));
    String remaining = now.remaining() == null ? "" : "  eta " + Numbers.duration(now.remaining());
    FittedLine line =
        new FittedLine(style)
            .add(padded("epoch " + standing.epoch() + "/" + standing.epochs(), NAME), style::bold)
            .add(padded(now.phase().label(standing.objectives()), PHASE), UnaryOperator.identity());
    if (use.filter(some -> Double.isNaN(some.share())).isPresent()) { // only a target ends it
      return line.add(steps, UnaryOperator.identity()).toString();
    }
    int room = line.room() - percent.length() - steps.length() - remaining.length();
    if (room >= MIN_BAR) {
      int columns = Math.min(MAX_BAR, room);
      line.add(" ".repeat(columns), blank -> style.bar(now.fraction(), columns));
    }
    return line.add(percent, UnaryOperator.identity())
        .add(steps, UnaryOperator.identity())
        .add(remaining, style::bold)
        .toString();
  }

  private static FittedLine named(String name, Style style) {
    return new FittedLine(style).add(padded(name, NAME), style::dim);
  }

  private static void add(
      FittedLine line, Metric metric, Progress now, @Nullable Progress last, Style style) {
    if (last != null && Double.isNaN(metric.of(now.standing()).doubleValue())) {
      add(line, metric, last, style::dim);
    } else {
      add(line, metric, now, UnaryOperator.identity());
    }
  }

  private static void add(
      FittedLine line, Metric metric, Progress progress, UnaryOperator<String> colour) {
    Objectives objectives = progress.standing().objectives();
    if (metric == Metric.best(objectives) && !objectives.comparesAllTrials()) {
      boolean isOfSplit = progress.standing().bestMeasuredOn().equals("whole-split");
      String name =
          progress.standing().bestIsOfFinalist()
              ? "best trained"
              : isOfSplit ? "best on split" : "minibatch best";
      line.field(name, text(metric, progress), BEST_FIELD, colour);
    } else {
      // the line's label already names the objective
      String name =
          metric == Metric.mean(objectives)
              ? "mean"
              : metric == Metric.best(objectives) ? "best" : metric.heading(objectives);
      line.field(name, text(metric, progress), FIELD, colour);
    }
  }

  private static void add(FittedLine line, String name, String value) {
    line.field(name, value, FIELD, UnaryOperator.identity());
  }

  static String part(long done, long total) {
    return String.format(Locale.ROOT, "%,d/%,d", done, total);
  }

  private static String padded(String text, int width) {
    return text + " ".repeat(Math.max(1, width - text.length()));
  }

  private static String text(Metric metric, Progress progress) {
    Standing now = progress.standing();
    return metric == Metric.BUFFER_SIZE && now.bufferCapacity() == 0
        ? "-"
        : metric.text(now.objectives(), metric.of(now).doubleValue());
  }

  /** Returns the columns of the table that fit into the terminal. */
  static List<Metric> columns(Progress end, int width) {
    List<Metric> columns = new ArrayList<>(Metric.ofStatus(end.standing().objectives()));
    if (end.standing().objectives().span() == Objectives.Span.SEARCH
        && end.standing().bufferCapacity() == 0) {
      columns.removeAll(List.of(Metric.RECONSTRUCTION_LOSS, Metric.BUFFER_SIZE));
    }
    for (Metric expendable : EXPENDABLE) {
      if (heading(end, columns).length() > width) {
        columns.remove(expendable);
      }
    }
    return columns;
  }

  /** Returns the table's legend. */
  static String caption(Progress end) {
    Objectives objectives = end.standing().objectives();
    String name = objectives.main().name();
    return "%s of the %s of each epoch, %s"
        .formatted(
            SearchTerms.capitalized(Printable.of(name)),
            objectives.main().ofPaper() ? "cells" : "architectures",
            objectives.span() == Objectives.Span.STAGE
                ? (objectives.main().ofPaper()
                    ? "each on one validation minibatch"
                    : "with shared weights on one minibatch")
                : "as the program reports it");
  }

  /** The heading of {@link #row}. */
  static String heading(Progress end, List<Metric> columns) {
    Objectives objectives = end.standing().objectives();
    return row(objectives, "epoch", columns, metric -> metric.heading(objectives), "time");
  }

  /** The numbers of an epoch as a row of a table. */
  static String row(Progress end, List<Metric> columns) {
    return row(
        end.standing().objectives(),
        end.standing().epoch() + "/" + end.standing().epochs(),
        columns,
        metric -> text(metric, end),
        Numbers.duration(end.elapsed()));
  }

  private static String row(
      Objectives objectives,
      String epoch,
      List<Metric> columns,
      Function<Metric, String> cell,
      String time) {
    int least = objectives.main().decimals() < 0 ? FOUR_DIGITS : 0;
    StringBuilder row = new StringBuilder("%7s".formatted(epoch));
    for (Metric metric : columns) {
      int width = Math.max(metric.heading(objectives).length() + 1, least);
      row.append((" %" + width + "s").formatted(cell.apply(metric)));
    }
    return row.append(" %8s".formatted(time)).toString();
  }
}
