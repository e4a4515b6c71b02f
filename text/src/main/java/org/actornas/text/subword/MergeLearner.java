package org.actornas.text.subword;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * Learns byte pairs (Sennrich et al., 2016): the most frequent pair of neighbouring tokens becomes
 * a new token, again and again. Of equally frequent pairs, that with the lowest ids wins.
 */
final class MergeLearner {
  /** The sample has this many bytes for each token of the vocabulary, within the two bounds. */
  private static final int SAMPLE_PER_TOKEN = 512;

  private static final int LEAST_SAMPLE = 4 << 20;
  private static final int MOST_SAMPLE = 8 << 20;

  /** The number of evenly spread places from which the sample is taken. */
  private static final int PLACES = 512;

  /** A distinct piece of the sample, as the tokens that it consists of so far. */
  private static final class Piece {
    final int[] tokens;
    int length;
    int count;

    Piece(String bytes) {
      tokens = bytes.chars().toArray();
      length = tokens.length;
    }
  }

  /** How often a pair occurs, and the pieces that have had it. */
  private static final class Occurrences {
    final List<Piece> pieces = new ArrayList<>(1);
    int count;
  }

  /** A pair with the count that it had when it was queued. The count can only have fallen since. */
  private record Queued(Merge pair, int count) {}

  private final Map<Merge, Occurrences> pairs = new HashMap<>();
  private final List<Merge> unqueued = new ArrayList<>();
  private final PriorityQueue<Queued> queue =
      new PriorityQueue<>(
          Comparator.comparingInt(Queued::count).reversed().thenComparing(Queued::pair));

  private MergeLearner(Collection<Piece> pieces) {
    for (Piece piece : pieces) {
      for (int i = 1; i < piece.length; i++) {
        add(piece.tokens[i - 1], piece.tokens[i], piece);
      }
    }
  }

  /** Returns the merges for a vocabulary of this size, or fewer if no further pair occurs twice. */
  static List<Merge> learn(byte[] text, int size) {
    long sample = Math.max(LEAST_SAMPLE, Math.min(MOST_SAMPLE, (long) SAMPLE_PER_TOKEN * size));
    MergeLearner learner = new MergeLearner(pieces(text, (int) sample));
    List<Merge> merges = new ArrayList<>();
    while (Subwords.BYTES + merges.size() < size) {
      Optional<Merge> best = learner.mostFrequent();
      if (best.isEmpty()) {
        break;
      }
      learner.merge(best.get(), Subwords.BYTES + merges.size());
      merges.add(best.get());
    }
    return merges;
  }

  private static Collection<Piece> pieces(byte[] text, int sample) {
    Map<String, Piece> pieces = new HashMap<>();
    int at = 0;
    for (long place = 0; place < PLACES; place++) {
      long from = place * text.length / PLACES;
      at = Math.max(at, PreTokenizer.characterStart(text, (int) from));
      while (at < Math.min(text.length, from + sample / PLACES)) {
        int end = PreTokenizer.end(text, at);
        pieces.computeIfAbsent(
                new String(text, at, end - at, StandardCharsets.ISO_8859_1), Piece::new)
            .count++;
        at = end;
      }
    }
    return pieces.values();
  }

  private Optional<Merge> mostFrequent() {
    unqueued.forEach(this::enqueue);
    unqueued.clear();
    for (Queued first = queue.poll(); first != null; first = queue.poll()) {
      if (first.count == occurrences(first.pair).count) {
        return Optional.of(first.pair);
      }
      enqueue(first.pair);
    }
    return Optional.empty();
  }

  private void enqueue(Merge pair) {
    int count = occurrences(pair).count;
    if (count > 1) {
      queue.add(new Queued(pair, count));
    }
  }

  /** Replaces a pair by a new token, and counts the pairs with its neighbours anew. */
  private void merge(Merge pair, int token) {
    Occurrences merged = occurrences(pair);
    for (Piece piece : merged.pieces) {
      int[] tokens = piece.tokens;
      int kept = 0;
      int i = 0;
      while (i < piece.length) {
        if (i + 1 == piece.length || tokens[i] != pair.left() || tokens[i + 1] != pair.right()) {
          tokens[kept++] = tokens[i++];
          continue;
        }
        if (kept > 0) {
          occurrences(new Merge(tokens[kept - 1], pair.left())).count -= piece.count;
          add(tokens[kept - 1], token, piece);
        }
        i += 2;
        if (i < piece.length) {
          occurrences(new Merge(pair.right(), tokens[i])).count -= piece.count;
          add(token, tokens[i], piece);
        }
        tokens[kept++] = token;
      }
      piece.length = kept;
    }
    pairs.remove(pair);
  }

  private void add(int left, int right, Piece piece) {
    Merge pair = new Merge(left, right);
    Occurrences known = pairs.computeIfAbsent(pair, first -> new Occurrences());
    if (known.pieces.isEmpty()) {
      unqueued.add(pair);
    }
    known.pieces.add(piece);
    known.count += piece.count;
  }

  private Occurrences occurrences(Merge pair) {
    return Objects.requireNonNull(pairs.get(pair));
  }
}
