package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.Run;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.UnfinishedModel;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.Runs;
import org.actornas.search.lifecycle.LatestModel;
import org.actornas.search.lifecycle.ModelFolder;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.text.corpus.Lexicon;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The trained model that a command line names. */
final class GivenModel {
  private static final List<String> FILES =
      List.of(Lexicon.VOCABULARY_FILE, ExportedModel.GRAPH_FILE);

  @Parameters(
      index = "0",
      paramLabel = "RUN",
      description = "Name or folder of a trained run, or a copy of its folder best/.")
  private GivenRun given = GivenRun.NONE;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  /** Loads the model. The caller closes it. */
  ExportedModel open() throws CommandException {
    Path best = best();
    Path run = best.resolveSibling("");
    boolean isInRun = ModelFolder.isInRun(best);
    if (isInRun
        && !Files.exists(best.resolve(ExportedModel.GRAPH_FILE))
        && SupernetTraining.hasRun(run)) {
      throw unreadable(
          "%s belongs to your own supernet, but this command needs a recurrent cell. The finals and nas train write best/weights.safetensors. Load it in your own program."
              .formatted(run));
    }
    if (isInRun) {
      best = of(run);
    }

    try {
      UnfinishedModel.in(best)
          .ifPresent(
              model ->
                  command
                      .commandLine()
                      .getErr()
                      .println(Diagnostic.note("model-unfinished", model.sentence()).line()));
      return ModelFolder.open(best);
    } catch (IOException e) {
      throw new CommandException(ExitCode.UNREADABLE_RUN, e);
    }
  }

  /** The name of the run, or of the copy of its model. */
  String name() throws CommandException {
    Path best = best().toAbsolutePath().normalize();
    return String.valueOf(
        (best.endsWith(RunFile.BEST.fileName()) && best.getNameCount() > 1
                ? best.resolveSibling("")
                : best)
            .getFileName());
  }

  /** Returns the error for a model whose outputs are not finite. */
  CommandException diverged() {
    return unreadable(
        "the model of %s computes no finite probabilities. Its state has diverged, or its weights are damaged."
            .formatted(given.text()));
  }

  /** Finds the folder of the model, which may be incomplete or not exist yet. */
  private Path best() throws CommandException {
    Path folder = given.folder(path -> isAboveModel(path) || isModel(path));
    if (isAboveModel(folder)) {
      return RunFile.BEST.in(folder);
    }
    if (isModel(folder)) {
      return folder;
    }
    if (isModel(RunFile.LATEST.in(folder))) {
      throw unreadable(
          "%s has only unfinished models. Name one, such as %s"
              .formatted(given.text(), RunFile.LATEST.in(folder)));
    }
    throw unreadable(
        "%s is not a run. Give a name in %s/, the folder of a run, or a copy of its folder best/."
            .formatted(given.text(), GivenRun.RUNS));
  }

  private static boolean isAboveModel(Path folder) {
    return GivenRun.isRun(folder) || Files.isDirectory(RunFile.BEST.in(folder));
  }

  private static boolean isModel(Path folder) {
    return Stream.concat(
            FILES.stream(),
            Stream.of(RunFile.TRAINING_RESULT, RunFile.BEST_ARCHITECTURE).map(RunFile::fileName))
        .anyMatch(file -> Files.exists(folder.resolve(file)));
  }

  /** Returns the folder of a run's model, and exports one whose training has not ended. */
  static Path of(Path run) throws CommandException {
    if (Files.exists(RunFile.TRAINING_RESULT.in(run))) {
      return RunFile.BEST.in(run);
    }
    try {
      Optional<Path> model = LatestModel.of(run).export();
      if (model.isEmpty()) {
        throw untrained(run);
      }
      return model.get();
    } catch (InvalidConfigException e) {
      throw new CommandException(ExitCode.UNREADABLE_RUN, e);
    } catch (IOException | SearchFailedException e) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN, LatestModel.failure(run.toString(), e), e);
    }
  }

  private static CommandException untrained(Path run)
      throws CommandException, IOException, SearchFailedException {
    if (GivenRun.settings(run).problem().stateExporter().isEmpty()) {
      return unreadable(
          run + " has no language model, because it does not search recurrent cells.");
    }
    String advice =
        Run.isTraining(run) || RunDirectory.isComplete(run)
            ? "Train it with: " + SuggestedCommand.of("train", run.toString())
            : switch (Runs.at(run).state()) {
              case QUEUED, RUNNING ->
                  "Wait until its search has chosen one and has trained it for a while.";
              default -> "Let its search finish: " + SuggestedCommand.of("resume", run.toString());
            };
    return unreadable(run + " has no trained model yet. " + advice);
  }

  private static CommandException unreadable(String message) {
    return new CommandException(ExitCode.UNREADABLE_RUN, message);
  }
}
