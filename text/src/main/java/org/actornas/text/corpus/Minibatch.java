package org.actornas.text.corpus;

import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;

/**
 * A minibatch of B text streams with T time steps each. The layout is time-major: element {@code t
 * * B + b} is step t of stream b.
 *
 * @param steps the number of time steps, T
 * @param batch the number of streams, B
 * @param inputs the ids of the input tokens, [T*B]
 * @param targets the token that follows each input, [T*B]
 * @param history the text before the minibatch, from which a model may copy
 * @param withoutWindow the streams that may copy only their last few tokens, as a model does when
 *     it writes
 * @param isCutShort whether the text has ended before the usual number of steps
 */
@SuppressWarnings("ArrayRecordComponent") // read-only by convention, to avoid copies
public record Minibatch(
    int steps,
    int batch,
    int[] inputs,
    int[] targets,
    History history,
    BitSet withoutWindow,
    boolean isCutShort) {
  /** A place in a text that never changes. */
  public record Place(int[] text, int index) {}

  /** The text that a model may read besides the inputs. */
  @FunctionalInterface
  public interface History {
    /**
     * Returns the text before a stream, which ends just before its first input. Do not change it.
     */
    IntBuffer of(int stream);

    /** Returns the same text as far as a model may copy it, with -1 for each other token. */
    default IntBuffer window(int stream) {
      return of(stream);
    }

    /**
     * Returns the place of a stream's first input, if its window and its inputs are of one text.
     */
    default Optional<Place> inText(int stream) {
      return Optional.empty();
    }

    /** Returns the index of the training text, in which a model may look up its contexts. */
    default TextIndex index() {
      throw new IllegalStateException("this text belongs to no corpus, so it has no index");
    }

    /** Returns the place of a stream's first input in the training text, if it is from there. */
    default int place(int stream) {
      return TextIndex.ELSEWHERE;
    }
  }

  public Minibatch(int steps, int batch, int[] inputs, int[] targets, History history) {
    this(steps, batch, inputs, targets, history, new BitSet(), false);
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

  /** Whether another minibatch has the same tokens, from the same place of the same text. */
  public boolean isSame(Minibatch other) {
    return history.equals(other.history)
        && batch == other.batch
        && withoutWindow.equals(other.withoutWindow)
        && Arrays.equals(inputs, other.inputs)
        && Arrays.equals(targets, other.targets);
  }

  /**
   * Returns a copy in which a share of the streams has no window to copy from.
   *
   * @param turn moves the choice of those streams; a number that grows by 1 with each minibatch
   */
  public Minibatch droppingWindows(float share, long turn) {
    BitSet hidden = new BitSet();
    for (int stream = 0; stream < batch; stream++) {
      double count = (double) turn + stream;
      hidden.set(stream, Math.floor((count + 1) * share) > Math.floor(count * share));
    }
    return new Minibatch(steps, batch, inputs, targets, history, hidden, isCutShort);
  }
}
