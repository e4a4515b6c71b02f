package org.actornas.worker.scratch;

import org.actornas.protocol.status.Quality;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.worker.scratch.model.CellShape;
import org.actornas.worker.scratch.model.WeightSet;

/**
 * The result of training a cell from scratch: the weights with the best score on the validation
 * split.
 *
 * @param weights the best weights, or the best averages if averaging had started
 * @param maxHiddenNorm maximum L2 norm of each row of h_t; infinity for no limit
 * @param seed the seed of the initial weights and of dropout
 * @param epochs the number of epochs; the last one may be incomplete
 */
public record TrainedCell(
    CellShape shape,
    WeightSet weights,
    float maxHiddenNorm,
    Scores scores,
    long seed,
    int epochs,
    EndReason ended) {

  /**
   * The scores of the weights, with corpus statistics for context.
   *
   * @param valid the score on the validation split
   * @param test the score on the test split
   * @param streams the number of parallel streams for both scores
   * @param unigramPerplexity the perplexity of a model that knows only word frequencies, on the
   *     validation split
   * @param unknownWords the shares of unknown words in the text
   */
  public record Scores(
      SplitScore valid,
      SplitScore test,
      int streams,
      double unigramPerplexity,
      UnknownWords unknownWords) {}

  /** Rates the model by its validation perplexity. */
  public Quality quality() {
    return Quality.of(
        scores.valid().perplexity(), scores.unigramPerplexity(), shape.sizes().vocabulary());
  }
}
