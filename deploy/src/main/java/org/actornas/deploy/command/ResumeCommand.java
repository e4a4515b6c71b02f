package org.actornas.deploy.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;
import org.actornas.cluster.client.ClusterException;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.runs.Run;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    description = {
      "Continue a run on this machine, or a paused or stopped search on a cluster.",
      "The run keeps its own configuration."
    })
final class ResumeCommand implements Callable<Integer> {
  private final ToIntFunction<String[]> nas;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "RUN",
      arity = "0..1",
      description = "Name or folder of the run (default: the only open search of the cluster).")
  private GivenRun run = GivenRun.NONE;

  @Option(names = "--epochs", paramLabel = "N", description = "Extend a local run to N epochs.")
  private @Nullable String epochs;

  @Mixin private BudgetOptions budget = new BudgetOptions();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "HOCON file with changes to a local run, such as a wider search space.")
  private @Nullable String config;

  @Option(names = "--workers", paramLabel = "N", description = "Number of workers of a local run.")
  private @Nullable String workers;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description =
          "Set a key of a local run that changes no existing result, such as evaluation.timeout=2h.")
  private List<String> assignments = new ArrayList<>();

  @Option(names = "--data", paramLabel = "PATH", description = "New place of a local run's text.")
  private @Nullable String data;

  @Option(names = "--json", description = "Write the epochs and the result of a local run as JSON.")
  private boolean json;

  @Option(names = "--quiet", description = "Write only the warnings and the result of a local run.")
  private boolean quiet;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  /**
   * @param nas runs another command and returns its exit code
   */
  ResumeCommand(ToIntFunction<String[]> nas) {
    this.nas = nas;
  }

  @Override
  public Integer call() throws CommandException, ClusterException, InterruptedException {
    List<String> options = localOptions();
    Path folder = run.folder();
    boolean mustBeOnCluster =
        run.equals(GivenRun.NONE) || cluster.isOnCommandLine() || Run.isSubmitted(folder);
    if (mustBeOnCluster && !options.isEmpty()) {
      throw new CommandException(
          ExitCode.USAGE,
          "%s needs the name or folder of a local run. A search on a cluster is resumed without it"
              .formatted(options.get(0)));
    }
    if (mustBeOnCluster || (options.isEmpty() && meansCluster(folder))) {
      return onCluster(folder);
    }
    List<String> arguments =
        new ArrayList<>(
            Run.isTraining(folder)
                ? List.of("train", "--run=" + folder)
                : List.of("run", "--resume=" + folder));
    arguments.addAll(options);
    return nas.applyAsInt(arguments.toArray(String[]::new));
  }

  /** A script that resumes a cluster's search must not start a local run of the same name. */
  private boolean meansCluster(Path folder) throws CommandException, InterruptedException {
    return GivenRun.isLocal(folder)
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

  private int onCluster(Path folder)
      throws CommandException, ClusterException, InterruptedException {
    try {
      spec.commandLine().getOut().println(cluster.client().command("resume", run.search()));
      return ExitCode.OK.code();
    } catch (ClusterException e) {
      if (!run.isSearchName() || Run.isSubmitted(folder)) {
        throw e;
      }
      String local =
          GivenRun.isLocal(folder)
              ? "To continue the local run: " + SuggestedCommand.of("resume", "./" + folder)
              : "This machine has no run %s.".formatted(GivenRun.RUNS.resolve(run.text()));
      throw new CommandException(ExitCode.of(e), "%s%n%s".formatted(e.getMessage(), local), e);
    }
  }

  /** Returns the options to pass on to {@code nas run} or {@code nas train}. */
  private List<String> localOptions() {
    List<String> options = new ArrayList<>();
    add(options, "--epochs", epochs);
    budget.given().forEach((name, value) -> add(options, "--" + name, value));
    add(options, "--config", config);
    add(options, "--workers", workers);
    assignments.forEach(assignment -> add(options, "--set", assignment));
    add(options, "--data", data);
    if (json) {
      options.add("--json");
    }
    if (quiet) {
      options.add("--quiet");
    }
    return options;
  }

  private static void add(List<String> options, String name, @Nullable String value) {
    if (value != null) {
      options.add(name + "=" + value);
    }
  }
}
