package org.actornas.languagemodel.training;

import java.util.Optional;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.runs.Repetition;
import org.actornas.text.corpus.Quality;

/**
 * The result of training a model: the weights with the best score on the validation split.
 *
 * @param weights the weights from the best epoch. If averaging had started by then, these are the
 *     averaged weights
 * @param maxHiddenNorm the maximum L2 norm of each row of the hidden state; infinity for no limit
 * @param seed the seed of the initial weights and of dropout
 */
public record TrainedCell(
    CellShape shape,
    WeightSet weights,
    float maxHiddenNorm,
    Scores scores,
    long seed,
    Course course) {
  /**
   * How far the training went.
   *
   * @param epochs the number of epochs; the last one may be incomplete
   */
  public record Course(int epochs, EndReason ended, TrainingLength length) {}

  /**
   * The scores of the weights, with corpus statistics for context.
   *
   * @param valid the score on the validation split
   * @param test the score on the test split
   * @param streams the number of parallel streams for both scores
   * @param unigramPerplexity the validation perplexity of a model that knows only word frequencies
   * @param unknownWords the fraction of unknown words in each split
   * @param bits empty unless the text is raw
   */
  public record Scores(
      SplitScore valid,
      SplitScore test,
      int streams,
      double unigramPerplexity,
      UnknownWords unknownWords,
      Optional<BitsPerByte> bits,
      Repetition repetition) {}

  public int epochs() {
    return course.epochs();
  }

  public EndReason ended() {
    return course.ended();
  }

  /** Rates the model by its validation perplexity. */
  public Quality quality() {
    return Quality.of(
        scores.valid().perplexity(), scores.unigramPerplexity(), shape.sizes().vocabulary());
  }
}
