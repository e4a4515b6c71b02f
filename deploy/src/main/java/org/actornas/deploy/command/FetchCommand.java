package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.zip.ZipException;
import org.actornas.checkpoint.RunFile;
import org.actornas.cluster.client.ClusterException;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.search.text.FailureText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(description = "Download the result of a search, its folder best/, from a cluster.")
final class FetchCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "RUN", description = "Name or folder of the search to download.")
  private GivenRun given = GivenRun.NONE;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "New or empty folder for the files (NAME/best).")
  private @Nullable Path out;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws Exception {
    return Interruption.abortable(
        this::fetch, () -> spec.commandLine().getErr().println("nas: the download is cancelled"));
  }

  private ExitCode fetch() throws CommandException, ClusterException, InterruptedException {
    String run = given.search();
    Path target = out == null ? RunFile.BEST.in(Path.of(run)) : out;
    try (FetchedFolder folder = FetchedFolder.at(target)) {
      cluster.client().downloadBest(run, folder.zip());
      folder.unpack();
    } catch (ZipException e) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN, "the download is damaged: " + e.getMessage(), e);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "%s can't be written: %s. Choose another folder by --out."
              .formatted(target, FailureText.of(e)),
          e);
    }
    PrintWriter printed = spec.commandLine().getOut();
    printed.printf("the result of %s is in %s%n", run, target);
    if (Files.exists(RunFile.FRONT.in(target))) {
      printed.println("the Pareto front is in " + RunFile.FRONT.in(target));
    }
    Path weights = target.resolve(RunFile.WINNER_WEIGHTS.fileName());
    if (Files.exists(weights)) {
      printed.println("the trained weights are in " + weights);
    } else if (Files.exists(target.resolve(RunFile.TRAINING_RESULT.fileName()))) {
      printed.println("To generate text: " + SuggestedCommand.of("generate", target.toString()));
    }
    return ExitCode.OK;
  }
}
