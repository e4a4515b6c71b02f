package org.actornas.languagemodel.cell;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A stretch of a text, in which each token points to its previous occurrence. It never changes. */
final class LinkedText {
  /**
   * The tokens, as ids plus 1. They follow {@link Matches#CONTEXT} zeros, which stand for no token.
   */
  final int[] tokens;

  /** The previous place of the same token in {@link #tokens}, or -1. */
  final int[] earlier;

  private final int[] text;
  private final int from;
  private final int to;

  LinkedText(int[] text, int from, int to, int vocabulary) {
    this.text = text;
    this.from = from;
    this.to = to;
    this.tokens = new int[Matches.CONTEXT + to - from];
    this.earlier = new int[tokens.length];
    System.arraycopy(text, from, tokens, Matches.CONTEXT, to - from);
    int[] latest = new int[vocabulary + 1];
    Arrays.fill(latest, -1);
    for (int at = Matches.CONTEXT; at < tokens.length; at++) {
      int token = ++tokens[at];
      earlier[at] = latest[token];
      latest[token] = token == 0 ? -1 : at;
    }
  }

  /** Converts an index of the text to a place in the arrays. */
  int placeOf(int index) {
    return Matches.CONTEXT + index - from;
  }

  /**
   * Keeps a stretch for each stream, which serves many minibatches. Linking a whole window for each
   * one would take longer than a GPU's step. Thread-safe.
   */
  static final class Cache {
    /** The tokens that are linked beyond a minibatch. */
    private static final int AHEAD = 1024;

    private final Map<Integer, LinkedText> byStream = new ConcurrentHashMap<>();

    /** Returns a stretch that has a range of a text. */
    @SuppressWarnings("ReferenceEquality") // a text is one array that never changes
    LinkedText covering(int stream, int[] text, int from, int to, int vocabulary) {
      LinkedText kept = byStream.get(stream);
      if (kept == null || kept.text != text || kept.from > from || kept.to < to) {
        kept = new LinkedText(text, from, Math.min(text.length, to + AHEAD), vocabulary);
        byStream.put(stream, kept);
      }
      return kept;
    }
  }
}
