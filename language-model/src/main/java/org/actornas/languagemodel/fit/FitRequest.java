package org.actornas.languagemodel.fit;

import java.time.Duration;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.SearchSettings;

/**
 * A new search whose sizes a recipe chooses.
 *
 * @param fitsVocabulary whether the size of the vocabulary is open too
 * @param time what the budget leaves once the text is read; 0 if there is no budget of time
 */
public record FitRequest(
    TextSurvey text,
    boolean fitsVocabulary,
    Duration time,
    ExpectedWorkers workers,
    OpenKeys open,
    Lengths lengths,
    Scoring scoring) {
  /**
   * The length of the search without a budget of time.
   *
   * @param planned the minibatches of the winner
   */
  public record Lengths(SearchSettings schedule, FinalsPlan.Limits finals, long planned) {}

  /**
   * How the configuration scores a model.
   *
   * @param batch the streams of a minibatch from which a reward is computed
   * @param splitStreams the streams in which the final candidates read the validation split
   * @param mostTokens the limit on each split that is scored; 0 for none
   */
  public record Scoring(int batch, int splitStreams, int mostTokens) {}

  public boolean isTimed() {
    return !time.isZero();
  }
}
