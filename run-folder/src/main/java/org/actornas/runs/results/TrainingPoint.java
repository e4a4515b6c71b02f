package org.actornas.runs.results;

import java.util.List;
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
 */
public record TrainingPoint(
    String finalist,
    long minibatches,
    long total,
    double loss,
    double learningRate,
    double tokensPerSecond,
    double validation) {

  public static TrainingPoint ofValidation(
      String finalist, long minibatches, long total, double value) {
    return new TrainingPoint(
        finalist, minibatches, total, Double.NaN, Double.NaN, Double.NaN, value);
  }

  /** The numbers for a status. */
  public List<Report.NamedNumber> metrics() {
    return List.of(
        new Report.NamedNumber("training_minibatches", (double) minibatches),
        new Report.NamedNumber("training_planned_minibatches", (double) total),
        new Report.NamedNumber("training_loss", loss),
        new Report.NamedNumber("training_learning_rate", learningRate),
        new Report.NamedNumber("training_tokens_per_second", tokensPerSecond));
  }
}
