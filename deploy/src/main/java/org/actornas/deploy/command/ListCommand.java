package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.actornas.deploy.terminal.Numbers;
import org.actornas.deploy.terminal.TextTable;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.Run;
import org.actornas.runs.RunOutline;
import org.actornas.runs.UnreadableRunException;
import org.actornas.search.config.Runs;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    description = {
      "List the searches in a folder, the latest one last.",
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

  @Override
  public Integer call() throws CommandException {
    Path folder = given.folderOfRuns();
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of("RUN", "STATE", "STRATEGY", "SEED", "EPOCHS", "MEAN", "BEST", "AGE", "TRIALS"));
    try {
      Runs.below(folder).runs().forEach(run -> rows.add(row(run)));
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.USAGE, "%s can't be read: %s".formatted(folder, e.getMessage()), e);
    }
    PrintWriter console = spec.commandLine().getOut();
    if (rows.size() == 1) {
      console.println("no searches in " + folder);
    } else {
      TextTable.lines(rows).forEach(console::println);
    }
    console.flush();
    return ExitCode.OK.code();
  }

  private static List<String> row(Run run) {
    String age = Numbers.duration(Duration.between(run.changed(), Instant.now()));
    try {
      RunOutline outline = run.outline(Instant.now());
      return List.of(
          run.name(),
          outline.state().label(),
          outline.plan().strategy(),
          Long.toString(outline.plan().seed()),
          outline.epochs().size() + "/" + outline.plan().epochs(),
          result(outline, outline.mean()),
          result(outline, outline.best()) + (isOfSupernet(outline) ? " (shared weights)" : ""),
          age,
          outline.objectives().span() == Objectives.Span.SEARCH
              ? Long.toString(outline.reached().trials())
              : "");
    } catch (UnreadableRunException e) {
      return List.of(
          run.name(), "unreadable", UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, age, "");
    }
  }

  private static String result(RunOutline outline, double value) {
    Objective objective = outline.shown().main();
    return Double.isNaN(value)
        ? UNKNOWN
        : objective.name() + " " + objective.text(outline.shownValue(value));
  }

  /** Whether the best value comes from a user's supernet, and could be taken for a trained one. */
  private static boolean isOfSupernet(RunOutline outline) {
    return outline.objectives().span() == Objectives.Span.STAGE
        && !outline.objectives().main().ofPaper()
        && !outline.reached().isTrained()
        && !Double.isNaN(outline.best());
  }
}
