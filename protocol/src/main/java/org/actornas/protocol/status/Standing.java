package org.actornas.protocol.status;

import java.util.Map;

/**
 * The progress of a search in numbers. A mean is NaN if there is nothing to average.
 *
 * @param epoch the current epoch, from 1
 * @param epochs the number of epochs of the search
 * @param phase the current phase, such as {@code shared} or {@code controller}
 * @param done the number of steps completed in this phase. A step is a minibatch, an update or a
 *     candidate, depending on the phase
 * @param total the number of steps of this phase
 * @param trainLoss the mean training loss of this epoch so far, in nats per token
 * @param bufferCapacity the capacity of the memory buffer; 0 if the strategy has none
 * @param metrics the current values of metrics, keyed by column name in epochs.csv
 */
public record Standing(
    int epoch,
    int epochs,
    String phase,
    int done,
    int total,
    double trainLoss,
    int bufferCapacity,
    Map<String, Number> metrics) {

  public Standing {
    metrics = Map.copyOf(metrics);
  }

  /** Whether the architectures are evaluated by a program, instead of with shared weights. */
  public boolean isByProgram() {
    return metrics.containsKey("best_reward"); // only searches with a program have this metric
  }

  /**
   * The validation data used to measure the best cell's perplexity: {@code whole-split} or {@code
   * minibatch}.
   */
  public String bestMeasuredOn() {
    boolean isScored =
        switch (phase) {
          case "derivation" -> done > 0;
          case "retraining", "done" -> true;
          default -> false;
        };
    return isScored ? "whole-split" : "minibatch";
  }
}
