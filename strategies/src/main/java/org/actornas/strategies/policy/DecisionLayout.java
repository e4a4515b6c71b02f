package org.actornas.strategies.policy;

import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Maps the decisions of a search space to the policy's tensors. There are D decisions. C is the
 * largest number of choices; decisions with fewer choices are padded to C and masked.
 *
 * <p>Row 0 of the embedding is the learned start input. Then come the rows for the values of
 * decision 0, of decision 1, and so on. The last decision is never an input, so it has no rows.
 */
record DecisionLayout(SearchSpace space) {
  /** The row of the start input. */
  static final int START = 0;

  /** The value added to padding logits, so that their probability is exactly 0. */
  static final float MASKED = -1e9f;

  /** The most decisions for which training unrolls the LSTM. Every recurrent cell has fewer. */
  static final int MAX_UNROLLED = 128;

  /** The choices of a range are the numbers of its bins, so that they keep their order. */
  static DecisionLayout ofBins(SearchSpace space) {
    return new DecisionLayout(
        new SearchSpace(
            space.decisions().stream()
                .map(decision -> decision.range().isEmpty() ? decision : numbered(decision))
                .toList()));
  }

  private static SearchSpace.Decision numbered(SearchSpace.Decision range) {
    List<Object> bins =
        IntStream.range(0, range.choices().size()).<Object>mapToObj(bin -> bin).toList();
    return new SearchSpace.Decision(range.name(), bins, range.conditions());
  }

  /** Whether training uses a {@link FusedLstm}. */
  boolean isLong() {
    return decisions() > MAX_UNROLLED;
  }

  /** The number of decisions, D. */
  int decisions() {
    return space.size();
  }

  /** C, the largest number of choices that any decision has. */
  int width() {
    return space.maxChoices();
  }

  /** The embedding row of the first value of a decision. */
  int firstRow(int step) {
    int row = START + 1;
    for (int earlier = 0; earlier < step; earlier++) {
      row += space.choices(earlier);
    }
    return row;
  }

  /** The number of rows of the embedding. */
  int rows() {
    return firstRow(decisions() - 1);
  }

  /**
   * Returns the mask that is added to the logits, [D * C]: 0 for a choice, {@link #MASKED} for
   * padding.
   */
  float[] mask() {
    int width = width();
    float[] mask = new float[decisions() * width];
    for (int step = 0; step < decisions(); step++) {
      for (int value = space.choices(step); value < width; value++) {
        mask[step * width + value] = MASKED;
      }
    }
    return mask;
  }

  /** Returns the decisions of R architectures as one time-major array, [D * R]. */
  int[] decisionsOf(List<Architecture> architectures) {
    int count = architectures.size();
    int[] decisions = new int[decisions() * count];
    for (int column = 0; column < count; column++) {
      Architecture architecture = architectures.get(column);
      space.require(architecture);
      for (int step = 0; step < decisions(); step++) {
        decisions[step * count + column] = architecture.decision(step);
      }
    }
    return decisions;
  }

  /**
   * Returns the LSTM's inputs for teacher forcing as one time-major array, [D * count]. Each input
   * is the index of an embedding row. The first step reads the start input, and each later step
   * reads the previous decision.
   */
  int[] inputsOf(int[] decisions, int count) {
    int[] inputs = new int[decisions.length];
    int firstRow = START + 1;
    for (int step = 1; step < decisions(); step++) {
      for (int column = 0; column < count; column++) {
        inputs[step * count + column] = firstRow + decisions[(step - 1) * count + column];
      }
      firstRow += space.choices(step - 1);
    }
    return inputs;
  }
}
