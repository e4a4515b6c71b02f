package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.actornas.cluster.client.ClusterException;
import org.actornas.deploy.terminal.Numbers;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.TextTable;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.json.ObjectiveRow;
import org.actornas.runs.results.ShownObjectives;
import org.actornas.search.config.Runs;
import org.actornas.search.text.Printable;
import org.actornas.web.RunSummary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    description = {
      "List the searches and trainings in a folder or on a cluster, the latest one last.",
      "MEAN is that of the last epoch, and BEST the best architecture."
    })
final class ListCommand implements Callable<Integer> {
  private static final String UNKNOWN = "-";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      defaultValue = "runs",
      description = "Folder of runs (${DEFAULT-VALUE}), or name of a run or a study.")
  private GivenRun given = GivenRun.NONE;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws CommandException, ClusterException, InterruptedException {
    boolean isGiven = spec.commandLine().getParseResult().hasMatchedPositional(0);
    if (cluster.isOnCommandLine()) {
      return print(
          isGiven ? List.of(ClusterRuns.find(cluster, given)) : ClusterRuns.list(cluster),
          "on the cluster at " + cluster.address());
    }
    Path folder = given.folderOfRuns();
    List<RunSummary> local = local(folder);
    if (!isGiven && cluster.isNamed()) {
      PrintWriter err = spec.commandLine().getErr();
      if (local.isEmpty()) {
        try {
          return print(
              ClusterRuns.list(cluster),
              "in %s, or on the cluster at %s".formatted(folder, cluster.address()));
        } catch (ClusterException e) {
          err.println(Diagnostic.warning("cluster-silent", String.valueOf(e.getMessage())).line());
        }
      } else {
        err.println(
            Diagnostic.note(
                    "runs-local",
                    "these runs are on this machine. For those of the cluster: "
                        + SuggestedCommand.of("ls", "--core", cluster.address()))
                .line());
      }
    }
    return print(local, "in " + folder);
  }

  private static List<RunSummary> local(Path folder) throws CommandException {
    try {
      return Runs.below(folder).runs().stream().map(RunSummary::of).toList();
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.USAGE, "%s can't be read: %s".formatted(folder, e.getMessage()), e);
    }
  }

  private int print(List<RunSummary> runs, String place) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of("RUN", "STATE", "STRATEGY", "SEED", "EPOCHS", "MEAN", "BEST", "AGE", "TRIALS"));
    runs.forEach(run -> rows.add(row(run)));
    addColumn(
        rows,
        "FAILED",
        runs.stream()
            .map(run -> run.trialsFailed() > 0 ? Long.toString(run.trialsFailed()) : "")
            .toList());
    addColumn(rows, "SUBMITTER", runs.stream().map(run -> Printable.of(run.submitter())).toList());
    PrintWriter console = spec.commandLine().getOut();
    if (runs.isEmpty()) {
      console.println("no searches " + place);
    } else {
      TextTable.lines(rows).forEach(console::println);
    }
    console.flush();
    return ExitCode.OK.code();
  }

  /** Adds a column, unless all its cells are empty. */
  private static void addColumn(List<List<String>> rows, String name, List<String> cells) {
    if (!cells.stream().allMatch(String::isEmpty)) {
      for (int i = 0; i < rows.size(); i++) {
        rows.set(
            i,
            Stream.concat(rows.get(i).stream(), Stream.of(i == 0 ? name : cells.get(i - 1)))
                .toList());
      }
    }
  }

  private static List<String> row(RunSummary run) {
    Duration since = Duration.between(Instant.parse(run.changed()), Instant.now());
    String age = Numbers.duration(since.isNegative() ? Duration.ZERO : since); // clocks differ
    if (run.objective() == null) {
      return List.of(run.run(), run.state(), UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, age, "");
    }
    Objectives ranked = run.objective().objectives();
    Objectives shown =
        run.objectives().stream().findFirst().map(ObjectiveRow::objectives).orElse(ranked);
    return List.of(
        run.run(),
        run.state(),
        run.strategy(),
        Long.toString(run.seed()),
        run.epochs() + "/" + run.epochsPlanned(),
        result(ranked, shown, run.meanValue()),
        result(ranked, shown, run.bestValue())
            + (run.bestIsOfSupernet() ? " (shared weights)" : ""),
        age,
        run.byProgram() ? Long.toString(run.trialsDone()) : "");
  }

  private static String result(Objectives ranked, Objectives shown, double value) {
    return Double.isNaN(value)
        ? UNKNOWN
        : shown.main().name()
            + " "
            + shown.main().text(ShownObjectives.value(ranked, shown, value));
  }
}
