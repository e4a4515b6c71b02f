package org.actornas.text.document;

import java.io.ByteArrayOutputStream;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.actornas.text.subword.Subwords;

/**
 * Divides a raw text into the three splits, and keeps each in the order of the text. Validation and
 * test take turns at passages that are evenly spread, so a sorted text is judged fairly. The hash
 * of a stored run depends on these rules, so they must never change.
 */
public final class Passages {
  /** Validation and test each get this share of the text, up to {@link #MOST_BYTES}. */
  private static final double SHARE = 0.05;

  /** Enough to measure a loss to a percent. More would take time from the training. */
  private static final int MOST_BYTES = 256 << 10;

  private static final int USUAL_LENGTH = 4 << 10;
  private static final int FEWEST = 4;
  private static final int MOST = 16;

  private final byte[] text;
  private final NavigableSet<Integer> fileStarts = new TreeSet<>();

  /** Joins texts. Each but the last gets a final line feed if it lacks one. */
  private Passages(List<byte[]> files) {
    if (files.size() == 1) {
      text = files.get(0);
      return;
    }
    ByteArrayOutputStream all =
        new ByteArrayOutputStream(files.stream().mapToInt(file -> file.length + 1).sum());
    byte last = '\n';
    for (byte[] file : files) {
      if (last != '\n' && last != Subwords.END) {
        all.write('\n');
      }
      fileStarts.add(all.size());
      all.writeBytes(file);
      last = file[file.length - 1];
    }
    text = all.toByteArray();
  }

  /**
   * Returns the splits in the order of {@link Split}.
   *
   * @param files texts in UTF-8, none of which is empty
   */
  public static List<byte[]> split(List<byte[]> files) {
    return new Passages(files).split();
  }

  private List<byte[]> split() {
    int heldOut = (int) Math.min(MOST_BYTES, SHARE * text.length);
    int count = Math.max(FEWEST, Math.min(MOST, heldOut / USUAL_LENGTH));
    int length = heldOut / count;
    ByteArrayOutputStream train = new ByteArrayOutputStream(text.length);
    List<ByteArrayOutputStream> others =
        List.of(new ByteArrayOutputStream(), new ByteArrayOutputStream());
    int done = 0;
    for (int passage = 0; passage < 2 * count; passage++) {
      int middle = (int) ((2L * passage + 1) * text.length / (4L * count));
      int start = boundary(middle - length / 2, length);
      int end = boundary(start + length, length);
      train.write(text, done, start - done);
      // valid, test, test, valid: so neither split comes earlier in the text
      others.get((passage + 1) / 2 % 2).write(text, start, end - start);
      done = end;
    }
    train.write(text, done, text.length - done);
    return List.of(train.toByteArray(), others.get(0).toByteArray(), others.get(1).toByteArray());
  }

  /**
   * The best place to cut near an index: between documents, files, paragraphs, lines, words or
   * characters.
   */
  private int boundary(int near, int length) {
    return nearest(near, length / 2 - 1, this::beginsDocument)
        .or(() -> endOfShortDocument(near, Math.min(3 * length, USUAL_LENGTH)))
        .or(
            () ->
                fileStarts.subSet(near - length / 2, near + length / 2).stream()
                    .min(Comparator.comparingInt(start -> Math.abs(start - near))))
        .or(() -> nearest(near, length / 4, this::beginsParagraph))
        .or(() -> nearest(near, length / 4, at -> text[at - 1] == '\n'))
        .or(() -> nearest(near, length / 4, at -> text[at] == ' '))
        .or(() -> nearest(near, 3, at -> Subwords.isFirstByte(text[at])))
        .orElseThrow();
  }

  private boolean beginsDocument(int at) {
    return text[at - 1] == Subwords.END;
  }

  /** The end of the document around an index, if it has at most this many bytes. */
  private Optional<Integer> endOfShortDocument(int inside, int most) {
    return IntStream.rangeClosed(inside, Math.min(text.length, inside + most))
        .filter(this::beginsDocument)
        .boxed()
        .findFirst()
        .filter(
            end ->
                end <= most || IntStream.range(end - most, inside).anyMatch(this::beginsDocument));
  }

  private boolean beginsParagraph(int at) {
    return text[at - 1] == '\n' && text[text[at - 2] == '\r' ? at - 3 : at - 2] == '\n';
  }

  private static Optional<Integer> nearest(int near, int reach, IntPredicate fits) {
    return IntStream.rangeClosed(0, reach)
        .flatMap(distance -> IntStream.of(near + distance, near - distance))
        .filter(fits)
        .boxed()
        .findFirst();
  }
}
