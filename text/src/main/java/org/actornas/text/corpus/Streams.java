package org.actornas.text.corpus;

import java.nio.IntBuffer;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A text that is divided into B contiguous streams of equal length, which are read in parallel. The
 * caller tracks the position. Position k of a stream has token k as input and token k + 1 as
 * target.
 *
 * <p>The history of a minibatch is all the text before it, including the earlier streams. So a
 * model that copies has its whole window, wherever a lease or an evaluation begins.
 */
public final class Streams {
  private final int[] tokens;
  private final int batch;
  private final int tokensPerStream; // L
  private final IntBinaryOperator history; // its length, by stream and position
  private final @Nullable Corpus corpus;
  private final boolean isTraining;

  /**
   * @param tokens the token ids; the caller must not modify the array afterwards
   * @param batch the number of streams, B
   * @throws IllegalArgumentException if there are fewer than 2B tokens, because each stream needs
   *     an input and a target
   */
  public Streams(int[] tokens, int batch) {
    this(tokens, batch, null, false);
  }

  /**
   * @param corpus has the training text that a model may look up
   * @param isTraining whether the tokens are that text
   */
  Streams(int[] tokens, int batch, @Nullable Corpus corpus, boolean isTraining) {
    this(
        tokens,
        batch,
        corpus,
        isTraining,
        (stream, position) -> stream * (tokens.length / batch) + position);
  }

  private Streams(
      int[] tokens,
      int batch,
      @Nullable Corpus corpus,
      boolean isTraining,
      IntBinaryOperator history) {
    if (batch < 1 || tokens.length / batch < 2) {
      throw new IllegalArgumentException(
          "%d tokens are too few for %d streams. Each needs two or more."
              .formatted(tokens.length, batch));
    }
    this.tokens = tokens;
    this.batch = batch;
    this.tokensPerStream = tokens.length / batch;
    this.history = history;
    this.corpus = corpus;
    this.isTraining = isTraining;
  }

  /** Returns these streams as separate texts, whose history begins with their own first token. */
  public Streams apart() {
    return new Streams(tokens, batch, corpus, isTraining, (stream, position) -> position);
  }

  /**
   * Returns the streams from one index to before another, as separate texts. They must not be
   * training text.
   */
  public Streams some(int from, int to) {
    int[] own = Arrays.copyOfRange(tokens, from * tokensPerStream, to * tokensPerStream);
    return new Streams(own, to - from, corpus, false).apart();
  }

  /**
   * Like {@link #apart}, but the streams also take turns in losing their history, once in a period.
   */
  public Streams forgetting(int period) {
    return new Streams(
        tokens,
        batch,
        corpus,
        isTraining,
        (stream, position) ->
            (int) Math.min(position, (position + (long) stream * period / batch) % period));
  }

  /** The number of streams, B. */
  public int batch() {
    return batch;
  }

  /**
   * The number of positions in each stream. A stream of L tokens has L - 1 positions, because its
   * last token has no target.
   */
  public int length() {
    return tokensPerStream - 1;
  }

  /** The number of tokens left over after dividing the text into equal streams; less than B. */
  public int leftOut() {
    return tokens.length - batch * tokensPerStream;
  }

  /** The number of targets in a full pass over all streams. */
  public int targets() {
    return batch * length();
  }

  /** The targets of a full pass, stream by stream. */
  IntStream allTargets() {
    return IntStream.range(0, batch * tokensPerStream)
        .filter(at -> at % tokensPerStream > 0)
        .map(at -> tokens[at]);
  }

  /**
   * Returns a minibatch that starts at {@code position}.
   *
   * @param position 0 to {@link #length} - 1
   * @param steps the number of time steps; the minibatch is shorter if the streams end first
   */
  public Minibatch at(int position, int steps) {
    if (position < 0 || position >= length() || steps < 1) {
      throw new IndexOutOfBoundsException(
          "%d steps from position %d of %d".formatted(steps, position, length()));
    }
    int taken = Math.min(steps, length() - position);
    int[] inputs = new int[taken * batch];
    int[] targets = new int[taken * batch];
    for (int stream = 0; stream < batch; stream++) {
      int from = stream * tokensPerStream + position;
      for (int step = 0; step < taken; step++) {
        inputs[step * batch + stream] = tokens[from + step];
        targets[step * batch + stream] = tokens[from + step + 1];
      }
    }
    return new Minibatch(
        taken, batch, inputs, targets, new Before(this, position), new BitSet(), taken < steps);
  }

  private record Before(Streams text, int position) implements Minibatch.History {
    @Override
    public IntBuffer of(int stream) {
      int length = text.history.applyAsInt(stream, position);
      return IntBuffer.wrap(text.tokens, start(stream) - length, length).slice();
    }

    @Override
    public Optional<Minibatch.Place> inText(int stream) {
      return Optional.of(new Minibatch.Place(text.tokens, start(stream)));
    }

    @Override
    public TextIndex index() {
      return text.corpus == null ? Minibatch.History.super.index() : text.corpus.index();
    }

    @Override
    public int place(int stream) {
      return text.isTraining ? start(stream) : TextIndex.ELSEWHERE;
    }

    private int start(int stream) {
      return stream * text.tokensPerStream + position;
    }
  }

  /** The number of minibatches in one pass. */
  public int minibatchCount(int steps) {
    return minibatchCount(tokens.length, batch, steps);
  }

  /** The number of minibatches in one pass over some tokens; 0 if they are too few. */
  public static int minibatchCount(int tokens, int batch, int steps) {
    int length = Math.max(0, tokens / batch - 1);
    return (length + steps - 1) / steps;
  }

  /**
   * Returns the minibatches of one pass, which cover every target exactly once. The last one may be
   * shorter. The list creates minibatches on demand.
   */
  public List<Minibatch> pass(int steps) {
    int count = minibatchCount(steps);
    return new AbstractList<>() {
      @Override
      public Minibatch get(int index) {
        return at(index * steps, steps);
      }

      @Override
      public int size() {
        return count;
      }
    };
  }
}
