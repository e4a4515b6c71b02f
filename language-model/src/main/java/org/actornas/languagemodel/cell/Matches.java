package org.actornas.languagemodel.cell;

import static org.actornas.languagemodel.cell.Copying.MATCHES;
import static org.actornas.languagemodel.cell.Copying.RECENT;

import java.nio.IntBuffer;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.text.corpus.Minibatch;

/**
 * Finds the tokens that {@link Copying} can take from the text before each input. Its matches are
 * the tokens that followed the most similar contexts within the window.
 *
 * <p>The pattern of an earlier context has a bit for each of the last {@value #CONTEXT} tokens. The
 * bit is 1 if both contexts have the same token there, and the latest token has the highest bit. A
 * context counts if one of its last two tokens agrees. Higher patterns come first, then nearer
 * ones.
 *
 * <p>The search depends only on the text. It follows the occurrences of a token, so a long window
 * costs little. {@link CopySources#inGraph} finds the same matches for an exported model.
 */
public final class Matches {
  /** The number of tokens by which contexts are compared. */
  static final int CONTEXT = 8;

  /** The number of ranges of distances: 1, 2 to 3, 4 to 7, and so on. */
  static final int OCTAVES =
      Integer.SIZE - Integer.numberOfLeadingZeros(PartKind.COPYING.largest());

  private static final int SPAN = 1 << OCTAVES;

  /** [B, R-1+T]. Like all sources, they are ids plus 1, and 0 stands for no token. */
  final int[] recent;

  /** [B, T, M]. */
  public final int[] tokens;

  /**
   * The pattern of each match times {@link #OCTAVES}, plus the octave of its distance: [B, T, M].
   */
  public final int[] kinds;

  /**
   * @param window 0 to find nothing
   */
  public Matches(Minibatch minibatch, Shard shard, int window, int vocabulary) {
    this(minibatch, shard, window, vocabulary, new LinkedText.Cache());
  }

  Matches(Minibatch minibatch, Shard shard, int window, int vocabulary, LinkedText.Cache links) {
    int steps = minibatch.steps();
    this.recent = new int[shard.streams() * (RECENT - 1 + steps)];
    this.tokens = new int[shard.streams() * steps * MATCHES];
    this.kinds = new int[tokens.length];
    if (window > 0) {
      shard.inPieces(
          rows -> {
            Finder finder = new Finder(minibatch, window, vocabulary, links);
            rows.forEach(row -> finder.find(shard.from() + row, row));
          });
    }
  }

  /** The number of tokens before a minibatch that a model with this window reads. */
  static int before(int window) {
    return Math.max(RECENT, window + CONTEXT) - 1;
  }

  /** Searches one stream after another, on one thread. */
  private final class Finder {
    private final Minibatch minibatch;
    private final int window;
    private final int vocabulary;
    private final LinkedText.Cache links;
    private final int[] ranks = new int[MATCHES]; // of one input's matches, the highest first
    private int found;

    // of one stream:
    private int[] text = {};
    private int[] earlier = {};
    private int visible; // the first place that the stream may copy from

    Finder(Minibatch minibatch, int window, int vocabulary, LinkedText.Cache links) {
      this.minibatch = minibatch;
      this.window = window;
      this.vocabulary = vocabulary;
      this.links = links;
    }

    void find(int stream, int row) {
      int steps = minibatch.steps();
      int start = read(stream);
      int copied = Math.min(RECENT - 1, start - visible) + steps;
      System.arraycopy(
          text, start + steps - copied, recent, (row + 1) * (RECENT - 1 + steps) - copied, copied);
      boolean hasWindow = !minibatch.withoutWindow().get(stream);
      for (int step = 0; hasWindow && step < steps; step++) {
        match(start + step, (row * steps + step) * MATCHES);
      }
    }

    /** Turns to a stream, and returns the place of its first input. */
    private int read(int stream) {
      IntBuffer history = minibatch.history().window(stream);
      int known = Math.min(before(window), history.limit());
      Minibatch.Place start =
          minibatch.history().inText(stream).orElseGet(() -> joined(stream, history, known));
      LinkedText linked =
          links.covering(
              stream,
              start.text(),
              start.index() - known,
              start.index() + minibatch.steps(),
              vocabulary);
      text = linked.tokens;
      earlier = linked.earlier;
      visible = linked.placeOf(start.index() - known);
      return linked.placeOf(start.index());
    }

    /** Copies the last tokens of a history and the inputs into one text. */
    private Minibatch.Place joined(int stream, IntBuffer history, int known) {
      int[] whole = new int[known + minibatch.steps()];
      history.get(history.limit() - known, whole, 0, known);
      for (int step = 0; step < minibatch.steps(); step++) {
        whole[known + step] = minibatch.inputs()[step * minibatch.batch() + stream];
      }
      return new Minibatch.Place(whole, known);
    }

    /** Writes the matches of the input at a place of the text. */
    private void match(int now, int first) {
      int oldest = Math.max(visible, now - window);
      found = 0;
      for (int at = earlier[now]; at >= oldest; at = earlier[at]) {
        offer(now, at);
      }
      // The contexts that differ in their last token have lower patterns.
      int start = found < MATCHES && now > visible ? earlier[now - 1] : -1;
      for (int at = start; at >= visible && at + 1 >= oldest; at = earlier[at]) {
        if (text[at + 1] != text[now]) {
          offer(now, at + 1);
        }
      }
      for (int i = 0; i < found; i++) {
        int distance = SPAN - ranks[i] % SPAN;
        tokens[first + i] = text[now - distance + 1];
        kinds[first + i] = ranks[i] / SPAN * OCTAVES + 31 - Integer.numberOfLeadingZeros(distance);
      }
    }

    /** Keeps the context that ends at an earlier place, if it is among the best. */
    private void offer(int now, int at) {
      int pattern = 0;
      for (int back = 0; back < CONTEXT; back++) {
        int token = text[at - back];
        // 1 if the tokens are equal and not 0. A branch would often be predicted wrongly.
        pattern = 2 * pattern + ((((token ^ text[now - back]) - 1) & -token) >>> 31);
      }
      pattern &= -1 << Math.max(0, CONTEXT - 1 - (at - visible));
      int rank = pattern * SPAN + SPAN - (now - at);
      if (found == MATCHES && rank < ranks[MATCHES - 1]) {
        return;
      }
      int place = found < MATCHES ? found++ : MATCHES - 1;
      for (; place > 0 && ranks[place - 1] < rank; place--) {
        ranks[place] = ranks[place - 1];
      }
      ranks[place] = rank;
    }
  }
}
