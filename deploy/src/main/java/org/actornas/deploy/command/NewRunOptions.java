package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.actornas.checkpoint.RunFile;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.WaitScreen;
import org.actornas.recurrent.RecurrentProblem;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.BaseKeys;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.FolderLock;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.LocalRun;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.problem.FoundDevices;
import org.actornas.search.problem.SentText;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options with which a model trains on in a run of its own, on this machine or on a cluster.
 */
final class NewRunOptions {

  @Option(
      names = "--new-run",
      description =
          "Train the model of RUN further in a new run, with all workers. The text may be the same or another one.")
  private boolean isLocal;

  @Option(names = "--submit", description = "Like --new-run, but on a running cluster.")
  private boolean submits;

  @Option(names = "--wait", description = "With --submit, follow the run until it ends.")
  private boolean waits;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  /** Whether the command asks for a new run. */
  boolean areGiven() throws CommandException {
    if (!submits && (waits || cluster.isOnCommandLine())) {
      throw new CommandException(ExitCode.USAGE, "--wait, --core and --token-file need --submit");
    }
    return isLocal || submits;
  }

  /** Explains how to get a run that this machine lacks, if the user works with a cluster. */
  void requireCopy(Path run) throws CommandException {
    String name = String.valueOf(run.getFileName());
    boolean isMissing = !GivenRun.isRun(run) && !GivenRun.isRun(GivenRun.RUNS.resolve(name));
    if (((areGiven() && submits) || cluster.isNamed())
        && isMissing
        && SearchConfig.Run.isId(name)) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN,
          "%s is not the folder of a run on this machine, because it has no config.conf. If the run is on a cluster, first download it: %s"
              .formatted(run, cluster.suggest("fetch", name, "--as-run")));
    }
  }

  boolean submits() {
    return submits;
  }

  /**
   * Creates the run on this machine. It gets a copy of the model, so the first run may change or
   * go.
   */
  static LocalRun create(ResolvedConfig wanted, FineTuning origin)
      throws CommandException, SearchFailedException {
    long started = System.nanoTime();
    ResolvedConfig config = CorpusChecks.here(wanted);
    problem(config).requireFit(origin.corpus());
    FoundDevices.require(config.settings());
    RunDirectory run = RunDirectory.create(config, "train");
    config =
        config.with(
            BaseKeys.FOLDER_KEY,
            RunFile.BASE.in(run.path()).toAbsolutePath().normalize().toString());
    try {
      origin.write(run.path());
      run.write(config);
    } catch (IOException e) {
      throw LifeCycle.unwritable(run.path(), e);
    }
    return new LocalRun(
        run,
        FolderLock.take(run.path()),
        config,
        problem(config).on(origin.corpus()),
        started,
        LocalRun.Origin.CREATED);
  }

  private static RecurrentProblem problem(ResolvedConfig config) {
    return (RecurrentProblem) config.settings().problem();
  }

  /** Sends the model and the text to the cluster, and returns the exit code. */
  int submit(ResolvedConfig config, PrintStream out, PrintStream err) throws Exception {
    ClusterClient client = cluster.clientOnceStarted();
    String sent = TextUpload.send(config.settings(), client, err::println);
    String run =
        client.submit(
            config.settings().run().id(), config.with(SentText.KEY, sent).searchText(), 0, 1);
    out.printf(
        "training %s is submitted; %s%n",
        run,
        waits ? "Ctrl-C leaves it running" : cluster.suggest("top", run) + " shows its progress");
    return waits
        ? new AwaitedSearches(
                client, cluster, new WaitScreen(out, TerminalProbe.ofThisProcess()), List.of(run))
            .follow()
        : ExitCode.OK.code();
  }
}
