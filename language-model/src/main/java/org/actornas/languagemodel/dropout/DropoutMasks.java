package org.actornas.languagemodel.dropout;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;

/**
 * The dropout masks of one minibatch. Each element is 0 with the probability {@code rate},
 * otherwise 1 / (1 - rate). If the rate is 0, the mask is empty.
 *
 * @param words the mask for the rows of the embedding matrix, [V]
 * @param input the mask for the cell's input, [B, E]
 * @param state the mask for the previous hidden state, [B, H]
 * @param output the mask for the cell's output, [B, H]
 * @param matrices one [H, C] mask for each node's weight matrix
 */
@SuppressWarnings("ArrayRecordComponent") // nobody writes to the arrays, and copies would cost time
public record DropoutMasks(
    float[] words, float[] input, float[] state, float[] output, List<float[]> matrices) {

  /**
   * Draws the masks for a step of training. The same {@code counter} always gives the same masks.
   */
  public static DropoutMasks draw(
      CounterRandom random, long counter, Dropouts rates, WeightsShape shape, int batch) {
    RandomGenerator draws = random.at(Purpose.DROPOUT, counter);
    return new DropoutMasks(
        mask(draws, rates.embedding(), shape.vocabulary()),
        mask(draws, rates.input(), batch * shape.embedding()),
        mask(draws, rates.state(), batch * shape.hidden()),
        mask(draws, rates.output(), batch * shape.hidden()),
        IntStream.range(0, shape.nodes())
            .mapToObj(node -> mask(draws, rates.weights(), shape.hidden() * shape.cellColumns()))
            .toList());
  }

  private static float[] mask(RandomGenerator draws, float rate, int size) {
    if (rate == 0) {
      return new float[0];
    }
    float[] mask = new float[size];
    float kept = 1 / (1 - rate);
    for (int i = 0; i < size; i++) {
      mask[i] = draws.nextFloat() < rate ? 0 : kept;
    }
    return mask;
  }

  /** Returns the word dropout mask of each token, [T*B]. */
  float[] wordsAt(int[] tokens) {
    float[] masks = new float[tokens.length];
    for (int i = 0; i < tokens.length; i++) {
      masks[i] = words[tokens[i]];
    }
    return masks;
  }
}
