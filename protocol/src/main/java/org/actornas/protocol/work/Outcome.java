package org.actornas.protocol.work;

import java.util.List;

/** The result of a finished lease. */
public sealed interface Outcome {

  /**
   * Result of {@link Work.TrainShared}.
   *
   * @param loss the mean loss of the applied minibatches, in nats per token; NaN if none was
   *     applied
   * @param minibatches the number of minibatches that were computed
   * @param dropped the number of these minibatches that were not applied, because the loss or the
   *     gradient was not finite
   * @param next the cursor after the last minibatch
   */
  record Trained(double loss, int minibatches, int dropped, StreamCursor next) implements Outcome {
    /** Returns the outcome as the controller receives it. */
    public Trained withoutCarry() {
      return new Trained(loss, minibatches, dropped, next.withoutCarry());
    }
  }

  /**
   * Result of all other work.
   *
   * @param reports the report on each architecture, in request order
   * @param tokens the mean number of tokens evaluated per architecture
   * @param weightsVersion the version of the store when the worker pulled the weights
   * @param gradients the gradients of the loss with respect to the weights that DARTS gives to the
   *     choices. The gradients of all architectures are concatenated. Empty if the strategy does
   *     not need gradients
   * @param untrained the minibatches that a {@link Work.TrainModel} has left, because it was asked
   *     to end early
   */
  record Evaluated(
      List<Report> reports,
      long tokens,
      long weightsVersion,
      List<Double> gradients,
      long untrained)
      implements Outcome {
    public Evaluated {
      reports = List.copyOf(reports);
      gradients = List.copyOf(gradients);
    }

    /** The result of a whole work. */
    public Evaluated(
        List<Report> reports, long tokens, long weightsVersion, List<Double> gradients) {
      this(reports, tokens, weightsVersion, gradients, 0);
    }

    /** A result without gradients. */
    public Evaluated(List<Report> reports, long tokens, long weightsVersion) {
      this(reports, tokens, weightsVersion, List.of());
    }

    /** A result that needed no shared weights. */
    public static Evaluated of(List<Report> reports) {
      return new Evaluated(reports, 0, 0);
    }

    /** Returns this result with some {@link #untrained} minibatches. */
    public Evaluated leaving(long minibatches) {
      return new Evaluated(reports, tokens, weightsVersion, gradients, minibatches);
    }

    /** The number of evaluated architectures. */
    public int size() {
      return reports.size();
    }

    /** The gradients of an architecture. */
    public List<Double> gradients(int index) {
      int choices = gradients.size() / size();
      return gradients.subList(index * choices, (index + 1) * choices);
    }

    /** One of the named numbers, for each architecture. */
    public List<Double> numbers(String name) {
      return reports.stream().map(report -> report.number(name)).toList();
    }
  }
}
