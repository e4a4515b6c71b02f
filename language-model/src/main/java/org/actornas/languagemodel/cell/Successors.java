package org.actornas.languagemodel.cell;

import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.TextIndex;

/**
 * Finds the tokens that {@link Lookup} offers for each input, and their features. Each match in the
 * training text votes for the token that has followed it. Its vote has the weight 1/n, where n is
 * the number of matches that are at least as long. The K tokens with the most weight are offered.
 *
 * <p>{@link ExportedSuccessors} finds the same tokens for an exported model.
 */
public final class Successors {
  /** The number of features of an offered token, F. */
  static final int FEATURES = 10;

  /** The integer that stands for the weight 1. Integers give the same order on all devices. */
  static final int WHOLE_VOTE = 2048;

  private static final int MOST_OFFERED = 32;

  /** The logarithms of all counts and weights. The weights of one length sum to 1 at most. */
  private static final float[] LOG = new float[WHOLE_VOTE * TextIndex.CONTEXT + 1];

  static {
    IntStream.range(1, LOG.length).forEach(i -> LOG[i] = (float) StrictMath.log(i));
  }

  /** [T*B, K]. They are ids plus 1, and 0 stands for no token. */
  public final int[] tokens;

  /** [T*B, K, F]. */
  public final float[] features;

  private final int offered;
  private final int columns;

  /**
   * @param matches 0 to find nothing
   */
  public Successors(Minibatch minibatch, Shard shard, int matches, int vocabulary) {
    this(minibatch, shard, matches, vocabulary, offered(matches));
  }

  /**
   * @param columns K, which may leave room for more tokens than are offered
   */
  Successors(Minibatch minibatch, Shard shard, int matches, int vocabulary, int columns) {
    this.columns = columns;
    this.offered = offered(matches);
    this.tokens = new int[minibatch.steps() * shard.streams() * columns];
    this.features = new float[tokens.length * FEATURES];
    if (matches > 0) {
      shard.inPieces(
          rows -> {
            Finder finder = new Finder(matches, vocabulary);
            rows.forEach(row -> finder.find(minibatch, shard, row));
          });
    }
  }

  /** The number of offered tokens, K. */
  static int offered(int matches) {
    return Math.max(1, Math.min(MOST_OFFERED, (int) (1.5 * Math.sqrt(matches))));
  }

  /** Returns the inputs of a stream, after the rest of the first one's context. */
  private static int[] read(Minibatch minibatch, int stream) {
    int before = TextIndex.CONTEXT - 1;
    int[] text = new int[before + minibatch.steps()];
    IntBuffer history = minibatch.history().of(stream);
    Arrays.setAll(
        text,
        at ->
            at >= before
                ? minibatch.inputs()[(at - before) * minibatch.batch() + stream]
                : before - at <= history.limit() ? history.get(history.limit() - before + at) : -1);
    return text;
  }

  /** Searches one stream after another, on one thread. */
  private final class Finder {
    // of one input, by match:
    private final int[] successors;
    private final int[] lengths;

    // by length:
    private final int[] asLong = new int[TextIndex.CONTEXT + 2];
    private final int[] voteOf = new int[TextIndex.CONTEXT + 1];

    // by token:
    private final int[] weights;
    private final int[] votes;
    private final int[] longest;

    private final int[] different;
    private final long[] best; // the weight and the id of each different token

    Finder(int matches, int vocabulary) {
      this.successors = new int[matches];
      this.lengths = new int[matches];
      this.different = new int[matches + 1];
      this.best = new long[matches];
      this.weights = new int[vocabulary];
      this.votes = new int[vocabulary];
      this.longest = new int[vocabulary];
    }

    void find(Minibatch minibatch, Shard shard, int row) {
      TextIndex index = minibatch.history().index();
      int[] text = read(minibatch, shard.from() + row);
      int[] ranks = index.ranks(text);
      different[0] = index.preload(ranks, successors.length); // overwritten before it is read
      int first = minibatch.history().place(shard.from() + row);
      for (int step = 0; step < minibatch.steps(); step++) {
        int place = first < 0 ? first : first + step;
        int found =
            index.match(
                text, TextIndex.CONTEXT - 1 + step, ranks[step], place, successors, lengths);
        offer(found, (step * shard.streams() + row) * columns);
      }
    }

    private void offer(int found, int first) {
      int top = weighLengths(found);
      int count = vote(found);
      int kept = keepBest(count);
      for (int i = 0; i < kept; i++) {
        int token = (int) best[i];
        int length = longest[token];
        int at = (first + i) * FEATURES;
        tokens[first + i] = token + 1;
        features[at] = 1;
        features[at + 1] = LOG[weights[token]] - LOG[WHOLE_VOTE / 8];
        features[at + 2] = LOG[votes[token]];
        features[at + 3] = LOG[length];
        features[at + 4] = Math.min(1, length - 1);
        features[at + 5] = LOG[top] - LOG[length];
        features[at + 6] = LOG[asLong[length]] - 2;
        features[at + 7] = Math.min(1, votes[token] - 1);
        features[at + 8] = LOG[count] - LOG[found];
        features[at + 9] = (float) weights[token] / WHOLE_VOTE;
      }
      for (int i = 0; i < count; i++) {
        weights[different[i]] = 0;
        votes[different[i]] = 0;
        longest[different[i]] = 0;
      }
    }

    /** Computes the weight of a vote for each length. Returns the greatest length. */
    private int weighLengths(int found) {
      Arrays.fill(asLong, 0);
      int top = 0;
      int end = 0;
      while (end < found) { // equal lengths come in runs
        int start = end;
        while (end < found && lengths[end] == lengths[start]) {
          end++;
        }
        asLong[lengths[start]] += end - start;
        top = Math.max(top, lengths[start]);
      }
      for (int length = top; length > 0; length--) {
        asLong[length] += asLong[length + 1];
        voteOf[length] = WHOLE_VOTE / asLong[length];
      }
      return top;
    }

    /** Sums the votes by token. Returns the number of different tokens. */
    private int vote(int found) {
      int count = 0;
      for (int i = 0; i < found; i++) {
        int token = successors[i];
        different[count] = token;
        count += (votes[token]++ - 1) >>> 31; // a branch would often be predicted wrongly
        weights[token] += voteOf[lengths[i]];
        longest[token] = Math.max(longest[token], lengths[i]);
      }
      return count;
    }

    /**
     * Moves the tokens with the most weight to the front, by quickselect, and returns their number.
     * Of two with the same weight, the higher id wins, which is usually the rarer token.
     */
    private int keepBest(int count) {
      for (int i = 0; i < count; i++) {
        best[i] = (long) weights[different[i]] << Integer.SIZE | different[i];
      }
      int from = 0;
      int to = count;
      while (from < offered && offered < to) {
        int pivot = partition(from, to);
        if (pivot < offered) {
          from = pivot + 1;
        } else {
          to = pivot;
        }
      }
      return Math.min(count, offered);
    }

    /**
     * Moves all of a range that are above its middle one before that one, without a branch. Returns
     * its new place.
     */
    private int partition(int from, int to) {
      int middle = (from + to) / 2;
      long pivot = best[middle];
      best[middle] = best[to - 1];
      int place = from;
      for (int i = from; i < to - 1; i++) {
        long one = best[i];
        best[i] = best[place];
        best[place] = one;
        place += (int) ((pivot - one) >>> 63);
      }
      best[to - 1] = best[place];
      best[place] = pivot;
      return place;
    }
  }
}
