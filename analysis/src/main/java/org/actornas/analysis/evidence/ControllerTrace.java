package org.actornas.analysis.evidence;

import java.util.List;
import org.actornas.protocol.architecture.Architecture;

/**
 * The states and probabilities that a controller's LSTM computed for some architectures. The
 * architectures were either sampled by the LSTM or fed to it. Callers must not change the arrays.
 *
 * @param architectures the n architectures
 * @param finalHidden the hidden state from which the last decision was drawn, with one row per
 *     architecture and one column per hidden unit
 * @param argmaxProbabilities the probability of the most likely choice, with one row per
 *     architecture and one column per decision. It is NaN where a decision is inactive
 */
@SuppressWarnings("ArrayRecordComponent")
public record ControllerTrace(
    List<Architecture> architectures, double[][] finalHidden, double[][] argmaxProbabilities) {

  static final ControllerTrace NONE =
      new ControllerTrace(List.of(), new double[0][], new double[0][]);

  public ControllerTrace {
    architectures = List.copyOf(architectures);
    if (architectures.size() != finalHidden.length
        || architectures.size() != argmaxProbabilities.length) {
      throw new IllegalArgumentException(
          "a trace has %d architectures, %d hidden states and %d rows of probabilities; the three numbers must be equal"
              .formatted(architectures.size(), finalHidden.length, argmaxProbabilities.length));
    }
  }

  /** The number of architectures. */
  public int size() {
    return architectures.size();
  }
}
