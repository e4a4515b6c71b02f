package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.StagedFiles;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.TextTable;
import org.actornas.deploy.terminal.TrainingSummary;
import org.actornas.deploy.terminal.TrainingSummary.Origin;
import org.actornas.languagemodel.TrainedResult;
import org.actornas.languagemodel.export.BaseModel;
import org.actornas.languagemodel.export.TrainingResult;
import org.actornas.languagemodel.recipe.Wording;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.KeptModel;
import org.actornas.runs.LockFile;
import org.actornas.runs.Run;
import org.actornas.runs.RunFacts;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.migration.StoredTraining;
import org.actornas.search.text.FailureText;

/** Reads what {@code nas train} has written to a folder. */
final class TrainingRun {

  private TrainingRun() {}

  /** Returns the result; empty if no training has finished in the folder. */
  static Optional<TrainingSummary> summary(Path run) throws CommandException {
    Optional<TrainingResult> result;
    try {
      RunFile.requireOnlyFiles(run);
      result = TrainedResult.whole(run);
    } catch (IOException e) {
      throw new CommandException(ExitCode.UNREADABLE_RUN, String.valueOf(e.getMessage()), e);
    }
    if (result.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new TrainingSummary(
            GivenArchitecture.best(run).architecture(), result.get(), run, origin(run)));
  }

  /** Rejects the folder of a model that was fetched without its run. */
  static void requireSettings(Path run) throws CommandException {
    if (!GivenRun.isRun(run)
        && Stream.of(run, RunFile.BEST.in(run)).anyMatch(one -> !BaseModel.files(one).isEmpty())) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN,
          "%s has a model, but no config.conf with the settings of its training. Name the folder of its run. From a cluster, nas fetch NAME --as-run gets that folder"
              .formatted(run));
    }
  }

  /** Copies the model of a training into a run, whose own architecture and finals stay. */
  static void copyModel(Path training, Path run) throws SearchFailedException {
    try {
      StagedFiles.write(
          RunFile.BEST.in(run),
          RunFile.TRAINING_RESULT.fileName(),
          empty -> {
            Path best = RunFile.BEST.in(training);
            try (Stream<Path> all = Files.walk(best)) {
              for (Path file : all.filter(Files::isRegularFile).toList()) {
                Path copy = empty.resolve(best.relativize(file));
                Files.createDirectories(copy.resolveSibling(""));
                Files.copy(file, copy);
              }
            }
            Files.deleteIfExists(empty.resolve(RunFile.FINALS_RESULT.fileName()));
            Files.deleteIfExists(empty.resolve(RunFile.BEST_ARCHITECTURE.fileName()));
          });
    } catch (IOException e) {
      throw LifeCycle.unwritable(run, e);
    }
  }

  /** Warns before a training from scratch in a search that is unfinished. */
  static void warnIfUnfinished(Path run, Consumer<String> notes) throws SearchFailedException {
    if (!RunFile.hasCheckpoints(run) || Run.isTraining(run) || RunDirectory.isComplete(run)) {
      return;
    }
    notes.accept(
        Diagnostic.warning(
                "search-unfinished",
                "the search is unfinished, and this training begins at random weights. To go on from what the search has saved, press Ctrl-C and use: "
                    + SuggestedCommand.of("resume", run.toString()))
            .line());
  }

  /** The weights at which the model of a run has begun. */
  static Origin origin(Path run) {
    if (BaseModel.isIn(run)) {
      return Origin.ofModel(Files.exists(RunFile.TEXT_FILES.in(RunFile.BASE.in(run))));
    }
    try {
      return Origin.of(
          Files.exists(RunFile.FINALS_RESULT.in(run))
              ? LifeCycle.stored(run).settings().recipe().wording(true)
              : Wording.FROM_SCRATCH);
    } catch (InvalidConfigException | SearchFailedException e) {
      return Origin.of(Wording.FROM_SCRATCH); // the result can be shown without its configuration
    }
  }

  /** The hash of the text on which a run has trained; empty if that is unknown. */
  static Optional<String> textHash(Path run) throws SearchFailedException {
    for (Path search : List.of(run, RunFile.TRAINING.in(run))) {
      if (RunFacts.exist(search)) {
        return CorpusChecks.hashOfSearch(search);
      }
    }
    return StoredTraining.textHash(run);
  }

  /** Describes a training run, finished or not. */
  static List<String> lines(Path run, TerminalProbe probe) throws CommandException {
    if (SupernetTraining.hasRun(run)) {
      return SupernetTraining.lines(run);
    }
    Optional<TrainingSummary> summary = summary(run);
    if (summary.isPresent()) {
      return summary.get().lines(probe);
    }
    boolean running = LockFile.isLocked(run);
    return TextTable.lines(
        List.of(
            List.of("state", running ? "running" : "unfinished"),
            List.of(
                BaseModel.isIn(run) ? "training on another text" : "training from scratch",
                GivenArchitecture.best(run).architecture().toString()),
            List.of("its epochs", SuggestedCommand.of("logs", run.toString())),
            List.of(
                running ? "to continue after a stop" : "to continue",
                SuggestedCommand.of("resume", run.toString()))));
  }

  /**
   * Returns the settings with what the run's finals have chosen, unless the user changes that key.
   */
  static TrainingSettings settings(Path run, SearchConfig wanted) throws CommandException {
    Map<String, Double> chosen = new HashMap<>();
    try {
      KeptModel.finals(run)
          .filter(finals -> !finals.models().isEmpty())
          .ifPresent(finals -> chosen.putAll(finals.winner()));
    } catch (IOException e) {
      throw new CommandException(ExitCode.UNREADABLE_RUN, FailureText.of(e), e);
    }
    if (chosen.isEmpty()) {
      return wanted.training();
    }
    TrainingSettings now = wanted.training();
    TrainingSettings before = GivenRun.settings(run).training();
    if (!now.sizing().bound().equals(before.sizing().bound())
        || now.sizing().embedding() != before.sizing().embedding()) {
      chosen.remove(Choice.EMBEDDING_SIZE.key());
    }
    if (now.descent().learningRate() != before.descent().learningRate()) {
      chosen.remove(Choice.LEARNING_RATE.key());
    }
    if (!now.regularization().dropouts().equals(before.regularization().dropouts())) {
      chosen.remove(Choice.DROPOUT.key());
    }
    return now.with(chosen);
  }
}
