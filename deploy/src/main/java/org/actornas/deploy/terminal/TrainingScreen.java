package org.actornas.deploy.terminal;

import static org.actornas.protocol.trial.Objective.PERPLEXITY;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.actornas.protocol.trial.NumberText;
import org.actornas.recurrent.training.TrainingListener;
import org.actornas.search.text.Style;
import org.jspecify.annotations.Nullable;

/**
 * Displays a training run: a row for each epoch and, on a terminal, the current epoch's progress.
 * The time estimate ignores early stopping.
 */
public final class TrainingScreen implements TrainingListener {
  private static final long REDRAW_NANOS = 200_000_000;
  private static final int BAR = 30;
  private static final int FULL_WIDTH = 75;

  private final PrintStream out;
  private final Terminal terminal;
  private final Style style;
  private final boolean live;
  private final int epochs;
  private final LongSupplier nanoTime;
  private @Nullable Countdown countdown;
  private double mostSeconds = Double.POSITIVE_INFINITY;
  private long drawn;
  private boolean hasHeading;

  /**
   * @param live whether the progress can be rewritten in place
   * @param epochs the largest number of epochs
   * @param nanoTime a monotonic clock
   */
  public TrainingScreen(
      PrintStream out, Style style, boolean live, int epochs, LongSupplier nanoTime) {
    this.out = out;
    this.terminal = new Terminal(out);
    this.style = style;
    this.live = live;
    this.epochs = epochs;
    this.nanoTime = nanoTime;
  }

  /** Keeps the estimate within a budget of time. */
  public void endWithin(Duration budget) {
    mostSeconds = budget.toMillis() / 1e3;
  }

  /** Prints a log line above the progress display. Call this only if the output is a terminal. */
  public void log(String line) {
    terminal.print(WordWrap.lines(line, style.width(), LiveScreen.LOG_INDENT));
  }

  @Override
  public void step(int epoch, double share) {
    double done = epoch - 1 + share;
    if (countdown == null) {
      countdown = new Countdown(done, epochs, nanoTime);
    }
    long now = nanoTime.getAsLong();
    if (live && now - drawn >= REDRAW_NANOS) {
      drawn = now;
      terminal.show(
          List.of(
              new FittedLine(style)
                  .add("epoch %d/%d  ".formatted(epoch, epochs), style::bold)
                  .add(" ".repeat(BAR), blank -> style.bar(share, BAR))
                  .add(
                      String.format(Locale.ROOT, " %3.0f %%", Math.floor(100 * share)),
                      UnaryOperator.identity())
                  .add("  eta " + countdown.left(done, mostSeconds), style::bold)
                  .toString()));
    }
  }

  @Override
  public void epoch(Epoch epoch) {
    if (countdown != null) {
      countdown.hasUsed(epoch.secondsSpent());
    }
    String row = row(epoch, countdown == null ? "-" : countdown.left(epoch.epoch(), mostSeconds));
    terminal.print(hasHeading ? List.of(row) : List.of(heading(), row));
    hasHeading = true;
  }

  /** Removes the progress of the current epoch from the terminal. */
  public void end() {
    terminal.show(List.of());
    out.flush();
  }

  private String heading() {
    return row(
        "epoch", List.of("train ppl", "valid ppl", "best ppl"), "rate", "tokens/s", "time", "eta");
  }

  /** Returns the row of an epoch. It ends with {@code avg} if validation used averaged weights. */
  private String row(Epoch epoch, String eta) {
    return row(
            Integer.toString(epoch.epoch()),
            List.of(
                PERPLEXITY.text(epoch.perplexity().train()),
                PERPLEXITY.text(epoch.perplexity().valid()),
                PERPLEXITY.text(epoch.perplexity().best())),
            NumberText.decimal(epoch.learningRate(), 3),
            String.format(Locale.ROOT, "%,.0f", epoch.tokensPerSecond()),
            Numbers.duration(Duration.ofMillis(Math.round(1000 * epoch.secondsSpent()))),
            eta)
        + (epoch.averaging() ? "  avg" : "");
  }

  /** Formats a row. On a narrow terminal, the row leaves out the learning rate and the speed. */
  private String row(
      String epoch, List<String> perplexities, String rate, String speed, String time, String eta) {
    StringBuilder row = new StringBuilder("%5s".formatted(epoch));
    perplexities.forEach(cell -> row.append("  %9s".formatted(cell)));
    if (style.width() >= FULL_WIDTH) {
      row.append("  %7s  %8s".formatted(rate, speed));
    }
    return row.append("  %7s  %7s".formatted(time, eta)).toString();
  }
}
