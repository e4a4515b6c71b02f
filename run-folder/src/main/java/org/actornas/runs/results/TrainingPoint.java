package org.actornas.runs.results;

import java.util.List;
import java.util.Optional;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.work.Report;

/**
 * A point on the learning curve of a model in the final stage, and a line of training.jsonl. It
 * tells either of some steps or of a validation. The other numbers are NaN.
 *
 * @param finalist the name of the model, as in the log
 * @param minibatches the position in its training. It goes back after a lost lease or a divergence
 * @param total the planned length of its training
 * @param loss the mean training loss since the previous such point
 * @param tokensPerSecond the speed of all its workers together
 * @param validation the main objective at the end of a lease
 * @param minibatchesPerSecond the minibatches that all its workers read in a second
 */
public record TrainingPoint(
    String finalist,
    long minibatches,
    long total,
    double loss,
    double learningRate,
    double tokensPerSecond,
    double validation,
    double minibatchesPerSecond) {
  private static final String MINIBATCHES = "training_minibatches";
  private static final String TOTAL = "training_planned_minibatches";
  private static final String LOSS = "training_loss";
  private static final String RATE = "training_learning_rate";
  private static final String SPEED = "training_tokens_per_second";
  private static final String PACE = "training_minibatches_per_second";

  /** Reads the {@link #metrics} in a status, which names no model. Empty until one trains. */
  public static Optional<TrainingPoint> in(Standing now) {
    List<Report.NamedNumber> all = now.metrics();
    double minibatches = Report.NamedNumber.find(all, MINIBATCHES);
    return Double.isNaN(minibatches)
        ? Optional.empty()
        : Optional.of(
            new TrainingPoint(
                "",
                (long) minibatches,
                (long) Report.NamedNumber.find(all, TOTAL),
                Report.NamedNumber.find(all, LOSS),
                Report.NamedNumber.find(all, RATE),
                Report.NamedNumber.find(all, SPEED),
                Double.NaN,
                Report.NamedNumber.find(all, PACE)));
  }

  public static TrainingPoint ofValidation(
      String finalist, long minibatches, long total, double value) {
    return new TrainingPoint(
        finalist, minibatches, total, Double.NaN, Double.NaN, Double.NaN, value, Double.NaN);
  }

  /** The numbers for a status. */
  public List<Report.NamedNumber> metrics() {
    return List.of(
        new Report.NamedNumber(MINIBATCHES, (double) minibatches),
        new Report.NamedNumber(TOTAL, (double) total),
        new Report.NamedNumber(LOSS, loss),
        new Report.NamedNumber(RATE, learningRate),
        new Report.NamedNumber(SPEED, tokensPerSecond),
        new Report.NamedNumber(PACE, minibatchesPerSecond));
  }

  /** Whether the point ends a lease. Its validation is NaN if the model has diverged. */
  public boolean endsLease() {
    return Double.isNaN(loss) && Double.isNaN(learningRate);
  }

  public boolean belongsToYardstick() {
    return finalist.startsWith("yardstick");
  }
}
