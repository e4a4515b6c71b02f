package org.actornas.text.corpus;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.IntStream;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.NumberText;

/**
 * The contexts of a training text in sorted order, so that a model can look up what has followed
 * similar ones. The context of a place is its token and those before it, the latest first. Before
 * the beginning of the text, the first token repeats. The index takes 8 bytes per token. Immutable.
 */
public final class TextIndex {
  /** The number of tokens by which contexts are compared. */
  public static final int CONTEXT = 12;

  /** The most tokens of an index. Of a longer text, it has evenly spread passages. */
  public static final int MOST_TOKENS = 32_000_000;

  /** The place of a context that is not from the training text. */
  public static final int ELSEWHERE = -1;

  /** Like {@link #ELSEWHERE}, for a text that any other one may have preceded. */
  public static final int EXCERPT = -2;

  private static final int INTS_OF_CACHE_LINE = 16;
  private static final int PASSAGES = 1000;
  private static final int PLACE_BITS = 25;
  private static final int LENGTH_BITS = 4;
  private static final int LENGTH_MASK = (1 << LENGTH_BITS) - 1;

  /** The surroundings of a place reach this far in both directions, or over 2 % of a short text. */
  private static final int SURROUNDINGS = 6400;

  private final int wholeLength;
  private final int[] text;
  private final int tokenBits;

  /** Each place that has a successor, ordered by its context, and then by itself. */
  private final int[] order;

  /**
   * The successor of each place in the order, and in the low bits the number of tokens that its
   * context shares with the one before. So reading the neighbours needs no access to the text.
   */
  private final int[] entries;

  /** Where the contexts that end with each token begin in the order, [V+1]. */
  private final int[] starts;

  /**
   * @param tokens at least two; the caller must not change the array
   * @param most the most tokens to index, a multiple of 1,000 up to {@link #MOST_TOKENS}
   */
  public TextIndex(int[] tokens, int vocabulary, int most) {
    this.wholeLength = tokens.length;
    this.text = tokens.length <= most ? tokens : passages(tokens, most);
    this.tokenBits = Integer.SIZE - Integer.numberOfLeadingZeros(vocabulary - 1);
    this.order = new int[text.length - 1];
    this.entries = new int[order.length];
    this.starts = new int[vocabulary + 1];
    sortByLastToken();
    IntStream.range(0, vocabulary).parallel().forEach(this::complete);
  }

  /** Restores an index from its {@link #text} and its {@link #order}, which saves the sorting. */
  public TextIndex(int[] text, int[] order, int vocabulary) {
    this.wholeLength = text.length;
    this.text = text;
    this.tokenBits = 0;
    this.order = order;
    this.entries = new int[order.length];
    this.starts = new int[vocabulary + 1];
    findStarts();
    IntStream.range(0, vocabulary).parallel().forEach(this::writeEntries);
  }

  private static int[] passages(int[] tokens, int most) {
    int[] sample = new int[most];
    int length = most / PASSAGES;
    for (int passage = 0; passage < PASSAGES; passage++) {
      int from = passage * (tokens.length / PASSAGES);
      System.arraycopy(tokens, from, sample, passage * length, length);
    }
    return sample;
  }

  /** Returns the place in the indexed text that is nearest before a place of the whole text. */
  private int indexed(int place) {
    if (text.length == wholeLength) {
      return place;
    }
    int length = text.length / PASSAGES;
    int stride = wholeLength / PASSAGES;
    return place / stride * length + Math.min(place % stride, length - 1);
  }

  private void findStarts() {
    for (int place = 0; place < order.length; place++) {
      starts[text[place] + 1]++;
    }
    Arrays.parallelPrefix(starts, Integer::sum);
  }

  private void sortByLastToken() {
    findStarts();
    int[] next = starts.clone();
    for (int place = 0; place < order.length; place++) {
      order[next[text[place]]++] = place;
    }
  }

  /** Sorts the contexts that end with a token, and writes their entries. */
  private void complete(int token) {
    sort(starts[token], starts[token + 1], 1);
    writeEntries(token);
  }

  private void writeEntries(int token) {
    for (int rank = starts[token]; rank < starts[token + 1]; rank++) {
      int shared = 0;
      while (rank > starts[token]
          && shared < CONTEXT
          && before(order[rank], shared) == before(order[rank - 1], shared)) {
        shared++;
      }
      entries[rank] = text[order[rank] + 1] << LENGTH_BITS | shared;
    }
  }

  /** Sorts a range whose contexts share some tokens, by as many further ones as fit into a long. */
  private void sort(int from, int to, int shared) {
    if (to - from < 2 || shared == CONTEXT) {
      return;
    }
    int compared = Math.min(CONTEXT, shared + (Long.SIZE - 1 - PLACE_BITS) / tokenBits);
    long[] keys = new long[to - from];
    for (int i = 0; i < keys.length; i++) {
      long key = 0;
      for (int back = shared; back < compared; back++) {
        key = key << tokenBits | before(order[from + i], back);
      }
      keys[i] = key << PLACE_BITS | order[from + i];
    }
    Arrays.sort(keys);
    int equalSince = 0;
    for (int i = 0; i < keys.length; i++) {
      order[from + i] = (int) (keys[i] & ((1 << PLACE_BITS) - 1));
      if (i + 1 == keys.length || keys[i] >> PLACE_BITS != keys[i + 1] >> PLACE_BITS) {
        sort(from + equalSince, from + i + 1, compared);
        equalSince = i + 1;
      }
    }
  }

  private int before(int place, int back) {
    return text[Math.max(0, place - back)];
  }

  public int vocabulary() {
    return starts.length - 1;
  }

  /**
   * Describes what a model with a lookup contains, as in "its training text (2,838,000 tokens, 22.7
   * MB with the index)".
   *
   * @param tokens the length of the training split
   */
  public static String contents(int tokens) {
    int indexed = Math.min(tokens, MOST_TOKENS);
    return String.format(
        Locale.ROOT,
        "%sits training text (%,d tokens, %s with the index)",
        indexed < tokens ? "a sample of " : "",
        indexed,
        size(bytes(tokens)));
  }

  /** The bytes of a training split of so many tokens, with its index. */
  public static double bytes(int tokens) {
    return 2.0 * Integer.BYTES * Math.min(tokens, MOST_TOKENS);
  }

  /** Writes a number of bytes, as in "22.7 MB". */
  public static String size(double bytes) {
    return bytes < 1e6
        ? (int) Math.ceil(bytes / 1e3) + " kB"
        : NumberText.decimal(bytes / 1e6, 1) + " MB";
  }

  /** The indexed tokens. Do not change the array. */
  public int[] text() {
    return text;
  }

  /** The places of the {@link #text} in the order of their contexts. Do not change the array. */
  public int[] order() {
    return order;
  }

  /**
   * Finds the matches of a context: its neighbours in the order that end with the same token, up to
   * half of them on each side. Returns their number.
   *
   * <p>A place of the training text gets the matches that it would have without its surroundings.
   * Otherwise a model would learn to trust matches that a new text lacks.
   *
   * @param tokens has the context, with -1 for a missing token
   * @param last the index of the context's latest token
   * @param rank see {@link #ranks}
   * @param place the place of that token in the training text, {@link #ELSEWHERE} or {@link
   *     #EXCERPT}
   * @param successors receives the token that has followed each match. Its length limits the
   *     matches
   * @param lengths receives the number of tokens that each match shares with the context
   */
  public int match(int[] tokens, int last, int rank, int place, int[] successors, int[] lengths) {
    if (place == EXCERPT) {
      return matchExcerpt(tokens, last, rank, successors, lengths);
    }
    int from = starts[tokens[last]];
    int to = starts[tokens[last] + 1];

    int centre = place == ELSEWHERE ? 0 : indexed(place);
    int reach =
        place == ELSEWHERE ? -1 : Math.max(CONTEXT, Math.min(SURROUNDINGS, text.length / 50));
    int found = 0;
    int length = rank > from ? shared(tokens, last, order[rank - 1]) : 0;
    for (int at = rank - 1; at >= from && found < successors.length / 2; at--) {
      if (Math.abs(order[at] - centre) > reach) {
        successors[found] = entries[at] >>> LENGTH_BITS;
        lengths[found++] = length;
      }
      length = Math.min(length, entries[at] & LENGTH_MASK);
    }
    int most = found + successors.length / 2;
    for (int at = rank; at < to && found < most; at++) {
      length =
          at == rank
              ? shared(tokens, last, order[at])
              : Math.min(length, entries[at] & LENGTH_MASK);
      if (Math.abs(order[at] - centre) > reach) {
        successors[found] = entries[at] >>> LENGTH_BITS;
        lengths[found++] = length;
      }
    }
    return found;
  }

  /**
   * At the beginning of a text, a context is short, and many places may have all of it. Its
   * neighbours would only be those after the lowest tokens, which often go on in one rare way. So
   * it gets an even sample of them.
   */
  private int matchExcerpt(int[] tokens, int last, int rank, int[] successors, int[] lengths) {
    int[] highest = Arrays.copyOfRange(tokens, last + 1 - CONTEXT, last + 1);
    int missing = 0;
    while (highest[missing] < 0) {
      highest[missing++] = vocabulary();
    }
    long places = missing == 0 ? 0 : ranks(highest)[0] - rank;
    if (places <= successors.length / 2) {
      return match(tokens, last, rank, ELSEWHERE, successors, lengths);
    }
    int found = (int) Math.min(places, successors.length);
    for (int i = 0; i < found; i++) {
      successors[i] = entries[rank + (int) (i * places / found)] >>> LENGTH_BITS;
      lengths[i] = CONTEXT - missing;
    }
    return found;
  }

  /**
   * Returns the number of lower contexts for each token that has a whole context before it. The
   * binary searches run in step, so that their reads from memory overlap.
   */
  public int[] ranks(int[] tokens) {
    int first = CONTEXT - 1;
    int[] low = new int[tokens.length - first];
    int[] high = new int[low.length];
    int[] places = new int[low.length];
    int[] second = new int[low.length]; // the token before each place
    int widest = 0;
    for (int i = 0; i < low.length; i++) {
      low[i] = starts[tokens[first + i]];
      high[i] = starts[tokens[first + i] + 1];
      widest = Math.max(widest, high[i] - low[i]);
    }
    for (; widest > 0; widest /= 2) {
      for (int i = 0; i < low.length; i++) {
        places[i] = order[Math.min(order.length - 1, (low[i] + high[i]) >>> 1)];
      }
      for (int i = 0; i < low.length; i++) {
        second[i] = before(places[i], 1);
      }
      for (int i = 0; i < low.length; i++) {
        int middle = (low[i] + high[i]) >>> 1;
        int wanted = tokens[first + i - 1];
        boolean isLower =
            low[i] < high[i]
                && (second[i] == wanted
                    ? isLower(places[i], tokens, first + i)
                    : second[i] < wanted);
        low[i] = isLower ? middle + 1 : low[i];
        high[i] = isLower ? high[i] : middle;
      }
    }
    return low;
  }

  /**
   * Reads the neighbours of some ranks into the processor's cache. These reads overlap, and those
   * of {@link #match} would wait for each other. Store the result, or the compiler removes the
   * reads.
   */
  public int preload(int[] ranks, int matches) {
    int sum = 0;
    for (int rank : ranks) {
      int end = Math.min(order.length, rank + matches / 2);
      for (int at = Math.max(0, rank - matches / 2); at < end; at += INTS_OF_CACHE_LINE) {
        sum += order[at] + entries[at];
      }
    }
    return sum;
  }

  private boolean isLower(int place, int[] tokens, int last) {
    int shared = shared(tokens, last, place);
    return shared < CONTEXT && before(place, shared) < tokens[last - shared];
  }

  /** Counts the tokens that two contexts with the same latest token share. */
  private int shared(int[] tokens, int last, int place) {
    int shared = 1;
    while (shared < CONTEXT && before(place, shared) == tokens[last - shared]) {
      shared++;
    }
    return shared;
  }

  /** Returns the note that a model contains something of its text. */
  public static Diagnostic note(String contents) {
    return Diagnostic.note(
        "model-contains-text",
        "The model contains %s, so share it only with those who may read the text."
            .formatted(contents));
  }

  /** Returns that note for a text whose size is unknown. */
  public static Diagnostic note() {
    return note("its training text");
  }
}
