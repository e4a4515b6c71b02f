package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.cluster.client.ClusterStatus;
import org.actornas.cluster.client.ClusterStatus.SearchRow;
import org.actornas.deploy.terminal.QueueView;
import org.actornas.deploy.terminal.WaitScreen;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.RunFacts;
import org.actornas.runs.Summary;
import org.actornas.runs.UnreadableRunException;
import org.actornas.search.config.Runs;

/** Follows the searches of {@code --wait} until all have ended. */
final class AwaitedSearches {
  static final String HELP =
      "Show the progress and the result. Exit with 0 if the search finishes, 5 if it fails, 12 if a user stops it, and 13 if it misses its constraints.";

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final ClusterClient client;
  private final ClusterOptions cluster;
  private final WaitScreen screen;
  private final AwaitedQuotes quotes;
  private final List<String> open;
  private final Map<String, AwaitedFailures> failures = new HashMap<>();
  private final Set<ExitCode> ends = EnumSet.noneOf(ExitCode.class);

  AwaitedSearches(
      ClusterClient client, ClusterOptions cluster, WaitScreen screen, List<String> runs) {
    this.client = client;
    this.cluster = cluster;
    this.screen = screen;
    this.quotes = new AwaitedQuotes(client, screen);
    this.open = new ArrayList<>(runs);
  }

  /** Leaves out the failures so far. Call it before the searches are resumed. */
  void skipEarlierFailures() throws InterruptedException {
    for (String run : open) {
      failuresOf(run).skipTrials();
    }
  }

  private AwaitedFailures failuresOf(String run) {
    return failures.computeIfAbsent(
        run, name -> new AwaitedFailures(client, cluster, screen, name));
  }

  /** Returns the exit code of the worst end, or of the signal that ended the waiting. */
  int follow() throws Exception {
    return Interruption.abortable(this::awaitEnds, () -> open.forEach(this::leave));
  }

  private ExitCode awaitEnds() throws InterruptedException {
    while (!open.isEmpty()) {
      try {
        update(client.status(open.get(0)));
      } catch (ClusterException e) {
        screen.noAnswer(); // the searches outlive a restart of the node and a change of the leader
      }
      if (!open.isEmpty()) {
        Thread.sleep(INTERVAL.toMillis());
      }
    }
    return Stream.of(
            ExitCode.SEARCH_FAILED,
            ExitCode.CONSTRAINTS_MISSED,
            ExitCode.CLUSTER_REJECTED,
            ExitCode.SEARCH_STOPPED)
        .filter(ends::contains)
        .findFirst()
        .orElse(ExitCode.OK);
  }

  /** Checks all searches each time, because a status lists only the latest ended ones. */
  private void update(ClusterStatus status) throws InterruptedException {
    for (String run : List.copyOf(open)) {
      Optional<SearchRow> row =
          status.searches().stream().filter(search -> search.run().equals(run)).findFirst();
      if (row.isEmpty() || QueueView.isOver(row.get().stage())) {
        open.remove(run);
        ends.add(row.isPresent() ? report(row.get()) : reportMissing(run));
      }
    }
    if (open.contains(status.run())) {
      failuresOf(status.run()).update(status);
      quotes.update(status);
      screen.progress(status, failuresOf(status.run()).failedTrials());
    }
  }

  private ExitCode report(SearchRow search) throws InterruptedException {
    String run = search.run();
    failuresOf(run).updateTrials();
    screen.print("search %s: %s".formatted(run, search.stage()));
    if (search.stage().equals(SearchStage.FINISHED.label())) {
      Optional<String> missed = summarize(search).flatMap(Summary::missedConstraints);
      if (missed.isPresent()) {
        screen.print(
            "search %s: %s".formatted(run, missed.get()),
            "To download it: " + cluster.suggest("fetch", run),
            "To go on, add a larger budget to: " + cluster.suggest("resume", run));
        return ExitCode.CONSTRAINTS_MISSED;
      }
      screen.print("To download the result: " + cluster.suggest("fetch", run));
      return ExitCode.OK;
    }
    if (search.stage().equals(SearchStage.STOPPED.label())) {
      var _ = summarize(search);
      screen.print(
          "To download any result so far: " + cluster.suggest("fetch", run),
          "To continue the search: " + cluster.suggest("resume", run));
      return ExitCode.SEARCH_STOPPED;
    }
    screen.print(
        search.message(),
        "After you have removed the cause: " + cluster.suggest("resume", run),
        "A resume keeps the settings. For another command or other objectives, submit a new search.");
    return ExitCode.SEARCH_FAILED;
  }

  /** Prints and returns the summary. The search's message would only repeat its verdict. */
  private Optional<Summary> summarize(SearchRow search) throws InterruptedException {
    String run = search.run();
    ClusterRuns remote = new ClusterRuns(cluster);
    try (remote) {
      Path copy = remote.download(run);
      if (!RunFacts.exist(copy)) {
        screen.print(search.message());
        return Optional.empty(); // the search was stopped before it began
      }
      Summary summary =
          OutputOptions.forCaller(Summary.of(RunFacts.read(copy), Runs.at(copy).read(), copy));

      screen.summary(
          summary.with(
              summary.diagnostics().stream()
                  .map(
                      one ->
                          new Diagnostic(
                              one.severity(),
                              one.code(),
                              AwaitedFailures.withoutNodeFolders(one.text())))
                  .toList()));
      screen.print("To see all details: " + cluster.suggestRemote("show", run));
      if (summary.run().complete()) {
        screen.print("To write a report: " + cluster.suggestRemote("report", run));
      }
      if (summary.result().ranksAllTrials() && summary.result().front().size() > 1) {
        screen.print("To download the Pareto front: " + cluster.suggest("fetch", run, "--front"));
      }
      return Optional.of(summary);
    } catch (CommandException | ClusterException | UnreadableRunException | IOException e) {
      screen.print(
          search.message(), "There is no summary: " + remote.named(String.valueOf(e.getMessage())));
      return Optional.empty();
    }
  }

  private ExitCode reportMissing(String run) {
    screen.print(
        "search %s: the cluster no longer lists it. Its folder is gone, or many searches have ended since"
            .formatted(run),
        "To download any result: " + cluster.suggest("fetch", run));
    return ExitCode.CLUSTER_REJECTED;
  }

  private void leave(String run) {
    screen.print(
        "search %s continues on the cluster".formatted(run),
        "To follow it: " + cluster.suggest("top", run),
        "To stop it: " + cluster.suggest("stop", run));
  }
}
