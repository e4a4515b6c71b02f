package org.actornas.languagemodel.recipe.onestage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.actornas.languagemodel.export.BaseModel;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.LeaseState;
import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.model.SharedNetwork;
import org.actornas.languagemodel.recipe.WorkerWeights;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Work;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Streams;
import org.jspecify.annotations.Nullable;

/**
 * A worker's copy of the model at which a {@link FurtherRecipe} begins. It scores the model, and
 * gives the training its first weights. Without a folder, the model only guesses until it trains.
 */
final class BaseWeights implements WorkerWeights, SharedNetwork {

  private static final String FIXED = "the weights of a base model never change";

  private final Optional<Path> folder;
  private final Lexicon lexicon;
  private final CellShape shape;
  private final TrainingSettings settings;
  private final SessionSettings session;

  /** Open only from the first score until the training begins, which needs the memory. */
  private @Nullable CellModel scored;

  BaseWeights(
      Optional<Path> folder,
      Lexicon lexicon,
      CellShape shape,
      TrainingSettings settings,
      SessionSettings session) {
    this.folder = folder;
    this.lexicon = lexicon;
    this.shape = shape;
    this.settings = settings;
    this.session = session;
  }

  private BaseModel base() {
    Path files = folder.orElseThrow();
    try {
      return new BaseModel(Lexicon.read(files, lexicon.reading()), BaseModel.weights(files, shape));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public SharedNetwork network() {
    return this;
  }

  @Override
  public void prepare(Trainer trainer, Work.TrainModel work) {
    if (folder.isEmpty()) {
      return; // the schedule of SGD needs the validation of each epoch
    }
    close();
    trainer.spareValidations();
    if (trainer.progress().steps().taken() == 0) {
      trainer.inherit(base().weightsFor(lexicon));
    }
  }

  @Override
  public int lastingModels() {
    return 1;
  }

  /** Reads the split as the trained model will, so that the two scores can be compared. */
  @Override
  public Streams scoring(Corpus text, int streams) {
    return text.streams(Split.VALID, settings.testStreams()).apart();
  }

  @Override
  public MinibatchScore evaluate(RecurrentCell cell, Minibatch minibatch, float[] carry) {
    if (folder.isEmpty()) {
      int tokens = minibatch.targets().length;
      return new MinibatchScore(tokens * Math.log(lexicon.vocabulary().size()), tokens, carry);
    }
    if (scored == null) {
      scored = BaseModel.open(base().weights(), shape, settings, session);
    }
    // the engine's first state has the size for any architecture
    int size = minibatch.targets().length / minibatch.steps() * shape.sizes().state();
    return scored.evaluate(CellModel.Weights.CURRENT, minibatch, Arrays.copyOf(carry, size));
  }

  @Override
  public void write(List<BlockValue> blocks) {
    if (!blocks.isEmpty()) {
      throw new UnsupportedOperationException(FIXED);
    }
  }

  @Override
  public Function<BlockName, float[]> reader() {
    throw new UnsupportedOperationException(FIXED);
  }

  @Override
  public LeaseState state() {
    throw new UnsupportedOperationException(FIXED);
  }

  @Override
  public void enqueue(RecurrentCell cell, Minibatch minibatch, float learningRate, long counter) {
    throw new UnsupportedOperationException(FIXED);
  }

  @Override
  public void close() {
    if (scored != null) {
      scored.close();
      scored = null;
    }
  }
}
