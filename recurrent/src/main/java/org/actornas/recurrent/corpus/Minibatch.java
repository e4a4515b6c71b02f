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
  /** The text that a model may read besides the inputs. */
  @FunctionalInterface
  public interface History {
    /**
     * Returns the text before a stream, which ends just before its first input. Do not change it.
     */
    IntBuffer of(int stream);

    /** Returns the index of the training text, in which a model may look up its contexts. */
    default TextIndex index() {
      throw new IllegalStateException("this text belongs to no corpus, so it has no index");
    }

    /** Returns the place of a stream's first input in the training text, if it is from there. */
    default int place(int stream) {
      return TextIndex.ELSEWHERE;
    }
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
