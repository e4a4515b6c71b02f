package org.actornas.strategies.policy;

import java.util.Arrays;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.tensorflow.Feeds;
import org.tensorflow.Result;

/**
 * The output of the policy for R architectures, as row-major arrays.
 *
 * @param steps the number of decisions, D
 * @param hidden the number of hidden units, H
 * @param logProbabilities the log probability of each choice that was made, [D, R]
 * @param entropies the entropy of each decision, [D, R]
 * @param argmaxProbabilities the probability of each decision's most likely choice, [D, R]
 * @param finalHidden the last hidden state of the LSTM, [R, H]
 */
@SuppressWarnings("ArrayRecordComponent")
record DecisionColumns(
    int steps,
    int hidden,
    float[] logProbabilities,
    float[] entropies,
    float[] argmaxProbabilities,
    float[] finalHidden) {

  /** Copies the arrays from the first four tensors of a result. */
  static DecisionColumns read(int steps, int hidden, Result result) {
    return new DecisionColumns(
        steps,
        hidden,
        Feeds.array(result, 0),
        Feeds.array(result, 1),
        Feeds.array(result, 2),
        Feeds.array(result, 3));
  }

  /** Returns the output for one architecture. */
  SampledArchitecture of(int index, Architecture architecture) {
    return new SampledArchitecture(
        architecture,
        column(logProbabilities, index),
        column(entropies, index),
        column(argmaxProbabilities, index),
        Arrays.copyOfRange(finalHidden, index * hidden, (index + 1) * hidden),
        false);
  }

  private float[] column(float[] values, int index) {
    int width = values.length / steps;
    float[] column = new float[steps];
    for (int step = 0; step < steps; step++) {
      column[step] = values[step * width + index];
    }
    return column;
  }
}
