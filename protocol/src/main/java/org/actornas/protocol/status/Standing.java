package org.actornas.protocol.status;

import java.util.List;
import java.util.stream.Stream;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report.NamedNumber;

/**
 * The progress of a search in numbers. A mean is NaN if there is nothing to average.
 *
 * @param epoch the current epoch, from 1
 * @param epochs the number of epochs of the search
 * @param phase the current phase, such as {@code shared} or {@code controller}
 * @param done the number of steps completed in this phase. A step is a minibatch, a controller step
 *     or a candidate, depending on the phase
 * @param total the number of steps of this phase
 * @param trainLoss the mean training loss of this epoch so far
 * @param bufferCapacity the capacity of the memory buffer; 0 if the strategy has none
 * @param metrics the current values of metrics, named like their columns in epochs.csv
 * @param remainingSeconds the estimated time until the search ends; NaN if there is no estimate
 */
public record Standing(
    int epoch,
    int epochs,
    String phase,
    int done,
    int total,
    double trainLoss,
    int bufferCapacity,
    Objectives objectives,
    List<NamedNumber> metrics,
    double remainingSeconds) {

  public Standing {
    metrics = List.copyOf(metrics);
  }

  /** The progress without an estimate of the time left. */
  public Standing(
      int epoch,
      int epochs,
      String phase,
      int done,
      int total,
      double trainLoss,
      int bufferCapacity,
      Objectives objectives,
      List<NamedNumber> metrics) {
    this(
        epoch,
        epochs,
        phase,
        done,
        total,
        trainLoss,
        bufferCapacity,
        objectives,
        metrics,
        Double.NaN);
  }

  public Standing withRemaining(double seconds) {
    return new Standing(
        epoch, epochs, phase, done, total, trainLoss, bufferCapacity, objectives, metrics, seconds);
  }

  /** Returns this progress with further metrics. */
  public Standing plus(List<NamedNumber> further) {
    List<NamedNumber> all = Stream.concat(metrics.stream(), further.stream()).toList();
    return new Standing(
        epoch,
        epochs,
        phase,
        done,
        total,
        trainLoss,
        bufferCapacity,
        objectives,
        all,
        remainingSeconds);
  }

  /** Whether the best value is that of a finalist, and not of the shared weights. */
  public boolean bestIsOfFinalist() {
    return phase.equals("finals") && done > 0;
  }

  /**
   * The validation data used to measure the best architecture: {@code whole-split} or {@code
   * minibatch}.
   */
  public String bestMeasuredOn() {
    boolean isScored =
        switch (phase) {
          case "derivation" -> done > 0;
          case "retraining", "finals", "done" -> true;
          default -> false;
        };
    return isScored ? "whole-split" : "minibatch";
  }
}
