package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.cluster.client.ClusterStatus.SearchRow;
import org.actornas.deploy.terminal.QueueView;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.WaitScreen;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.Run;
import org.actornas.runs.RunState;
import org.actornas.runs.SearchBook;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.ConfigChanges;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.Runs;
import org.actornas.search.evidence.RunModel;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.RunDirectory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    description = {
      "Continue a run on this machine or on a cluster.",
      "The run keeps its own configuration."
    })
final class ResumeCommand implements Callable<Integer> {
  private final ToIntFunction<String[]> nas;
  private final PrintStream out;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "RUN",
      arity = "0..1",
      description = "Name or folder of the run (default: the only open search of the cluster).")
  private GivenRun run = GivenRun.NONE;

  @Option(names = "--epochs", paramLabel = "N", description = "Extend the run to N epochs.")
  private @Nullable String epochs;

  @Option(
      names = "--parameters",
      paramLabel = "N",
      description = "Most weights of the language model in the next training.")
  private @Nullable String parameters;

  @Mixin private BudgetOptions budget = new BudgetOptions();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "HOCON file with changes to the run, such as a wider search space.")
  private @Nullable String config;

  @Option(names = "--workers", paramLabel = "N", description = "Number of workers of a local run.")
  private @Nullable String workers;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Set a key that changes no existing result, such as evaluation.timeout=2h.")
  private List<String> assignments = new ArrayList<>();

  @Option(names = "--text", paramLabel = "PATH", description = "New place of the run's raw text.")
  private @Nullable String text;

  @Option(names = "--data", paramLabel = "PATH", description = "New place of the run's text.")
  private @Nullable String data;

  @Option(names = "--json", description = "Write the epochs and the result of a local run as JSON.")
  private boolean json;

  @Option(names = "--quiet", description = "Write only the warnings and the result of a local run.")
  private boolean quiet;

  @Option(
      names = "--verbose",
      description = "Also write the log, the epochs and all details of a local run.")
  private boolean verbose;

  @Option(names = "--wait", description = AwaitedSearches.HELP)
  private boolean waits;

  @Option(
      names = "--code",
      description =
          "Send the code and evaluation.data in this folder to the cluster, for the further trials.")
  private boolean sendsCode;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  /**
   * @param nas runs another command and returns its exit code
   */
  ResumeCommand(ToIntFunction<String[]> nas, PrintStream out) {
    this.nas = nas;
    this.out = out;
  }

  @Override
  public Integer call() throws Exception {
    List<String> changes = changes();
    List<String> options = localOptions();
    Path folder = run.folder();
    if (run.equals(GivenRun.NONE) && (sendsCode || !changes.isEmpty())) {
      throw new CommandException(
          ExitCode.USAGE,
          (sendsCode ? "--code" : changes.get(0)) + " needs the name or folder of a run");
    }
    boolean mustBeOnCluster =
        run.equals(GivenRun.NONE)
            || sendsCode
            || cluster.isOnCommandLine()
            || SearchBook.isHosted(folder);
    if (mustBeOnCluster && !options.isEmpty()) {
      throw new CommandException(
          ExitCode.USAGE,
          "%s needs the name or folder of a local run. A search on a cluster is resumed without it"
              .formatted(options.get(0)));
    }
    // changes go to a local run of this name, if there is one
    boolean mayBeOnCluster =
        changes.isEmpty()
            || (!GivenRun.isLocal(folder)
                && (cluster.isNamed() || ClusterOptions.hasDefaultToken()));
    if (mustBeOnCluster || (options.isEmpty() && mayBeOnCluster && meansCluster(folder))) {
      return onCluster(folder, changes);
    }
    List<String> arguments =
        new ArrayList<>(
            Run.isTraining(folder) || (RunModel.hasBase(folder) && !RunModel.isFurther(folder))
                ? List.of("train", "--run=" + folder, "--resume")
                : List.of("run", "--resume=" + folder));
    arguments.addAll(changes);
    arguments.addAll(options);
    return nas.applyAsInt(arguments.toArray(String[]::new));
  }

  /** A script that resumes a cluster's search must not start a local run of the same name. */
  private boolean meansCluster(Path folder) throws CommandException, InterruptedException {
    return GivenRun.isRun(folder)
        ? run.isSearchName() && (cluster.isNamed() || isOnDefaultCluster())
        : run.isSearchName()
            || cluster.isNamed()
            || (ClusterOptions.hasDefaultToken() && !Files.exists(folder));
  }

  private boolean isOnDefaultCluster() throws CommandException, InterruptedException {
    try {
      return ClusterOptions.hasDefaultToken()
          && cluster.client().status("").searches().stream()
              .anyMatch(search -> search.run().equals(run.text()));
    } catch (ClusterException e) {
      return false; // the token is that of a cluster that has ended
    }
  }

  private int onCluster(Path folder, List<String> changes) throws Exception {
    try {
      ClusterClient client = cluster.client();
      if (waits) {
        return resumeAndWait(client, changes);
      }
      resume(client, run.search(), changes);
      return ExitCode.OK.code();
    } catch (ClusterException e) {
      if (!run.isSearchName() || SearchBook.isHosted(folder)) {
        throw e;
      }
      String local =
          GivenRun.isRun(folder)
              ? "To continue the local run: " + SuggestedCommand.of("resume", "./" + folder)
              : "This machine has no run %s.".formatted(GivenRun.RUNS.resolve(run.text()));
      throw new CommandException(ExitCode.of(e), "%s%n%s".formatted(e.getMessage(), local), e);
    }
  }

  /** Only follows a search that is under way, so that a user can come back to it. */
  private int resumeAndWait(ClusterClient client, List<String> changes) throws Exception {
    String given = run.search();
    List<SearchRow> open =
        client.status(given).searches().stream()
            .filter(search -> !QueueView.isOver(search.stage()))
            .filter(search -> given.isEmpty() || search.run().equals(given))
            .toList();
    if (given.isEmpty() && open.size() != 1) {
      throw new CommandException(
          ExitCode.CLUSTER_REJECTED,
          "%d searches are open, so --wait needs the name of one".formatted(open.size()));
    }
    String name = given.isEmpty() ? open.get(0).run() : given;
    AwaitedSearches awaited =
        new AwaitedSearches(
            client, cluster, new WaitScreen(out, TerminalProbe.ofThisProcess()), List.of(name));
    if (open.isEmpty()
        || sendsCode
        || !changes.isEmpty()
        || open.get(0).stage().equals(SearchStage.PAUSED.label())) {
      awaited.skipEarlierFailures();
      resume(client, name, changes);
    }
    out.printf("waiting for search %s; Ctrl-C leaves it running%n", name);
    return awaited.follow();
  }

  private void resume(ClusterClient client, String name, List<String> options) throws Exception {
    ConfigChanges given =
        options.isEmpty()
            ? ConfigChanges.NONE
            : CommandLine.populateCommand(new SearchOptions(), options.toArray(String[]::new))
                .sources()
                .changes(note -> spec.commandLine().getErr().println(note.line()));
    ConfigChanges changes = name.isEmpty() ? given : withCode(client, name, given);
    try {
      String answer =
          changes.equals(ConfigChanges.NONE)
              ? client.command("resume", name)
              : client.amend(name, changes);
      spec.commandLine().getOut().println(answer);
    } catch (ClusterException e) {
      if (e.reason() == ClusterException.Reason.REJECTED && Failures.reasonFile().isPresent()) {
        writeReason(name, changes);
      }
      throw e;
    }
  }

  private ConfigChanges withCode(ClusterClient client, String name, ConfigChanges changes)
      throws Exception {
    try (ClusterRuns remote = new ClusterRuns(cluster)) {
      Map<String, String> versions =
          new ProjectUpload(client, spec.commandLine().getErr()::println)
              .resend(remote.download(name), changes, sendsCode);
      ConfigChanges all = changes;
      for (Map.Entry<String, String> version : versions.entrySet()) {
        all = all.with(version.getKey(), version.getValue());
      }
      return all;
    } catch (ClusterException | InvalidConfigException e) {
      if (sendsCode) {
        throw e;
      }
      return changes; // the node's answer says what is wrong
    }
  }

  /** A node rejects in words, so its checks are repeated on a copy to get a reason for programs. */
  private void writeReason(String name, ConfigChanges changes) throws InterruptedException {
    try (ClusterRuns remote = new ClusterRuns(cluster)) {
      Path copy = remote.download(name);
      if (Runs.at(copy).state() == RunState.FINISHED) { // other checks need the checkpoints
        LifeCycle.requireAmendable(new RunDirectory(name, copy), changes);
      }
    } catch (SearchFailedException e) {
      Failures.writeReason(e, spec.commandLine().getErr());
    } catch (CommandException | ClusterException | InvalidConfigException | IOException e) {
      // the rejection has none of the named reasons
    }
  }

  /** Returns the options that change the settings of the run. */
  private List<String> changes() {
    List<String> options = new ArrayList<>();
    add(options, "--epochs", epochs);
    budget.given().forEach((name, value) -> add(options, "--" + name, value));
    add(options, "--parameters", parameters);
    add(options, "--config", config);

    assignments.forEach(assignment -> add(options, "--set", assignment));
    add(options, "--data", data);
    add(options, "--text", text);
    return options;
  }

  /** Returns the options that have no meaning on a cluster. */
  private List<String> localOptions() {
    List<String> options = new ArrayList<>();
    add(options, "--workers", workers);
    if (json) {
      options.add("--json");
    }
    if (quiet) {
      options.add("--quiet");
    }
    if (verbose) {
      options.add("--verbose");
    }
    return options;
  }

  private static void add(List<String> options, String name, @Nullable String value) {
    if (value != null) {
      options.add(name + "=" + value);
    }
  }
}
