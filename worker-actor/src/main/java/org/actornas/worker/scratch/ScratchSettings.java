package org.actornas.worker.scratch;

import java.time.Duration;
import java.util.Optional;
import org.actornas.worker.cell.Regularization;
import org.actornas.worker.corpus.Corpus;
import org.actornas.worker.corpus.CorpusException;
import org.actornas.worker.corpus.Split;

/**
 * The settings of a training run from scratch.
 *
 * @param weightsRange initial weights are uniform in [-range, range]
 * @param descent learning rate and averaging
 * @param limits when the training ends
 * @param testStreams S, the number of parallel streams in which the validation split and the test
 *     split are scored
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
   * @param embedding E. If E = H, the softmax uses the matrix of the embedding
   * @param hidden H
   * @param batch B, the number of parallel streams in a minibatch
   * @param steps T, the number of time steps to backpropagate through
   */
  public record Sizes(int embedding, int hidden, int batch, int steps) {}

  /**
   * The settings of stochastic gradient descent, which averages the weights towards the end
   * (NT-ASGD: Merity et al., "Regularizing and Optimizing LSTM Language Models").
   *
   * @param learningRate the initial learning rate
   * @param decay factor by which the learning rate decays; 1 for no decay
   * @param decayAfterEpoch the learning rate decays at the end of this epoch and of each later one;
   *     0 for never
   * @param decayOnPlateau whether the learning rate also decays after an epoch that did not improve
   *     the validation perplexity
   * @param averageAfter averaging starts when this many epochs in a row have not improved the
   *     validation perplexity; 0 for never. From then on, the learning rate stays the same, and the
   *     averages are scored and exported instead of the weights
   */
  public record Descent(
      float learningRate,
      float decay,
      int decayAfterEpoch,
      boolean decayOnPlateau,
      int averageAfter) {}

  /**
   * The limits of a training run. Training ends as soon as any limit is reached.
   *
   * @param maxEpochs the maximum number of epochs
   * @param patience the maximum number of epochs in a row that do not improve the validation
   *     perplexity. The count starts again when averaging starts. 0 for no limit
   * @param timeBudget the maximum time. When time runs out, the trainer cuts the epoch short and
   *     validates
   */
  public record Limits(int maxEpochs, int patience, Optional<Duration> timeBudget) {}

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
}
