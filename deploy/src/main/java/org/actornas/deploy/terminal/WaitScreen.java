package org.actornas.deploy.terminal;

import java.io.PrintStream;
import java.util.List;
import org.actornas.cluster.client.ClusterStatus;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.search.Progress;
import org.actornas.search.text.Style;

/**
 * Shows the progress of a search on a cluster. A terminal gets a block that is redrawn in place. A
 * file or a pipe gets a line when the stage, the epoch, the phase, the trial count or the message
 * changes.
 */
public final class WaitScreen {
  private static final String NO_ANSWER = "the cluster does not answer; waiting until it is back";

  private final Terminal terminal;
  private final TerminalProbe probe;
  private String lastLine = "";

  public WaitScreen(PrintStream out, TerminalProbe probe) {
    this.terminal = new Terminal(out);
    this.probe = probe;
  }

  public void progress(ClusterStatus status) {
    if (probe.live()) {
      terminal.show(StatusView.ofSearch(status, style()));
    } else {
      printIfNew(line(status));
    }
  }

  public void noAnswer() {
    if (probe.live()) {
      terminal.show(StatusView.wrapped(NO_ANSWER, style().width()));
    } else {
      printIfNew(NO_ANSWER);
    }
  }

  /** Replaces the block with permanent lines. */
  public void print(String... lines) {
    terminal.show(List.of());
    terminal.print(List.of(lines));
  }

  private Style style() {
    Style style = probe.style();
    return style.withWidth(style.width() - 1); // some terminals wrap a full line
  }

  private void printIfNew(String line) {
    if (!line.equals(lastLine)) {
      print(line);
      lastLine = line;
    }
  }

  private static String line(ClusterStatus status) {
    String line = "search %s: %s".formatted(status.run(), status.stage());
    ClusterStatus.Details now = status.search();
    if (now != null) {
      Progress progress = StatusView.progress(status, now);
      String phase = progress.phase().label(progress.standing().objectives());
      line += ", epoch %d/%d, %s".formatted(now.epoch(), now.epochs(), phase);
      line += BudgetUse.in(now.standing()).map(use -> " " + use.trials()).orElse("");
    }
    return status.message().isEmpty() ? line : line + "; " + status.message();
  }
}
