package org.actornas.languagemodel.cell;

import static org.actornas.languagemodel.cell.Copying.MATCHES;
import static org.actornas.languagemodel.cell.Copying.RECENT;

import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;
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
    int steps = minibatch.steps();
    this.recent = new int[shard.streams() * (RECENT - 1 + steps)];
    this.tokens = new int[shard.streams() * steps * MATCHES];
    this.kinds = new int[tokens.length];
    if (window > 0) {
      shard.inPieces(
          rows -> {
            Finder finder = new Finder(minibatch, window, vocabulary);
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
    private final int[] text; // of one stream
    private final int[] earlier; // the previous place of the same token in the text, or -1
    private final int[] latest; // the last place of each token
    private final int[] ranks = new int[MATCHES]; // of one input's matches, the highest first
    private int found;

    Finder(Minibatch minibatch, int window, int vocabulary) {
      this.minibatch = minibatch;
      this.window = window;
      int longest =
          IntStream.range(0, minibatch.batch())
              .map(stream -> minibatch.history().window(stream).limit())
              .max()
              .orElse(0);
      this.text = new int[before(Math.min(window, longest + 1)) + minibatch.steps()];
      this.earlier = new int[text.length];
      this.latest = new int[vocabulary + 1];
    }

    void find(int stream, int row) {
      int steps = minibatch.steps();
      int length = RECENT - 1 + steps;
      read(stream);
      System.arraycopy(text, text.length - length, recent, row * length, length);
      boolean hasWindow = !minibatch.withoutWindow().get(stream);
      for (int step = 0; hasWindow && step < steps; step++) {
        match(text.length - steps + step, (row * steps + step) * MATCHES);
      }
    }

    private void read(int stream) {
      int before = text.length - minibatch.steps();
      IntBuffer history = minibatch.history().window(stream);
      int known = Math.min(before, history.limit());
      history.get(history.limit() - known, text, before - known, known);
      for (int step = 0; step < minibatch.steps(); step++) {
        text[before + step] = minibatch.inputs()[step * minibatch.batch() + stream];
      }
      Arrays.fill(text, 0, before - known, 0);
      Arrays.fill(earlier, 0, before - known, -1);
      Arrays.fill(latest, -1);
      for (int at = before - known; at < text.length; at++) {
        int token = ++text[at];
        earlier[at] = latest[token];
        latest[token] = token == 0 ? -1 : at;
      }
    }

    /** Writes the matches of the input at a place of the text. */
    private void match(int now, int first) {
      int oldest = Math.max(1, now - window);
      found = 0;
      for (int at = earlier[now]; at >= oldest; at = earlier[at]) {
        offer(now, at);
      }
      // The contexts that differ in their last token have lower patterns.
      int start = found < MATCHES ? earlier[now - 1] : -1;
      for (int at = start; at + 1 >= oldest; at = earlier[at]) {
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
