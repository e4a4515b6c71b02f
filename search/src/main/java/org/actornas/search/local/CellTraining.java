package org.actornas.search.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.actornas.checkpoint.CheckpointFolder.Restored;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.StagedFiles;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.controller.RunningClock;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.Remedy;
import org.actornas.recurrent.drawing.CellDot;
import org.actornas.recurrent.drawing.CellSvg;
import org.actornas.recurrent.export.BaseModel;
import org.actornas.recurrent.export.BestCellFolder;
import org.actornas.recurrent.training.Checkpoint;
import org.actornas.recurrent.training.EndReason;
import org.actornas.recurrent.training.SplitScore;
import org.actornas.recurrent.training.TrainedCell;
import org.actornas.recurrent.training.Trainer;
import org.actornas.recurrent.training.TrainingCheckpoints;
import org.actornas.recurrent.training.TrainingListener;
import org.actornas.recurrent.training.TrainingSettings;
import org.actornas.recurrent.training.model.CellModel;
import org.actornas.recurrent.training.model.CellShape;
import org.actornas.recurrent.training.model.WeightSet;
import org.actornas.runs.KeptModel;
import org.actornas.search.recorder.EventFile;
import org.actornas.text.corpus.Quality;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Streams;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trains a model and exports it to a folder. If the folder has checkpoints of the same training
 * run, continues from the last one, or else from the end of the finals. Writes curves for
 * TensorBoard, and a checkpoint after each epoch.
 */
public final class CellTraining {
  private static final Logger LOG = LoggerFactory.getLogger(CellTraining.class);

  /**
   * The maximum time that one step is charged to the time budget. Without this cap, suspending the
   * process would use up the budget.
   */
  private static final Duration MAX_STEP = Duration.ofMinutes(5);

  private final TrainingPlan plan;
  private final Optional<WeightSet> initial;
  private final TrainingListener listener;
  private final BooleanSupplier stopRequested;

  /**
   * @param initial trained weights to begin at; empty for random ones
   * @param listener receives steps and epochs
   * @param stopRequested polled before each step; a stopped training run can be resumed
   */
  public CellTraining(
      TrainingPlan plan,
      Optional<WeightSet> initial,
      TrainingListener listener,
      BooleanSupplier stopRequested) {
    this.plan = plan;
    this.initial = initial;
    this.listener = listener;
    this.stopRequested = stopRequested;
  }

  /**
   * Trains to the end, or until a stop is requested.
   *
   * @return the trained cell, which is exported to best/; empty after a stop
   * @throws org.actornas.checkpoint.UnfitFilesException if the folder has checkpoints, but none is
   *     intact, or if they belong to another training run
   * @throws IOException if the folder cannot be written
   * @throws UncheckedIOException if a checkpoint or a curve cannot be written
   * @throws IllegalStateException if no epoch gave a finite validation perplexity
   */
  public Optional<TrainedCell> run() throws IOException {
    TrainingCheckpoints checkpoints =
        new TrainingCheckpoints(RunFile.TRAINING_CHECKPOINTS.in(plan.directory()), plan.identity());
    // load the checkpoint first, so that nothing is written if loading fails
    Optional<Restored<Checkpoint>> restored = checkpoints.load();
    if (restored.isEmpty() && Files.exists(RunFile.FINALS_RESULT.in(plan.directory()))) {
      restored = ofFinals();
    }
    TrainingSettings settings = plan.settings();
    try (Trainer trainer =
            new Trainer(
                settings,
                plan.cell(),
                plan.nodeForm(),
                plan.corpus(),
                plan.session(),
                new RunningClock(System::nanoTime, MAX_STEP));
        EventFile curves = curves(RunFile.CURVES.in(plan.directory()))) {
      LogEvent.TRAINING_STARTED.log(
          LOG,
          plan.cell().toString(),
          trainer.shape().parameters(),
          settings.limits().maxEpochs(),
          settings.seed());
      if (restored.isEmpty()) {
        initial.ifPresent(trainer::inherit);
      }
      resume(trainer, restored);
      EndReason reason = trainer.train(new Recorder(curves), checkpoints, stopRequested);
      if (reason == EndReason.STOPPED) {
        LogEvent.TRAINING_STOPPED.log(LOG, trainer.progress().epoch());
        return Optional.empty();
      }
      TrainedCell trained = trainer.finish();
      export(trained);
      LogEvent.TRAINING_FINISHED.log(
          LOG,
          trained.scores().valid().perplexity(),
          trained.scores().test().perplexity(),
          trained.epochs(),
          reason.label(),
          trainer.progress().secondsSpent());
      return Optional.of(trained);
    }
  }

  /**
   * Returns the validation perplexity of trained weights, measured as after each epoch of a plan.
   */
  public static double perplexity(TrainingPlan plan, WeightSet weights) {
    TrainingSettings settings = plan.settings();
    CellShape shape = settings.shape(plan.cell(), plan.nodeForm(), plan.corpus());
    Streams split = plan.corpus().streams(Split.VALID, settings.testStreams());
    try (CellModel model = BaseModel.open(weights, shape, settings, plan.session())) {
      return SplitScore.of(model, CellModel.Weights.CURRENT, split, () -> {}).perplexity();
    }
  }

  /** Returns the checkpoint of the winner of the finals, or else sets its model aside. */
  private Optional<Restored<Checkpoint>> ofFinals() throws IOException {
    try {
      Restored<Checkpoint> found =
          new TrainingCheckpoints(RunFile.WINNER_CHECKPOINT.in(plan.directory()), plan.identity())
              .load()
              .orElseThrow(() -> new UnfitFilesException("the checkpoint is missing"));
      return Optional.of(new Restored<>(found.value().reheated(), found.newest(), found.damaged()));
    } catch (UnfitFilesException e) {
      String reason =
          e instanceof Identity.ChangedException other ? other.changes() : e.getMessage();
      KeptModel.setAside(plan.directory(), "the training begins anew: " + reason);
      return Optional.empty();
    }
  }

  /**
   * Creates a TensorBoard event file. Its name is unique even if another training run started in
   * the same second.
   */
  private static EventFile curves(Path folder) throws IOException {
    for (int number = 1; ; number++) {
      String name = number == 1 ? "from-scratch" : "from-scratch-" + number;
      try {
        return EventFile.create(folder, name, InstantSource.system());
      } catch (FileAlreadyExistsException taken) {
        // try the next number
      }
    }
  }

  private static void resume(Trainer trainer, Optional<Restored<Checkpoint>> restored) {
    if (restored.isPresent()) {
      for (DamagedFileException damage : restored.get().damaged()) {
        LogEvent.CHECKPOINT_DAMAGED.log(LOG, String.valueOf(damage.getMessage()));
      }
      trainer.resume(restored.get().value());
      LogEvent.TRAINING_RESUMED.log(
          LOG, trainer.progress().epoch(), restored.get().value().bestScore().perplexity());
    }
  }

  private void export(TrainedCell trained) throws IOException {
    StagedFiles.write(
        RunFile.BEST.in(plan.directory()),
        RunFile.TRAINING_RESULT.fileName(),
        best -> {
          Files.writeString(best.resolve(RunFile.BEST_SVG.fileName()), CellSvg.draw(plan.cell()));
          Files.writeString(best.resolve(RunFile.BEST_DOT.fileName()), CellDot.draw(plan.cell()));
          BestCellFolder.write(best, trained, plan.corpus());
        });
  }

  /** Writes the curves and the log, and forwards steps, epochs and checkpoints to the listener. */
  private final class Recorder implements TrainingListener {
    private final EventFile curves;
    private boolean isDiverged;

    Recorder(EventFile curves) {
      this.curves = curves;
    }

    @Override
    public void step(int epoch, double share) {
      listener.step(epoch, share);
    }

    @Override
    public void steps(long steps, double trainPerplexity) {
      write(steps, Map.of("from_scratch/running_perplexity", trainPerplexity));
    }

    @Override
    public void epoch(Epoch epoch) {
      Map<String, Double> values = new LinkedHashMap<>();
      values.put("from_scratch/train_perplexity", epoch.perplexity().train());
      values.put("from_scratch/valid_perplexity", epoch.perplexity().valid());
      values.put("from_scratch/learning_rate", epoch.learningRate());
      write(epoch.epoch(), values);
      LogEvent.TRAINING_EPOCH.log(
          LOG,
          epoch.epoch(),
          epoch.perplexity().train(),
          epoch.perplexity().valid(),
          epoch.perplexity().best(),
          epoch.learningRate(),
          epoch.averaging(),
          Math.round(epoch.tokensPerSecond()),
          epoch.secondsSpent());
      warnOfDivergence(epoch);
      listener.epoch(epoch);
    }

    /**
     * Warns when the training diverges. Warns again only if the training has recovered in between.
     */
    private void warnOfDivergence(Epoch epoch) {
      int vocabulary = plan.corpus().vocabulary().size();
      boolean diverges = Quality.isGuessing(epoch.perplexity().valid(), vocabulary);
      if (diverges && !isDiverged) {
        LogEvent.TRAINING_DIVERGED.log(
            LOG,
            epoch.epoch(),
            epoch.perplexity().valid(),
            vocabulary,
            Remedy.DIVERGED_TRAINING.text());
      }
      isDiverged = diverges;
    }

    @Override
    public void dropped(int epoch, long step, double loss, double gradientNorm) {
      LogEvent.TRAINING_STEP_DROPPED.log(LOG, epoch, step, loss, gradientNorm);
    }

    @Override
    public void checkpoint(Path manifest, Duration took) {
      LogEvent.CHECKPOINT_WRITTEN.log(LOG, manifest, took.toMillis() / 1000.0);
      listener.checkpoint(manifest, took);
    }

    private void write(long step, Map<String, Double> values) {
      try {
        curves.scalars(step, values);
        curves.flush();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
