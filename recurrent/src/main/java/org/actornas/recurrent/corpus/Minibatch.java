package org.actornas.recurrent.corpus;

/**
 * A minibatch of B text streams with T time steps each. The layout is time-major: element {@code t
 * * B + b} is step t of stream b.
 *
 * @param steps the number of time steps, T
 * @param batch the number of streams, B
 * @param inputs the ids of the input tokens, [T*B]
 * @param targets the token that follows each input, [T*B]
 */
@SuppressWarnings("ArrayRecordComponent") // read-only by convention, to avoid copies
public record Minibatch(int steps, int batch, int[] inputs, int[] targets) {
  public Minibatch {
    if (inputs.length != steps * batch || targets.length != steps * batch) {
      throw new IllegalArgumentException(
          "a minibatch of %d x %d has %d inputs and %d targets"
              .formatted(steps, batch, inputs.length, targets.length));
    }
  }
}
