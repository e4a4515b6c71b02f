package org.actornas.languagemodel.dropout;

/**
 * Dropout rates: the probability that an element becomes zero. The other elements are divided by (1
 * - rate). All time steps of a minibatch have the same mask. There is no dropout in evaluation.
 *
 * @param embedding the rate of word dropout, which zeroes whole rows of the embedding matrix
 * @param input the rate for the cell's input x_t, [B, E]
 * @param state the rate for the previous hidden state, before it is multiplied by the recurrent
 *     matrix, [B, H]
 * @param output the rate for the hidden state that enters the softmax layer, [B, H]
 * @param weights the rate for individual elements of the nodes' weight matrices, [H, C] each
 */
public record Dropouts(float embedding, float input, float state, float output, float weights) {
  public static final Dropouts NONE = new Dropouts(0, 0, 0, 0, 0);

  /** The usual rates beside one for the input and the output. */
  public static Dropouts around(double rate) {
    float main = (float) rate;
    return new Dropouts(main / 4, main, main / 2, main, 0);
  }

  /** Moves the output's rate to another one, and the other rates in their usual proportions. */
  public Dropouts shiftedTo(double rate) {
    Dropouts by = around((float) rate - output);
    return new Dropouts(
        sum(embedding, by.embedding),
        sum(input, by.input),
        sum(state, by.state),
        (float) rate,
        weights);
  }

  private static float sum(float rate, float change) {
    return change == 0 ? rate : Math.max(0, Math.min(0.9f, rate + change));
  }
}
