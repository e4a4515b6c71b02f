package org.actornas.recurrent.scratch;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.actornas.recurrent.cell.Regularization;
import org.actornas.recurrent.cell.WeightsShape;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.corpus.CorpusException;
import org.actornas.recurrent.corpus.Split;
import org.actornas.recurrent.form.NodeForm;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.scratch.model.AdamRecipe;
import org.actornas.recurrent.scratch.model.CellShape;

/**
 * The settings of a training run from scratch.
 *
 * @param weightsRange the bound r of the initial weights, which are uniform in [-r, r]
 * @param descent the settings for the learning rate and for weight averaging
 * @param limits the conditions that end the training
 * @param testStreams the number of parallel streams used to score the validation and test splits
 * @param seed the seed of the initial weights and of dropout
 */
public record ScratchSettings(
    Sizes sizes,
    float weightsRange,
    Regularization regularization,
    Descent descent,
    Limits limits,
    int testStreams,
    long seed) {

  /**
   * The sizes of the model and of a minibatch.
   *
   * @param embedding the embedding size E. If it equals the hidden size, the softmax reuses the
   *     embedding matrix
   * @param hidden the hidden size H
   * @param batch B, the number of parallel streams in a minibatch
   * @param steps T, the number of time steps to backpropagate through
   * @param parameters the most weights; 0 for no bound. With a bound the shape is projected, and a
   *     size of 0 follows from the bound
   * @param memory see {@link WeightsShape#memory}
   */
  public record Sizes(
      int embedding, int hidden, int batch, int steps, int parameters, boolean memory) {
    /** The sizes of a model without bound and memory. */
    public Sizes(int embedding, int hidden, int batch, int steps) {
      this(embedding, hidden, batch, steps, 0, false);
    }

    /** E. Unless it is given, it balances the embedding and the cell within the bound. */
    public int embeddingFor(int vocabulary) {
      if (embedding > 0) {
        return embedding;
      }
      // A large vocabulary takes two thirds of the bound. With a small one, E grows as H does.
      double balanced = parameters / (1.5 * vocabulary + 2.6 * Math.sqrt(parameters));
      return (int) Math.max(1, Math.min(balanced, vocabulary / 2.0));
    }

    /** The number of tokens in a minibatch. */
    public long tokens() {
      return (long) batch * steps;
    }
  }

  /**
   * The settings of stochastic gradient descent. When validation stops improving, the trainer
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
   * @param adamW empty for SGD
   */
  public record Descent(
      float learningRate,
      float decay,
      int decayAfterEpoch,
      boolean decayOnPlateau,
      int averageAfter,
      Optional<AdamRecipe> adamW) {
    /** SGD. */
    public Descent(
        float learningRate,
        float decay,
        int decayAfterEpoch,
        boolean decayOnPlateau,
        int averageAfter) {
      this(learningRate, decay, decayAfterEpoch, decayOnPlateau, averageAfter, Optional.empty());
    }

    /** AdamW. Its rate falls with each step, so the end of an epoch changes nothing. */
    public Descent(float learningRate, AdamRecipe recipe) {
      this(learningRate, 1, 0, false, 0, Optional.of(recipe));
    }

    Descent at(float rate) {
      return new Descent(rate, decay, decayAfterEpoch, decayOnPlateau, averageAfter, adamW);
    }
  }

  /**
   * The limits of a training run. Training ends as soon as any limit is reached.
   *
   * @param maxEpochs the maximum number of epochs
   * @param patience the maximum number of epochs in a row that do not improve the validation
   *     perplexity; 0 for no limit. The count is reset when averaging starts
   * @param timeBudget the maximum time. When time runs out, the trainer cuts the epoch short and
   *     validates the weights
   */
  public record Limits(int maxEpochs, int patience, Optional<Duration> timeBudget) {
    /** The limits of a training whose caller ends it. */
    public static final Limits NONE = new Limits(Integer.MAX_VALUE, 0, Optional.empty());

    boolean isOutOfTime(double seconds) {
      return timeBudget.filter(budget -> seconds >= budget.toNanos() / 1e9).isPresent();
    }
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
  public ScratchSettings within(Limits other) {
    return new ScratchSettings(
        sizes, weightsRange, regularization, descent, other, testStreams, seed);
  }

  /** The weights of a cell with these sizes. */
  public CellShape shape(RecurrentCell cell, NodeForm nodeForm, Corpus corpus) {
    return shape(cell, nodeForm, corpus.vocabulary().size());
  }

  public CellShape shape(RecurrentCell cell, NodeForm nodeForm, int vocabulary) {
    int embedding = sizes.embeddingFor(vocabulary);
    WeightsShape ofCell =
        new WeightsShape(vocabulary, embedding, Math.max(1, sizes.hidden()), cell.nodes(), nodeForm)
            .withMemory(sizes.memory())
            .with(cell.parts());
    WeightsShape given = cell.parts().lstm() ? ofCell.asLstm() : ofCell;
    if (sizes.hidden() == 0) {
      return new CellShape(cell, given).filling(embedding, sizes.parameters());
    }
    return new CellShape(
        cell,
        sizes.parameters() == 0 || given.tied()
            ? given
            : given.projecting(embedding, sizes.hidden()));
  }

  /** Returns a copy with the values that the finals have chosen. Other names are ignored. */
  public ScratchSettings with(Map<String, Double> chosen) {
    int embedding =
        Choice.EMBEDDING_SIZE.in(chosen).map(Double::intValue).orElse(sizes.embedding());
    return new ScratchSettings(
        new Sizes(
            embedding,
            sizes.hidden(),
            sizes.batch(),
            sizes.steps(),
            sizes.parameters(),
            sizes.memory()),
        weightsRange,
        new Regularization(
            Choice.DROPOUT
                .in(chosen)
                .map(regularization.dropouts()::shiftedTo)
                .orElse(regularization.dropouts()),
            regularization.penalties(),
            regularization.maxHiddenNorm(),
            regularization.maxGradientNorm()),
        Choice.LEARNING_RATE.in(chosen).map(Double::floatValue).map(descent::at).orElse(descent),
        limits,
        testStreams,
        seed);
  }

  /** Returns a copy whose initial learning rate is multiplied by a factor. */
  public ScratchSettings slowed(float factor) {
    Descent slower = descent.at(factor * descent.learningRate());
    return new ScratchSettings(
        sizes, weightsRange, regularization, slower, limits, testStreams, seed);
  }
}
