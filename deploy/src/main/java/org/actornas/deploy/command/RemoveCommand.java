package org.actornas.deploy.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.actornas.checkpoint.Disk;
import org.actornas.runs.LockFile;
import org.actornas.runs.RunState;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.RunDirectory;
import org.actornas.search.config.Runs;
import org.actornas.search.text.FailureText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(description = "Delete the folders of runs. A run that a process is using is not deleted.")
final class RemoveCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "RUN", arity = "1..*", description = "Name or folder of a run.")
  private List<GivenRun> given = new ArrayList<>();

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask.")
  private boolean yes;

  @Override
  public Integer call() throws CommandException, SearchFailedException, IOException {
    List<Path> runs = given.stream().map(GivenRun::folder).distinct().toList();
    for (Path run : runs) {
      requireIdle(run);
    }
    PrintWriter console = spec.commandLine().getOut();
    BufferedReader answers =
        new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
    for (Path run : runs) {
      if (yes || isConfirmed(run, console, answers)) {
        requireIdle(run); // another process may have opened the run in the meantime
        delete(run);
        console.println("deleted " + run);
        console.flush();
      }
    }
    return ExitCode.OK.code();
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

  private static boolean isConfirmed(Path run, PrintWriter console, BufferedReader answers)
      throws IOException {
    console.print("delete " + run + "? [y/N] ");
    console.flush();
    String answer = answers.readLine();
    return answer != null && answer.strip().equalsIgnoreCase("y");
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
