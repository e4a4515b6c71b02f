package org.actornas.deploy.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.runs.LockFile;
import org.actornas.runs.RunState;
import org.actornas.runs.SearchBook;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.Runs;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.text.FailureText;
import org.actornas.search.text.Printable;
import org.actornas.web.RunSummary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    description =
        "Delete the folders of runs, here or on a cluster. A run that a process is using is not deleted.")
final class RemoveCommand implements Callable<Integer> {
  private static final Duration STOPPING = Duration.ofMinutes(2);
  private static final Duration POLL = Duration.ofMillis(250);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "RUN", arity = "1..*", description = "Name or folder of a run.")
  private List<GivenRun> given = new ArrayList<>();

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask.")
  private boolean yes;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws Exception {
    // the side of each run is settled first, because a deletion changes what a name means
    Set<Path> runs = new LinkedHashSet<>();
    Set<String> searches = new LinkedHashSet<>();
    for (GivenRun run : given) {
      if (cluster.holds(run)) {
        requireEnded(run);
        searches.add(run.text());
      } else {
        Path folder = run.folder();
        if (isStopping(folder)) {
          awaitStop(
              run, ExitCode.CONFIGURATION, () -> isStopping(folder) || LockFile.isLocked(folder));
        }
        requireIdle(folder);
        runs.add(folder);
      }
    }
    PrintWriter console = spec.commandLine().getOut();
    BufferedReader answers =
        new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
    for (Path run : runs) {
      if (yes || isConfirmed(run.toString(), console, answers)) {
        requireIdle(run); // another process may have opened the run in the meantime
        delete(run);
        console.println("deleted " + run);
        console.flush();
      }
    }
    for (String search : searches) {
      String shown = "%s on the cluster at %s".formatted(search, cluster.address());
      if (yes || isConfirmed(shown, console, answers)) {
        cluster.client().command("remove", search);
        console.println("deleted " + shown);
        console.flush();
      }
    }
    return ExitCode.OK.code();
  }

  private void requireEnded(GivenRun run) throws Exception {
    if (!run.isSearchName()) {
      throw new CommandException(
          ExitCode.USAGE,
          "'%s' is not the name of a search. To delete a folder on this machine, leave out --core and --token-file"
              .formatted(run.text()));
    }
    RunSummary search = ClusterRuns.find(cluster, run);
    if (!cluster.isOnCommandLine() && !search.submitter().startsWith(ClusterClient.USER + " at ")) {
      throw new CommandException(
          ExitCode.USAGE,
          "%s is not on this machine, and the cluster's run of that name is from %s. To delete it, add --core %s"
              .formatted(
                  run.text(),
                  search.submitter().isEmpty()
                      ? "an unknown user"
                      : Printable.of(search.submitter()),
                  cluster.address()));
    }
    if (!isOpen(search)) {
      return;
    }
    try (ClusterRuns remote = new ClusterRuns(cluster)) {
      if (SearchBook.search(remote.download(run.text()))
          .filter(saved -> !saved.stop().isEmpty())
          .isEmpty()) {
        throw new CommandException(
            ExitCode.CLUSTER_REJECTED,
            "search %s is %s, so it was not deleted. Stop it first: %s"
                .formatted(run.text(), search.state(), cluster.suggest("stop", run.text())));
      }
    }
    awaitStop(run, ExitCode.CLUSTER_REJECTED, () -> isOpen(ClusterRuns.find(cluster, run)));
  }

  private static boolean isOpen(RunSummary search) {
    return Stream.of(RunState.QUEUED, RunState.RUNNING, RunState.PAUSED)
        .anyMatch(open -> open.label().equals(search.state()));
  }

  private static boolean isStopping(Path run) throws IOException {
    return SearchBook.search(run)
        .filter(saved -> saved.stage().isOpen() && !saved.stop().isEmpty())
        .isPresent();
  }

  /** Waits for the end of a search, because {@code nas stop} returns before it. */
  private void awaitStop(GivenRun run, ExitCode late, Callable<Boolean> isSaving) throws Exception {
    spec.commandLine().getErr().printf("still waiting: %s is stopping%n", run.text());
    long start = System.nanoTime();
    while (isSaving.call()) {
      if (System.nanoTime() - start > STOPPING.toNanos()) {
        throw new CommandException(
            late,
            "%s is still stopping, so it was not deleted. Try again when nas ls shows it as stopped"
                .formatted(run.text()));
      }
      Thread.sleep(POLL.toMillis());
    }
  }

  private static void requireIdle(Path run)
      throws CommandException, SearchFailedException, IOException {
    RunDirectory.config(run);
    RunState state = Runs.at(run).state();
    if (state == RunState.QUEUED) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "%s waits in the queue of a cluster, so it was not deleted. Stop the search first"
              .formatted(run));
    }
    if (LockFile.isLocked(run) || state == RunState.RUNNING || state == RunState.PAUSED) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "a process is using %s, so it was not deleted. Stop the search or the training first"
              .formatted(run));
    }
  }

  private static boolean isConfirmed(String run, PrintWriter console, BufferedReader answers)
      throws CommandException, IOException {
    console.print("delete " + run + "? [y/N] ");
    console.flush();
    String answer = answers.readLine();
    if (answer == null) {
      console.println();
      console.flush();
      throw new CommandException(
          ExitCode.USAGE, "not deleted: there is no answer. Scripts need --yes");
    }
    return answer.strip().equalsIgnoreCase("y");
  }

  private static void delete(Path run) throws CommandException {
    try {
      Disk.deleteAll(run);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.CONFIGURATION, "%s can't be deleted: %s".formatted(run, FailureText.of(e)), e);
    }
  }
}
