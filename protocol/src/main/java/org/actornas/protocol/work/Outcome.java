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
  record Trained(double loss, int minibatches, int dropped, StreamCursor next) implements Outcome {}

  /**
   * Result of {@link Work.Evaluate}, {@link Work.Score} and {@link Work.TrainFromScratch}.
   *
   * @param perplexities the perplexity of each architecture, in request order; empty if a program
   *     has evaluated the architectures
   * @param tokens the mean number of tokens evaluated per architecture
   * @param weightsVersion the version of the store when the worker pulled the weights
   * @param reports the program's report on each architecture, in request order; empty if there was
   *     no program
   * @param gradients the gradients of the loss with respect to the weights that DARTS gives to the
   *     choices. The gradients of all architectures are concatenated. Empty if the strategy does
   *     not need gradients
   */
  record Evaluated(
      List<Double> perplexities,
      long tokens,
      long weightsVersion,
      List<Report> reports,
      List<Double> gradients)
      implements Outcome {
    /** The result of a failed training run. */
    public static final Evaluated FAILED = new Evaluated(List.of(Double.POSITIVE_INFINITY), 0, 0);

    public Evaluated {
      perplexities = List.copyOf(perplexities);
      reports = List.copyOf(reports);
      gradients = List.copyOf(gradients);
    }

    /** Result of an evaluation with shared weights. */
    public Evaluated(List<Double> perplexities, long tokens, long weightsVersion) {
      this(perplexities, tokens, weightsVersion, List.of(), List.of());
    }

    /** Result of an evaluation by a program. */
    public static Evaluated byProgram(List<Report> reports) {
      return new Evaluated(List.of(), 0, 0, reports, List.of());
    }

    /** The number of evaluated architectures. */
    public int size() {
      return Math.max(perplexities.size(), reports.size());
    }

    /** The gradients of an architecture. */
    public List<Double> gradients(int index) {
      int choices = gradients.size() / size();
      return gradients.subList(index * choices, (index + 1) * choices);
    }

    /** The perplexity of an architecture; NaN if a program has evaluated it. */
    public double perplexity(int index) {
      return perplexities.isEmpty() ? Double.NaN : perplexities.get(index);
    }
  }
}
