package org.actornas.deploy.terminal;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.cluster.client.ClusterStatus;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.NumberText;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.ShownPhase;
import org.actornas.runs.Summary;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.ShownObjectives;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.text.Printable;
import org.actornas.search.text.Style;

/**
 * Shows the progress of a search on a cluster. A terminal gets a block that is redrawn in place. A
 * file or a pipe gets a line when the stage, the epoch, the phase, the trial counts or the message
 * changes.
 */
public final class WaitScreen {
  private static final String NO_ANSWER = "the cluster does not answer; waiting until it is back";

  /** The lines that a command prints after the result. */
  private static final int NEXT_LINES = 5;

  private final Terminal terminal;
  private final TerminalProbe probe;
  private String lastState = "";

  public WaitScreen(PrintStream out, TerminalProbe probe) {
    this.terminal = new Terminal(out);
    this.probe = probe;
  }

  /**
   * Shows the state of a search.
   *
   * @param failed the number of trials that have failed
   */
  public void progress(ClusterStatus status, int failed) {
    if (probe.live()) {
      List<String> block = new ArrayList<>(StatusView.ofSearch(status, style()));
      if (failed > 0) {
        block.addAll(StatusView.wrapped("failed trials: " + failed, style().width()));
      }
      terminal.show(block);
    } else {
      String end =
          (failed > 0 ? ", %d failed".formatted(failed) : "")
              + (status.message().isEmpty() ? "" : "; " + status.message());
      printIfNew(
          line(status) + tenthOfFinals(status) + end,
          line(status) + reached(status) + left(status) + end);
    }
  }

  /** Prints the page with which {@code nas run} ends. */
  public void summary(Summary summary) {
    print(ResultView.lines(summary, probe.resultStyle(), NEXT_LINES).toArray(String[]::new));
    print("");
  }

  public void noAnswer() {
    if (probe.live()) {
      terminal.show(StatusView.wrapped(NO_ANSWER, style().width()));
    } else {
      printIfNew(NO_ANSWER, NO_ANSWER);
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

  private void printIfNew(String state, String line) {
    if (!state.equals(lastState)) {
      print(line);
      lastState = state;
    }
  }

  private static String line(ClusterStatus status) {
    String line = "search %s: %s".formatted(status.run(), status.shownStage());
    ClusterStatus.Details now = status.search();
    if (now != null) {
      Progress progress = StatusView.progress(status, now);
      String phase = progress.phase().label(progress.standing().objectives());
      if (progress.phase() == ShownPhase.FINALS) {
        return line + ", " + phase;
      }
      line += ", epoch %d/%d, %s".formatted(now.epoch(), now.epochs(), phase);
      line +=
          BudgetUse.in(now.standing())
              .filter(any -> progress.standing().objectives().comparesAllTrials())
              .map(use -> " " + use.trials())
              .orElse("");
    }
    return line;
  }

  private static String left(ClusterStatus status) {
    return Optional.ofNullable(status.search())
        .map(now -> StatusView.progress(status, now).remaining())
        .map(time -> ", %s left".formatted(Numbers.duration(time)))
        .orElse("");
  }

  /** The finals are one long phase, which gets a line for each tenth. */
  private static int tenthOfFinals(ClusterStatus status) {
    return Optional.ofNullable(status.search())
        .map(now -> StatusView.progress(status, now))
        .filter(now -> now.phase() == ShownPhase.FINALS)
        .map(now -> (int) (10 * now.fraction()))
        .orElse(0);
  }

  /** Describes the budget and the best value, which may change too often for a line each. */
  private static String reached(ClusterStatus status) {
    if (status.search() == null) {
      return "";
    }
    Standing now = ShownObjectives.of(status.search().standing());
    String budget =
        BudgetUse.in(now)
            .map(BudgetUse::share)
            .filter(Double::isFinite)
            .map(share -> ", %d %% of the budget".formatted((int) (100 * share)))
            .orElse("");
    Progress progress = StatusView.progress(status, status.search());
    if (budget.isEmpty() && progress.phase() == ShownPhase.FINALS) {
      budget = " %d %%".formatted((int) (100 * progress.fraction()));
    }

    Optional<Double> loss = BriefProgress.loss(progress);
    if (loss.isPresent()) {
      return budget + ", loss " + NumberText.fourDigits(loss.get());
    }
    Objectives objectives = now.objectives();
    double best = Metric.best(objectives).of(now).doubleValue();
    boolean isNoisy =
        !objectives.comparesAllTrials() && !now.bestMeasuredOn().equals("whole-split");
    return Double.isFinite(best)
        ? "%s, best %s %s%s"
            .formatted(
                budget,
                Printable.of(objectives.main().name()),
                objectives.main().text(best),
                isNoisy ? " on a minibatch" : "")
        : budget;
  }
}
