package org.actornas.deploy.terminal;

import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.actornas.runs.Summary;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.text.Style;
import org.jspecify.annotations.Nullable;

/** Shows a run by default: its progress in a few words, and a result that fits one screen. */
public final class BriefScreen implements Screen {
  private static final int UPDATE_MILLIS = 200;
  private static final int UPDATES_PER_MEASUREMENT = 25;

  /** How the progress is shown. */
  public enum Display {
    /** Redrawn in place, on a terminal. */
    LIVE,
    /** A line now and then, on standard error. */
    LINES,
    NONE
  }

  private final Terminal terminal;
  private final PrintStream err;
  private final Display display;
  private final Supplier<Style> measure;
  private final AtomicReference<@Nullable Progress> latest = new AtomicReference<>();
  private final SerialWriter writer = new SerialWriter();

  // the fields below are used only by the writer's thread
  private final BriefProgress progress = new BriefProgress();
  private Style style;
  private int updates;

  /**
   * @param measure is called every few seconds, because the user may resize the window
   */
  public BriefScreen(PrintStream out, PrintStream err, Display display, Supplier<Style> measure) {
    this.terminal = new Terminal(out);
    this.err = err;
    this.display = display;
    this.measure = measure;
    this.style = measure.get();
    if (display == Display.LIVE) {
      writer.repeat(this::redraw, UPDATE_MILLIS);
    }
  }

  private void redraw() {
    if (++updates % UPDATES_PER_MEASUREMENT == 0) {
      style = measure.get();
    }
    Progress now = latest.get();
    if (now != null) {
      terminal.show(progress.block(ShownProgress.of(now), style));
    }
  }

  @Override
  public void progress(Progress now) {
    latest.set(now);
    if (display == Display.LINES) {
      writer.run(() -> progress.line(ShownProgress.of(now)).ifPresent(err::println));
    }
  }

  @Override
  public void epochFinished(Progress end) {
    progress(end);
  }

  @Override
  public void log(String line) {
    writer.run(
        () -> {
          if (display == Display.LIVE) {
            terminal.print(WordWrap.lines(line, style.width(), 2));
          } else {
            err.println(line);
          }
        });
  }

  @Override
  public void summary(Summary summary) {
    writer.run(
        () -> {
          latest.set(null);
          terminal.show(List.of());
          terminal.print(
              ResultView.lines(summary, style, SummaryView.nextSteps(summary, style).size()));
        });
  }

  @Override
  public void nextSteps(Summary summary) {
    writer.run(() -> terminal.print(SummaryView.nextSteps(summary, style)));
  }

  @Override
  public void close() {
    latest.set(null);
    writer.run(() -> terminal.show(List.of()));
    writer.close();
  }
}
