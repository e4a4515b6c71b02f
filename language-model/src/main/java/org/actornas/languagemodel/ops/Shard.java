package org.actornas.languagemodel.ops;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A range of a minibatch's streams. Streams do not depend on each other, so several threads can
 * each compute one shard. A shard that has all streams returns arrays without copying them.
 *
 * @param from the first stream of the shard
 * @param to the stream after the last one
 * @param batch the number of streams in the whole minibatch, B
 * @param usesAllCores whether the host's work on this shard may take all cores, as it may for a GPU
 */
public record Shard(int from, int to, int batch, boolean usesAllCores) {
  private static final int STREAMS_OF_PIECE = 16;

  public Shard(int from, int to, int batch) {
    this(from, to, batch, false);
  }

  public Shard onAllCores() {
    return new Shard(from, to, batch, true);
  }

  /** Passes ranges of this shard's rows, which begin at 0, to an action. They may run at once. */
  public void inPieces(Consumer<IntStream> action) {
    if (usesAllCores) {
      divide(streams(), 1 + (streams() - 1) / STREAMS_OF_PIECE).parallelStream()
          .forEach(piece -> action.accept(IntStream.range(piece.from, piece.to)));
    } else {
      action.accept(IntStream.range(0, streams()));
    }
  }

  /**
   * Divides streams evenly into {@code count} shards. If there are fewer streams, each stream is a
   * shard.
   */
  public static List<Shard> divide(int batch, int count) {
    int shards = Math.min(batch, count);
    return IntStream.range(0, shards)
        .mapToObj(i -> new Shard(i * batch / shards, (i + 1) * batch / shards, batch))
        .toList();
  }

  /** Returns the number of this shard's streams. */
  public int streams() {
    return to - from;
  }

  /** Returns the fraction of all streams that this shard has. */
  public float fraction() {
    return (float) streams() / batch;
  }

  /** Returns this shard's rows of a row-major matrix that has one row per stream. */
  public float[] rows(float[] matrix) {
    if (streams() == batch) {
      return matrix;
    }
    int columns = matrix.length / batch;
    return Arrays.copyOfRange(matrix, from * columns, to * columns);
  }

  /** Returns this shard's columns of a time-major [T, B] array. */
  public int[] tokens(int[] timeMajor) {
    if (streams() == batch) {
      return timeMajor;
    }
    int steps = timeMajor.length / batch;
    int streams = streams();
    int[] tokens = new int[steps * streams];
    for (int step = 0; step < steps; step++) {
      System.arraycopy(timeMajor, step * batch + from, tokens, step * streams, streams);
    }
    return tokens;
  }
}
