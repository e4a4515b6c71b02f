package org.actornas.recurrent.corpus;

import java.nio.IntBuffer;

/**
 * A minibatch of B text streams with T time steps each. The layout is time-major: element {@code t
 * * B + b} is step t of stream b.
 *
 * @param steps the number of time steps, T
 * @param batch the number of streams, B
 * @param inputs the ids of the input tokens, [T*B]
 * @param targets the token that follows each input, [T*B]
 * @param history the text before the minibatch, from which a model may copy
 */
@SuppressWarnings("ArrayRecordComponent") // read-only by convention, to avoid copies
public record Minibatch(int steps, int batch, int[] inputs, int[] targets, History history) {
  /** The tokens before the first input of each stream. */
  @FunctionalInterface
  public interface History {
    /**
     * Returns the text before a stream, which ends just before its first input. Do not change it.
     */
    IntBuffer of(int stream);
  }

  /** A minibatch at the beginning of a text. */
  public Minibatch(int steps, int batch, int[] inputs, int[] targets) {
    this(steps, batch, inputs, targets, stream -> IntBuffer.allocate(0));
  }

  public Minibatch {
    if (inputs.length != steps * batch || targets.length != steps * batch) {
      throw new IllegalArgumentException(
          "a minibatch of %d x %d has %d inputs and %d targets"
              .formatted(steps, batch, inputs.length, targets.length));
    }
  }
}
