package org.actornas.deploy.terminal;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import org.actornas.analysis.evidence.TradeOffs;
import org.actornas.runs.Summary;
import org.actornas.runs.results.Metric;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.text.Style;
import org.jspecify.annotations.Nullable;

/**
 * Shows a table with one row per epoch on a terminal, above a status block that is redrawn in
 * place.
 */
public final class LiveScreen implements Screen {
  private static final int REDRAW_MILLIS = 200;

  /** The width of a log line's timestamp. Continuation lines are indented by this width. */
  static final int LOG_INDENT = 9;

  private static final int REDRAWS_PER_MEASUREMENT = 25;

  private final Terminal terminal;
  private final IntSupplier width;
  private final AtomicReference<@Nullable Progress> latest = new AtomicReference<>();
  private final SerialWriter writer = new SerialWriter();
  // the fields below are used only by the writer's thread
  private Style style;
  private int redraws;
  private @Nullable Progress lastEpoch;
  private List<Metric> columns = List.of();

  /** Whether the next row needs a heading because it is the first row or follows log lines. */
  private boolean needsHeading = true;

  /**
   * Starts to draw.
   *
   * @param width a function that measures the columns of the terminal. Called every few seconds,
   *     because the user may resize the window
   */
  public LiveScreen(Terminal terminal, Style style, IntSupplier width) {
    this.terminal = terminal;
    this.style = style;
    this.width = width;
    writer.repeat(this::redraw, REDRAW_MILLIS);
  }

  private void redraw() {
    if (redraws++ % REDRAWS_PER_MEASUREMENT == 0) {
      style = style.withWidth(width.getAsInt());
    }
    Progress now = latest.get();
    if (now != null) {
      terminal.show(ProgressView.block(now, lastEpoch, style));
    }
  }

  @Override
  public void progress(Progress now) {
    latest.set(ShownProgress.of(now));
  }

  @Override
  public void epochFinished(Progress ended) {
    Progress end = ShownProgress.of(ended);
    latest.set(end);
    writer.run(
        () -> {
          if (lastEpoch == null
              || !lastEpoch.standing().objectives().equals(end.standing().objectives())) {
            needsHeading = true;
            columns = ProgressView.columns(end, style.width());
            String caption = ProgressView.caption(end);
            if (!end.standing().objectives().constraints().isEmpty()) {
              caption = (TradeOffs.BEST_AND_MEAN + " " + caption).strip();
            }
            terminal.print(
                WordWrap.lines(caption, style.width(), 0).stream().map(style::dim).toList());
          }
          if (needsHeading) {
            terminal.print(List.of(style.dim(ProgressView.heading(end, columns))));
            needsHeading = false;
          }
          lastEpoch = end;
          terminal.print(List.of(ProgressView.row(end, columns)));
        });
  }

  @Override
  public void log(String line) {
    writer.run(
        () -> {
          terminal.print(WordWrap.lines(line, style.width(), LOG_INDENT));
          needsHeading = true;
        });
  }

  @Override
  public void summary(Summary summary) {
    writer.run(
        () -> {
          latest.set(null);
          terminal.show(List.of());
          terminal.print(SummaryView.lines(summary, style));
        });
  }

  @Override
  public void nextSteps(Summary summary) {
    writer.run(() -> terminal.print(SummaryView.nextSteps(summary, style)));
  }

  @Override
  public void close() {
    writer.run(() -> terminal.show(List.of()));
    writer.close();
  }
}
