package org.actornas.deploy.command;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.cluster.client.ClusterStatus;
import org.actornas.deploy.terminal.QueueView;
import org.actornas.deploy.terminal.Sparkline;
import org.actornas.deploy.terminal.StatusView;
import org.actornas.deploy.terminal.Terminal;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.search.text.Style;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    description =
        "Show the state of a cluster every second until Ctrl-C. In a pipe, or with --json, it ends"
            + " when no node answers, or when the named search is over.")
final class TopCommand implements Callable<Integer> {
  private static final int MIN_INTERVAL = 1;

  private final PrintStream out;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Mixin private ClusterCommand.NamedSearch search = new ClusterCommand.NamedSearch();

  @Option(
      names = "--interval",
      paramLabel = "SECONDS",
      description = "Seconds between updates (1).")
  private int interval = MIN_INTERVAL;

  @Option(names = "--json", description = "Print a JSON object at each update.")
  private boolean json;

  TopCommand(PrintStream out) {
    this.out = out;
  }

  @Override
  public Integer call() throws Exception {
    if (interval < MIN_INTERVAL) {
      throw new CommandException(
          ExitCode.USAGE, "--interval %d: expected at least 1".formatted(interval));
    }
    String run = search.run();
    ClusterClient client = cluster.client();
    CountDownLatch end = new CountDownLatch(1);
    TerminalProbe probe = TerminalProbe.ofThisProcess();
    Terminal terminal = new Terminal(out);
    try (Interruption interruption = Interruption.listen(() -> {})) {
      interruption.onInterrupt(cause -> end.countDown());
      do {
        if (probe.live() && !json) {
          terminal.show(read(client, run, probe.style()));
        } else if (isLast(run, print(client, run))) {
          break;
        }
      } while (!end.await(interval, TimeUnit.SECONDS));
    }
    return ExitCode.OK.code();
  }

  /** Prints the state of the cluster for a script or a file. */
  private ClusterStatus print(ClusterClient client, String run)
      throws ClusterException, InterruptedException {
    String answer = client.statusJson(run);
    ClusterStatus status = client.parseStatus(answer);
    if (json) {
      out.println(answer);
    } else {
      StatusView.lines(status).forEach(out::println);
      out.println();
    }
    return status;
  }

  /** Whether the user named a search and that search has ended. */
  private static boolean isLast(String run, ClusterStatus status) {
    return !run.isEmpty() && QueueView.isOver(status.stage());
  }

  /** Draws the means of the last epochs as a curve, if there are at least two epochs. */
  private static List<String> curve(ClusterClient client, String run, Style style)
      throws InterruptedException {
    try {
      ClusterClient.Means read = client.means(run);
      List<Double> means =
          read.curve().stream().map(mean -> mean == null ? Double.NaN : mean).toList();
      String title = "mean %s of each epoch".formatted(read.objective().name());
      int most = style.width() - title.length() - 1;
      return means.size() < 2 || most < 2
          ? List.of()
          : List.of(
              "",
              title
                  + " "
                  + Sparkline.of(
                      means.subList(Math.max(0, means.size() - most), means.size()), style));
    } catch (ClusterException e) {
      return List.of(); // the node is not a core node, or there is no such run
    }
  }

  /**
   * Returns the lines for a terminal. If no node answers, returns an error message; the next
   * refresh tries again.
   */
  private static List<String> read(ClusterClient client, String run, Style terminal)
      throws InterruptedException {
    Style style = terminal.withWidth(terminal.width() - 1); // some terminals wrap a full line
    try {
      ClusterStatus status = client.status(run);
      List<String> lines = new ArrayList<>(StatusView.lines(status, style));
      lines.addAll(curve(client, status.run(), style));
      return lines;
    } catch (ClusterException e) {
      return StatusView.wrapped(String.valueOf(e.getMessage()), style.width());
    }
  }
}
