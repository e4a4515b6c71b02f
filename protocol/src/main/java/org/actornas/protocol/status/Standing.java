package org.actornas.protocol.status;

import java.util.Map;

/**
 * The progress of a search in numbers. The mean of no values is NaN.
 *
 * @param epoch the current epoch, from 1
 * @param epochs the number of epochs of the search
 * @param phase the current phase, such as {@code shared} or {@code controller}
 * @param done the number of steps of this phase that are done: minibatches, updates or candidates
 * @param total the number of steps of this phase
 * @param trainLoss the mean training loss of this epoch so far, nats per token
 * @param bufferCapacity the largest number of entries; 0 if the strategy has no memory buffer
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
    return metrics.containsKey("best_reward"); // only programs have this metric
  }

  /**
   * The part of the validation split on which the perplexity of the best cell was measured: {@code
   * whole-split} or {@code minibatch}.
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
