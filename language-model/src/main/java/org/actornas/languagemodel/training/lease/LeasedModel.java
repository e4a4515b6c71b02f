package org.actornas.languagemodel.training.lease;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.training.Checkpoint;
import org.actornas.languagemodel.training.TrainingCheckpoints;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.text.corpus.Corpus;

/**
 * The model that a lease trains.
 *
 * @param work the lease in this model's own minibatches, of which a yardstick may take more
 * @param standsIn whether it is an LSTM in place of the architecture, which only gives its size
 */
record LeasedModel(
    Work.TrainModel work,
    TrainingSettings settings,
    CellShape shape,
    Identity identity,
    boolean standsIn) {

  static LeasedModel of(Recipe recipe, Trainings trainings, Corpus corpus, Work.TrainModel leased) {
    TrainingSettings settings =
        recipe
            .training()
            .with(Report.of(0, leased.settings()).numbersByName())
            .slowed(leased.rateFactor())
            .within(limits(recipe));
    RecurrentCell cell = recipe.cells().cell(leased.architectures().get(0));
    NodeForm nodeForm = recipe.cells().nodeForm();
    CellShape shape = settings.shape(cell, nodeForm, corpus);
    boolean standsIn = leased.yardstick() && !cell.equals(RecurrentCell.lstm(Parts.NONE));
    CellShape own = standsIn ? recipe.lstmBeside(shape) : shape;
    return new LeasedModel(
        leased.yardstick() ? leased.stretched(recipe.yardstickLength(shape, own)) : leased,
        settings,
        own,
        TrainingCheckpoints.identity(trainings.identity().apply(corpus.hash()), cell, nodeForm),
        standsIn);
  }

  /**
   * A falling learning rate gains most at its end, so only a training from scratch has patience.
   */
  private static TrainingSettings.Limits limits(Recipe recipe) {
    if (recipe.searches()) {
      return TrainingSettings.Limits.NONE;
    }
    TrainingSettings.Limits own = recipe.training().limits();
    return recipe.trainsFromScratch()
        ? own
        : new TrainingSettings.Limits(own.maxEpochs(), 0, Optional.empty());
  }

  Checkpoint load(Path state) throws IOException {
    return checkpoints(state)
        .load()
        .orElseThrow(() -> new NoSuchFileException(state.toString()))
        .value();
  }

  WeightSet usableWeights(Path state) throws IOException {
    return checkpoints(state)
        .usableWeights()
        .orElseThrow(() -> new NoSuchFileException(state.toString()));
  }

  /** The folder is only packed into a file, which is then forced to disk. */
  void save(Checkpoint checkpoint, Path state) throws IOException {
    checkpoints(state).save(checkpoint, Disk.temporary());
  }

  private TrainingCheckpoints checkpoints(Path state) {
    return new TrainingCheckpoints(RunFile.WINNER_CHECKPOINT.in(state), identity);
  }
}
