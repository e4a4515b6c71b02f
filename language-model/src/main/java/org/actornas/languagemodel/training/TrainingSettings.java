package org.actornas.languagemodel.training;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.Sizing;
import org.actornas.languagemodel.training.model.TrainingMethod;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.CorpusException;
import org.actornas.text.corpus.Split;

/**
 * The settings of the training of one model.
 *
 * @param descent the settings for the learning rate and for weight averaging
 * @param limits the conditions that end the training
 * @param testStreams the number of parallel streams used to score the validation and test splits
 * @param seed the seed of the initial weights and of dropout
 */
public record TrainingSettings(
    Sizes sizes,
    Regularization regularization,
    Descent descent,
    Limits limits,
    int testStreams,
    long seed) {

  /**
   * The sizes of the model and of a minibatch.
   *
   * @param batch B, the number of parallel streams in a minibatch
   * @param steps T, the number of time steps to backpropagate through
   * @param memory see {@link WeightsShape#memory}
   */
  public record Sizes(Sizing sizing, int batch, int steps, boolean memory) {
    /** The sizes of a model without bound and memory. */
    public Sizes(int embedding, int hidden, int batch, int steps) {
      this(new Sizing.Given(embedding, hidden), batch, steps, false);
    }

    public Sizes withBatch(int streams) {
      return new Sizes(sizing, streams, steps, memory);
    }

    /** The number of tokens in a minibatch. */
    public long tokens() {
      return (long) batch * steps;
    }
  }

  /**
   * The method, and what the end of an epoch changes. When validation stops improving, the trainer
   * starts to keep a running average of the weights (NT-ASGD: Merity et al., "Regularizing and
   * Optimizing LSTM Language Models").
   *
   * @param learningRate the initial learning rate
   * @param decay the factor by which each decay multiplies the learning rate; 1 for no decay
   * @param decayAfterEpoch the epoch at which scheduled decay begins; 0 for no scheduled decay. The
   *     learning rate decays after this epoch and after every later one
   * @param decayOnPlateau whether the learning rate also decays after an epoch that did not improve
   *     the validation perplexity
   * @param averageAfter how many epochs in a row must fail to improve the validation perplexity
   *     before averaging starts; 0 disables averaging. During averaging, the learning rate is
   *     constant. The averaged weights are then used for scoring and export
   */
  public record Descent(
      float learningRate,
      float decay,
      int decayAfterEpoch,
      boolean decayOnPlateau,
      int averageAfter,
      TrainingMethod method) {
    /** A descent whose rate falls with each step, so that the end of an epoch changes nothing. */
    public Descent(float learningRate, TrainingMethod method) {
      this(learningRate, 1, 0, false, 0, method);
    }

    Descent at(float rate) {
      return new Descent(rate, decay, decayAfterEpoch, decayOnPlateau, averageAfter, method);
    }
  }

  /**
   * The limits of a training run. Training ends as soon as any limit is reached.
   *
   * @param maxEpochs the maximum number of epochs
   * @param patience the maximum number of epochs in a row that do not improve the validation
   *     perplexity; 0 for no limit. The count is reset when averaging starts
   * @param timeBudget the maximum time. The controller watches it, and not the trainer
   */
  public record Limits(int maxEpochs, int patience, Optional<Duration> timeBudget) {
    /** The limits of a training whose caller ends it. */
    public static final Limits NONE = new Limits(Integer.MAX_VALUE, 0, Optional.empty());
  }

  public Sizing sizing() {
    return sizes.sizing();
  }

  public TrainingMethod method() {
    return descent.method();
  }

  /**
   * Checks that a corpus is long enough for these settings.
   *
   * @throws CorpusException if a split is too short. The message names the file and the key
   */
  public void requireText(Corpus corpus) {
    corpus.requireStreams(Split.TRAIN, "from-scratch.batch-size", sizes.batch(), 1);
    corpus.requireStreams(Split.VALID, "from-scratch.score-streams", testStreams, 1);
    corpus.requireStreams(Split.TEST, "from-scratch.score-streams", testStreams, 1);
  }

  /** Returns a copy with the given limits. */
  public TrainingSettings within(Limits other) {
    return new TrainingSettings(sizes, regularization, descent, other, testStreams, seed);
  }

  /** The weights of a cell with these sizes. */
  public CellShape shape(RecurrentCell cell, NodeForm nodeForm, Corpus corpus) {
    return shape(cell, nodeForm, corpus.vocabulary().size());
  }

  public CellShape shape(RecurrentCell cell, NodeForm nodeForm, int vocabulary) {
    WeightsShape ofCell =
        new WeightsShape(vocabulary, 1, 1, cell.nodes(), nodeForm)
            .withMemory(sizes.memory())
            .with(cell.parts());
    return sizing().sized(new CellShape(cell, cell.parts().lstm() ? ofCell.asLstm() : ofCell));
  }

  /** Returns a copy with the values that the finals have chosen. Other names are ignored. */
  public TrainingSettings with(Map<String, Double> chosen) {
    Sizing sizing =
        Choice.EMBEDDING_SIZE
            .in(chosen)
            .map(Double::intValue)
            .map(sizing()::withEmbedding)
            .orElse(sizing());
    return new TrainingSettings(
        new Sizes(sizing, sizes.batch(), sizes.steps(), sizes.memory()),
        new Regularization(
            Choice.DROPOUT
                .in(chosen)
                .map(regularization.dropouts()::shiftedTo)
                .orElse(regularization.dropouts()),
            regularization.penalties(),
            regularization.maxHiddenNorm(),
            regularization.maxGradientNorm(),
            regularization.windowDropout()),
        Choice.LEARNING_RATE.in(chosen).map(Double::floatValue).map(descent::at).orElse(descent),
        limits,
        testStreams,
        seed);
  }

  public TrainingSettings with(Sizing sizing) {
    return new TrainingSettings(
        new Sizes(sizing, sizes.batch(), sizes.steps(), sizes.memory()),
        regularization,
        descent,
        limits,
        testStreams,
        seed);
  }

  /** Returns a copy whose initial learning rate is multiplied by a factor. */
  public TrainingSettings slowed(float factor) {
    Descent slower = descent.at(factor * descent.learningRate());
    return new TrainingSettings(sizes, regularization, slower, limits, testStreams, seed);
  }
}
