package org.actornas.strategies.proposal;

import org.actornas.protocol.architecture.Architecture;

/**
 * A sampled architecture, and how likely its decisions were. D is the number of decisions, and H
 * the number of hidden units. Do not change the arrays.
 *
 * @param architecture the sample
 * @param logProbabilities the natural log of each choice's probability given the earlier choices,
 *     [D]. It is 0 for a decision with one choice
 * @param entropies the entropy of each decision's distribution in nats, [D]. It is 0 for a decision
 *     with one choice
 * @param argmaxProbabilities the probability of each decision's most likely choice, [D]
 * @param finalHidden the LSTM's hidden state after it has read all decisions but the last, [H]. The
 *     array is empty for a strategy without a policy network
 * @param isReplacement whether the search has chosen it, because the strategy repeated itself
 */
@SuppressWarnings("ArrayRecordComponent")
public record SampledArchitecture(
    Architecture architecture,
    float[] logProbabilities,
    float[] entropies,
    float[] argmaxProbabilities,
    float[] finalHidden,
    boolean isReplacement) {

  /** Returns these probabilities for another architecture in the same bins. */
  public SampledArchitecture of(Architecture other) {
    return new SampledArchitecture(
        other, logProbabilities, entropies, argmaxProbabilities, finalHidden, isReplacement);
  }

  public SampledArchitecture asReplacement() {
    return new SampledArchitecture(
        architecture, logProbabilities, entropies, argmaxProbabilities, finalHidden, true);
  }

  /** The log probability of the whole architecture, in nats. */
  public double logProbability() {
    return sum(logProbabilities);
  }

  /** The sum of the decisions' entropies, in nats. ENAS calls it the entropy of a cell. */
  public double entropy() {
    return sum(entropies);
  }

  private static double sum(float[] values) {
    double sum = 0;
    for (float value : values) {
      sum += value;
    }
    return sum;
  }
}
