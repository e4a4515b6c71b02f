package org.actornas.text.corpus;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Locale;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.actornas.text.compact.HashCounts;
import org.actornas.text.compact.PieceHash;
import org.actornas.text.subword.Subwords;

/**
 * The {@link Lines} of a training split that repeat the validation or test split: equal lines, and
 * those of a long common passage. White space does not count, because another edition breaks its
 * lines elsewhere. The hash of a stored run depends on these rules, so they must never change.
 */
final class Copies {
  private static final String KEEP =
      "To keep the splits as they are, give --set corpus.splits=spread.";

  /** What occurs more often is a formula, such as a licence. A new text would have it too. */
  private static final int MOST_COPIES = 10;

  /** Shorter lines are equal by chance, unless most lines have copies. */
  private static final int SHORTEST_LINE = 16;

  /** Measured splits with fewer different lines may repeat them by their nature. */
  private static final int MANY_LINES = 500;

  /** They do if they have each line this often. */
  private static final int USES_OF_FORMULA = 4;

  /** One piece in eight is compared. Its hash chooses it, so that all texts choose the same. */
  private static final long SAMPLED = 7L << 40;

  /** A passage has this many compared pieces in a row, which makes about 150 bytes. */
  private static final int PIECES_OF_PASSAGE = 12;

  private static final double LEAST_REST = 0.1;

  private final HashCounts lines;
  private final HashCounts pieces;
  private final boolean hasOnlyFormulas;
  private final boolean testRepeatsValid;

  /** The numbers of the lines that are copies. */
  private final BitSet found = new BitSet();

  /** Receives the hashes of a text in their order. */
  private interface Hashes {
    /**
     * @param first the number of the line in which the piece begins
     * @param last that in which it ends
     */
    void piece(long hash, int first, int last);

    /**
     * @param length the bytes other than white space
     */
    void line(long hash, int number, int length);
  }

  private Copies(Lines train, Lines valid, Lines test) {
    Collector ofValid = new Collector(valid);
    Collector ofTest = new Collector(test);
    long[] validLines = ofValid.lineHashes.build().toArray();
    long[] testLines = ofTest.lineHashes.build().toArray();
    lines = new HashCounts(LongStream.concat(LongStream.of(validLines), LongStream.of(testLines)));
    pieces =
        new HashCounts(LongStream.concat(ofValid.pieceHashes.build(), ofTest.pieceHashes.build()));
    hasOnlyFormulas =
        lines.size() < MANY_LINES
            && validLines.length + testLines.length >= USES_OF_FORMULA * lines.size();
    testRepeatsValid = Arrays.equals(validLines, testLines);
    hash(train, new Counter());
  }

  /**
   * Finds the copies in a training split.
   *
   * @throws CorpusException if the splits cannot be made distinct
   */
  static Copies inTraining(String name, Lines train, Lines valid, Lines test) {
    Copies copies = new Copies(train, valid, test);
    if (copies.hasOnlyFormulas) {
      return copies;
    }
    if (copies.testRepeatsValid) {
      throw new CorpusException(
          "The validation and test splits of %s are the same text, which would choose the model and then test it. Give each a text of its own. %s"
              .formatted(name, KEEP));
    }
    int distinct = copies.lines.size();
    if (distinct >= MANY_LINES && 2 * copies.lines.above(MOST_COPIES) > distinct) {
      throw new CorpusException(
          "%s has most of its lines more than %d times, so a model would be tested on its training text. Remove the copies. %s"
              .formatted(name, MOST_COPIES, KEEP));
    }
    if (!copies.mark(train)) {
      throw new CorpusException(
          "The validation and test splits of %s repeat nearly all of its training split. Give them other text. %s"
              .formatted(name, KEEP));
    }
    return copies;
  }

  /**
   * Finds the lines of the measured splits that repeat the training split of an earlier model. The
   * numbers of the test split's lines follow those of the validation split's.
   *
   * @throws CorpusException if too few other lines are left
   */
  static BitSet inMeasured(String name, Lines earlier, Lines valid, Lines test) {
    Copies copies = new Copies(earlier, valid, test);
    Lines both =
        action -> {
          valid.forEach(action);
          test.forEach(action);
        };
    if (!copies.hasOnlyFormulas && !copies.mark(both)) {
      throw new CorpusException(
          "The first model has trained on nearly all of %s, so no new text is left to test it. Name only the new text, or a folder with your own train.txt, valid.txt and test.txt. %s"
              .formatted(name, KEEP));
    }
    return copies.found;
  }

  /** Finds the copies in a text, and returns whether enough other lines are left. */
  private boolean mark(Lines text) {
    Marker marker = new Marker(2 * lines.above(0) > lines.size() ? 1 : SHORTEST_LINE);
    hash(text, marker);
    return marker.copies() <= (1 - LEAST_REST) * marker.filled.cardinality();
  }

  /** A sentence on what is removed, after a space; empty if nothing is. */
  String sentence() {
    return found.isEmpty()
        ? ""
        : String.format(
            Locale.ROOT,
            " Left out of the training split, as copies of the other splits: %,d lines or documents.",
            found.cardinality());
  }

  /** Returns the raw training split without the copies. */
  byte[] removedFrom(byte[] train) {
    if (found.isEmpty()) {
      return train;
    }
    Rest rest = new Rest(train.length);
    PrimitiveIterator.OfInt numbers = numbers();
    Lines.of(train).forEach(line -> rest.add(line, found.get(numbers.nextInt())));
    return rest.text.toByteArray();
  }

  /** Returns the training split of words without the copies. */
  NumberedText removedFrom(NumberedText train) {
    if (found.isEmpty()) {
      return train;
    }
    NumberedText.Builder rest = new NumberedText.Builder(train.name());
    PrimitiveIterator.OfInt numbers = numbers();
    Lines.forEachOfWords(
        train,
        words -> {
          if (!found.get(numbers.nextInt())) {
            words.forEach(rest::add);
          }
        });
    return rest.build();
  }

  static PrimitiveIterator.OfInt numbers() {
    return IntStream.range(0, Integer.MAX_VALUE).iterator();
  }

  private static boolean isSpace(byte value) {
    return value >= 0 && value <= ' ';
  }

  private static void hash(Lines text, Hashes hashes) {
    text.forEach(new Hasher(hashes)::add);
  }

  private static final class Hasher {
    private final Hashes hashes;
    private final PieceHash piece = new PieceHash();

    /** The line of each byte of the piece, as a ring. */
    private final int[] lineOfByte = new int[PieceHash.LENGTH];

    private int oldest;
    private int number;

    Hasher(Hashes hashes) {
      this.hashes = hashes;
    }

    void add(byte[] line) {
      long ofLine = 0;
      int length = 0;
      for (byte next : line) {
        if (isSpace(next)) {
          continue;
        }
        ofLine = (ofLine + next) * PieceHash.BASE;
        length++;
        lineOfByte[oldest] = number;
        oldest = oldest + 1 == PieceHash.LENGTH ? 0 : oldest + 1;
        long ofPiece = piece.add(next);
        if ((ofPiece & SAMPLED) == 0) {
          hashes.piece(ofPiece, lineOfByte[oldest], number);
        }
      }
      if (length > 0) {
        hashes.line(ofLine, number, length);
      }
      number++;
    }
  }

  private static final class Collector implements Hashes {
    final LongStream.Builder pieceHashes = LongStream.builder();
    final LongStream.Builder lineHashes = LongStream.builder();

    Collector(Lines text) {
      hash(text, this);
    }

    @Override
    public void piece(long hash, int first, int last) {
      pieceHashes.add(hash);
    }

    @Override
    public void line(long hash, int number, int length) {
      lineHashes.add(hash);
    }
  }

  private final class Counter implements Hashes {
    @Override
    public void piece(long hash, int first, int last) {
      pieces.count(hash);
    }

    @Override
    public void line(long hash, int number, int length) {
      lines.count(hash);
    }
  }

  private final class Marker implements Hashes {
    private final int shortestLine;

    /** The lines that are not blank. */
    final BitSet filled = new BitSet();

    private int piecesInRow;
    private int formulaPieces;
    private int unmarked;

    Marker(int shortestLine) {
      this.shortestLine = shortestLine;
    }

    /** The pieces of a formula do not count for a passage, and only a long formula ends it. */
    @Override
    public void piece(long hash, int first, int last) {
      int copies = pieces.countOf(hash);
      formulaPieces = copies > MOST_COPIES ? formulaPieces + 1 : 0;
      if (copies == 0 || formulaPieces >= PIECES_OF_PASSAGE) {
        piecesInRow = 0;
      } else if (copies <= MOST_COPIES) {
        if (piecesInRow++ == 0) {
          unmarked = first;
        }
        if (piecesInRow >= PIECES_OF_PASSAGE) {
          found.set(unmarked, last + 1);
          unmarked = last;
        }
      }
    }

    @Override
    public void line(long hash, int number, int length) {
      filled.set(number);
      int copies = lines.countOf(hash);
      if (length >= shortestLine && copies > 0 && copies <= MOST_COPIES) {
        found.set(number);
      }
    }

    long copies() {
      return found.stream().filter(filled::get).count();
    }
  }

  /** Collects the lines that stay. A document keeps its end unless nothing is left of it. */
  private static final class Rest {
    final ByteArrayOutputStream text;
    private boolean isInDocument;
    private boolean followsCopy;

    Rest(int size) {
      text = new ByteArrayOutputStream(size);
    }

    void add(byte[] line, boolean isCopy) {
      boolean endsDocument = line[line.length - 1] == Subwords.END;
      followsCopy = isCopy || (followsCopy && isBlank(line));
      if (!followsCopy) {
        text.writeBytes(line);
        isInDocument = !endsDocument;
      } else if (endsDocument && isInDocument) {
        text.write(Subwords.END);
        isInDocument = false;
      }
    }

    private static boolean isBlank(byte[] line) {
      return IntStream.range(0, line.length).allMatch(at -> isSpace(line[at]));
    }
  }
}
