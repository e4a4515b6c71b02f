package org.actornas.deploy.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.actornas.controller.search.Metric;
import org.actornas.deploy.run.Progress;
import org.actornas.deploy.text.Style;
import org.actornas.protocol.status.NumberText;
import org.actornas.protocol.status.Standing;
import org.jspecify.annotations.Nullable;

/** Shows progress as text. */
public final class ProgressView {
  private static final int NAME = 12;
  private static final int PHASE = 15;
  private static final int FIELD = 19;
  private static final int BEST_FIELD = 25;

  /** The width of a reward such as {@code -2.500e-06}. */
  private static final int REWARD = 10;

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

  private ProgressView() {}

  /**
   * Returns a block of four lines. No line is wider than the terminal.
   *
   * @param last the previous epoch; null during the first epoch. Its averages appear dimmed until
   *     the current epoch has its own
   */
  public static List<String> block(Progress now, @Nullable Progress last, Style style) {
    boolean byProgram = now.standing().isByProgram();
    FittedLine quality = named(byProgram ? "reward" : "perplexity", style);
    for (Metric metric :
        byProgram
            ? List.of(Metric.MEAN_REWARD, Metric.BEST_REWARD)
            : List.of(
                Metric.MEAN_PERPLEXITY,
                Metric.BEST_PERPLEXITY,
                Metric.MEAN_REWARD,
                Metric.BASELINE)) {
      add(quality, metric, now, last, style);
    }
    FittedLine controller = named("controller", style);
    add(controller, Metric.MEAN_ENTROPY, now, last, style);
    Standing standing = now.standing();
    if (standing.bufferCapacity() > 0) {
      add(controller, Metric.RECONSTRUCTION_LOSS, now, last, style);
      add(
          controller,
          "buffer",
          part(Metric.BUFFER_SIZE.of(now.standing()).intValue(), standing.bufferCapacity()));
    }
    FittedLine machine = named("machine", style);
    add(machine, "workers", part(now.busyWorkers(), now.workers()) + " busy");
    if (!now.standing().isByProgram()) {
      add(machine, "tokens/s", Numbers.rough(now.tokensPerSecond()));
    }
    add(machine, "elapsed", Numbers.duration(now.elapsed()));
    return List.of(
        headline(now, style), quality.toString(), controller.toString(), machine.toString());
  }

  private static String headline(Progress now, Style style) {
    Standing standing = now.standing();
    String percent = String.format(Locale.ROOT, " %3.0f %%", Math.floor(100 * now.fraction()));
    String steps = "  " + part(standing.done(), standing.total());
    String remaining = now.remaining() == null ? "" : "  eta " + Numbers.duration(now.remaining());
    FittedLine line =
        new FittedLine(style)
            .add(padded("epoch " + standing.epoch() + "/" + standing.epochs(), NAME), style::bold)
            .add(padded(now.phase().label(), PHASE), UnaryOperator.identity());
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
    if (metric == Metric.BEST_PERPLEXITY) {
      boolean isOfSplit = progress.standing().bestMeasuredOn().equals("whole-split");
      String name = isOfSplit ? "best on split" : "minibatch best";
      line.field(name, text(metric, progress), BEST_FIELD, colour);
    } else {
      String name =
          metric
              .heading()
              .replaceFirst(" (ppl|reward)$", ""); // the line's label already names the metric
      line.field(
          metric == Metric.MEAN_REWARD && progress.standing().isByProgram() ? "mean" : name,
          text(metric, progress),
          FIELD,
          colour);
    }
  }

  private static void add(FittedLine line, String name, String value) {
    line.field(name, value, FIELD, UnaryOperator.identity());
  }

  private static String part(int done, int total) {
    return String.format(Locale.ROOT, "%,d/%,d", done, total);
  }

  private static String padded(String text, int width) {
    return text + " ".repeat(Math.max(1, width - text.length()));
  }

  private static String text(Metric metric, Progress progress) {
    if (metric == Metric.BUFFER_SIZE) {
      Standing now = progress.standing();
      return now.bufferCapacity() == 0
          ? "-"
          : String.format(Locale.ROOT, "%,d", metric.of(now).intValue());
    }
    double value = metric.of(progress.standing()).doubleValue();
    return progress.standing().isByProgram() && Metric.REWARDS.contains(metric)
        ? NumberText.fourDigits(value)
        : NumberText.decimal(value, metric.decimals());
  }

  /** Returns the columns of the table that fit into the terminal. */
  static List<Metric> columns(Progress end, int width) {
    List<Metric> columns = new ArrayList<>(Metric.ofStatus(end.standing().isByProgram()));
    for (Metric expendable : EXPENDABLE) {
      if (heading(columns).length() > width) {
        columns.remove(expendable);
      }
    }
    return columns;
  }

  /** Returns the table's legend. */
  static String caption(Progress end) {
    return end.standing().isByProgram()
        ? "Reward of the architectures of each epoch, as the program reports it"
        : "Perplexity of the cells of each epoch, each on one validation minibatch";
  }

  /** The heading of {@link #row}. */
  static String heading(List<Metric> columns) {
    return row("epoch", columns, Metric::heading, "time");
  }

  /** The numbers of an epoch as a row of a table. */
  static String row(Progress end, List<Metric> columns) {
    return row(
        end.standing().epoch() + "/" + end.standing().epochs(),
        columns,
        metric -> text(metric, end),
        Numbers.duration(end.elapsed()));
  }

  private static String row(
      String epoch, List<Metric> columns, Function<Metric, String> cell, String time) {
    boolean byProgram = columns.contains(Metric.BEST_REWARD);
    StringBuilder row = new StringBuilder("%7s".formatted(epoch));
    for (Metric metric : columns) {
      int width = Math.max(metric.heading().length() + 1, byProgram ? REWARD : 0);
      row.append((" %" + width + "s").formatted(cell.apply(metric)));
    }
    return row.append(" %8s".formatted(time)).toString();
  }
}
