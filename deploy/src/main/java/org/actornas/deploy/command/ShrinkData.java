package org.actornas.deploy.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.search.text.FailureText;
import org.actornas.text.corpus.CorpusException;
import org.actornas.text.corpus.RawText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The data of {@code nas shrink}: a sample of texts, pairs of texts, or pictures. */
final class ShrinkData {
  static final int MOST_ROWS = 50_000;

  /** The most characters of a row, which is more than an encoder reads. */
  static final int LONGEST_ROW = 4000;

  private static final Pattern PICTURE =
      Pattern.compile("(?i).*\\.(jpe?g|png|webp|bmp|gif|tiff?|ppm|pgm|avif)");
  private static final Pattern PIECE =
      Pattern.compile("(?s).{1,%1$d}(?=\\s|\\z)|.{1,%1$d}".formatted(LONGEST_ROW));

  @Option(
      names = "--data",
      paramLabel = "PATH",
      required = true,
      description =
          "Inputs like those that the model will get: lines of text, a table, JSON lines, or a folder of pictures. They need no labels.")
  private Path path = Path.of("");

  @Option(
      names = "--text-field",
      paramLabel = "NAME",
      description = "Column or field that has the text (default: text).")
  private @Nullable String field;

  @Option(
      names = "--pair-field",
      paramLabel = "NAME",
      description = "Column or field that has the second text of a pair, such as a passage.")
  private @Nullable String pairField;

  String name() {
    return path.toString();
  }

  /** Returns the rows under their kind: texts, pairs or pictures. */
  Map<String, List<?>> read(Consumer<String> doubts) throws CommandException {
    if (!Files.exists(path)) {
      throw new CommandException(
          ExitCode.CORPUS,
          "--data %s does not exist. Name a file of text, or a folder".formatted(path));
    }
    try {
      List<String> pictures = field == null && pairField == null ? pictures() : List.of();
      if (!pictures.isEmpty()) {
        return Map.of("pictures", pictures);
      }
      String first = field == null ? "text" : field;
      return pairField == null
          ? Map.of("texts", texts(first, doubts))
          : Map.of(
              "pairs",
              pairs(
                  column(first, "--text-field", doubts),
                  column(pairField, "--pair-field", doubts)));
    } catch (CorpusException e) {
      throw new CommandException(ExitCode.CORPUS, e);
    } catch (IOException | UncheckedIOException e) {
      throw new CommandException(
          ExitCode.CORPUS, "cannot read %s: %s".formatted(path, FailureText.of(e)), e);
    }
  }

  /** Returns them in a random order, so that any first ones are a fair sample. */
  private List<String> pictures() throws IOException {
    if (!Files.isDirectory(path)) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
      List<String> found =
          new ArrayList<>(
              all.filter(file -> !("/" + path.relativize(file)).contains("/."))
                  .map(Path::toString)
                  .filter(PICTURE.asMatchPredicate())
                  .sorted()
                  .toList());
      Collections.shuffle(found, new Random(0));
      return found.subList(0, Math.min(found.size(), MOST_ROWS));
    }
  }

  private List<String> texts(String name, Consumer<String> doubts) {
    Sample sample = new Sample();
    var _ =
        RawText.forEachRow(
            path, name, "--text-field", doubts, row -> pieces(row).forEach(sample::add));
    return sample.rows();
  }

  /** Cuts a long row between words. A blank row has no piece. */
  private static Stream<String> pieces(String row) {
    return PIECE
        .matcher(row)
        .results()
        .map(piece -> piece.group().strip())
        .filter(piece -> !piece.isEmpty());
  }

  private static List<List<String>> pairs(List<String> left, List<String> right) {
    return IntStream.range(0, Math.min(left.size(), right.size()))
        .mapToObj(row -> List.of(left.get(row), right.get(row)))
        .filter(pair -> !pair.contains(""))
        .toList();
  }

  private List<String> column(String name, String option, Consumer<String> doubts)
      throws CommandException {
    Sample sample = new Sample();
    if (!RawText.forEachRow(
        path, name, option, doubts, row -> sample.add(pieces(row).findFirst().orElse("")))) {
      throw new CommandException(
          ExitCode.CORPUS,
          "%s has plain text. --pair-field needs a table or JSON lines with both fields"
              .formatted(path));
    }
    return sample.rows();
  }

  /** A uniform sample in the order of the file. Equally many rows give the same places. */
  private static final class Sample {
    private final Random random = new Random(0);
    private final List<Long> places = new ArrayList<>();
    private final Map<Long, String> rows = new TreeMap<>();
    private long seen;

    void add(String row) {
      if (seen < MOST_ROWS) {
        places.add(seen);
        rows.put(seen, row);
      } else {
        long slot = random.nextLong(seen + 1);
        if (slot < MOST_ROWS) {
          rows.remove(places.set((int) slot, seen));
          rows.put(seen, row);
        }
      }
      seen++;
    }

    List<String> rows() {
      return List.copyOf(rows.values());
    }
  }
}
