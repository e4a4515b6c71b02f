package org.actornas.languagemodel.engine;

import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.speed.TimeCharge;

/**
 * The settings of a worker's engine.
 *
 * @param model the sizes of the shared model and of its training minibatches
 * @param evaluationStreams the number of parallel streams in a validation minibatch
 * @param scoring how the final candidates are scored
 * @param evaluatesChoices whether an evaluation also computes a gradient for each possible choice.
 *     Some strategies need these gradients
 * @param sharesDepth whether the minibatches take turns with the depths of a cell
 */
public record EngineSettings(
    ModelSettings model,
    Cells cells,
    int evaluationStreams,
    Scoring scoring,
    boolean evaluatesChoices,
    Reward reward,
    boolean sharesDepth) {
  /**
   * The text on which final candidates are scored.
   *
   * @param streams the number of parallel streams of the validation split
   * @param minibatches the most that are read of them
   */
  public record Scoring(int streams, int minibatches) {}

  /**
   * The reward in a controller step is the scale divided by the perplexity, and less for a slow
   * model.
   */
  public record Reward(float scale, TimeCharge cost) {
    /** A perplexity of NaN counts as infinite. */
    double of(RecurrentCell cell, double perplexity) {
      return Double.isNaN(perplexity) ? 0 : scale / (perplexity * cost.handicap(cell));
    }
  }

  /** The nodes that count in a minibatch. Most finalists have two, so every other minibatch has. */
  int depthAt(long minibatch) {
    int nodes = model.shape().nodes();
    if (!sharesDepth || nodes <= 2) {
      return nodes;
    }
    return minibatch % 2 == 0 ? 2 : 3 + (int) (minibatch / 2 % (nodes - 2));
  }
}
