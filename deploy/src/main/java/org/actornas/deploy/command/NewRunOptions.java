package org.actornas.deploy.command;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.WaitScreen;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SentText;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say where a training runs. */
final class NewRunOptions {

  @Option(
      names = "--new-run",
      description = "With --json, write the lines of nas run. Each training is a new run anyway.")
  private boolean isLocal;

  @Option(names = "--submit", description = "Train the model of RUN further on a running cluster.")
  private boolean submits;

  @Option(names = "--wait", description = "With --submit, follow the run until it ends.")
  private boolean waits;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  /** Whether --json writes the lines of a search. */
  boolean reportsAsSearch() {
    return isLocal;
  }

  /** Explains how to get a run that this machine lacks, if the user works with a cluster. */
  void requireCopy(Path run) throws CommandException {
    String name = String.valueOf(run.getFileName());
    boolean isMissing = !GivenRun.isRun(run) && !GivenRun.isRun(GivenRun.RUNS.resolve(name));
    if ((submits() || cluster.isNamed()) && isMissing && SearchConfig.Run.isId(name)) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN,
          "%s is not the folder of a run on this machine, because it has no config.conf. If the run is on a cluster, first download it: %s"
              .formatted(run, cluster.suggest("fetch", name, "--as-run")));
    }
  }

  boolean submits() throws CommandException {
    if (!submits && (waits || cluster.isOnCommandLine())) {
      throw new CommandException(ExitCode.USAGE, "--wait, --core and --token-file need --submit");
    }
    return submits;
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
