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
import org.actornas.runs.SearchBook;
import org.actornas.search.config.InvalidConfigException;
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
      description = "Most weights of the language model in the next finals.")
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

  @Option(names = "--data", paramLabel = "PATH", description = "New place of the run's text.")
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
  public Integer call()
      throws CommandException, ClusterException, InvalidConfigException, InterruptedException {
    List<String> changes = changes();
    List<String> options = localOptions();
    Path folder = run.folder();
    if (run.equals(GivenRun.NONE) && !changes.isEmpty()) {
      throw new CommandException(
          ExitCode.USAGE, changes.get(0) + " needs the name or folder of a run");
    }
    boolean mustBeOnCluster =
        run.equals(GivenRun.NONE) || cluster.isOnCommandLine() || SearchBook.isHosted(folder);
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
            Run.isTraining(folder)
                ? List.of("train", "--run=" + folder)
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

  private int onCluster(Path folder, List<String> changes)
      throws CommandException, ClusterException, InvalidConfigException, InterruptedException {
    try {
      SearchOptions given =
          CommandLine.populateCommand(new SearchOptions(), changes.toArray(String[]::new));
      String answer =
          changes.isEmpty()
              ? cluster.client().command("resume", run.search())
              : cluster
                  .client()
                  .amend(
                      run.search(), given.sources().changes(spec.commandLine().getErr()::println));
      spec.commandLine().getOut().println(answer);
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

  /** Returns the options that change the settings of the run. */
  private List<String> changes() {
    List<String> options = new ArrayList<>();
    add(options, "--epochs", epochs);
    budget.given().forEach((name, value) -> add(options, "--" + name, value));
    add(options, "--parameters", parameters);
    add(options, "--config", config);

    assignments.forEach(assignment -> add(options, "--set", assignment));
    add(options, "--data", data);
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
    return options;
  }

  private static void add(List<String> options, String name, @Nullable String value) {
    if (value != null) {
      options.add(name + "=" + value);
    }
  }
}
