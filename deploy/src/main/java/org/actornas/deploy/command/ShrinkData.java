package org.actornas.deploy.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.checkpoint.GitView;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.snapshots.Credentials;
import org.actornas.search.text.FailureText;
import org.actornas.text.chat.Turn;
import org.actornas.text.corpus.CorpusException;
import org.actornas.text.corpus.RawText;
import org.actornas.text.file.TextFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The data of {@code nas shrink}: a sample of texts, pairs of texts, or pictures. */
final class ShrinkData {
  /** The most characters of a row, which is more than an encoder reads. */
  static final int LONGEST_ROW = 4000;

  private static final Pattern PICTURE =
      Pattern.compile("(?i).*\\.(jpe?g|png|webp|bmp|gif|tiff?|ppm|pgm|avif)");
  private static final Pattern BINARY_TABLE =
      Pattern.compile("(?i).*\\.(parquet|arrow|feather|xlsx?)");
  private static final Pattern DESCRIPTION =
      Pattern.compile("(?i)(readme|licen[cs]e)(\\.(md|txt|rst))?");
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

  @Option(
      names = "--by",
      paramLabel = "NAME",
      description = "Column or field of --data or --test by which to show what was lost.")
  private @Nullable String by;

  String name() {
    return path.toString();
  }

  /**
   * Returns the rows under their kind: texts, pairs or pictures. Texts may come with their
   * conversations, and with the groups that --by names. A folder may have both texts and pictures.
   */
  Map<String, List<?>> read(Consumer<String> doubts) throws CommandException {
    if (!Files.exists(path)) {
      throw new CommandException(
          ExitCode.CORPUS,
          "--data %s does not exist. Name a file of text, or a folder".formatted(path));
    }
    try {
      List<Path> files = Files.isDirectory(path) ? visibleFiles() : List.of();
      List<String> pictures = field == null && pairField == null ? pictures(files) : List.of();
      return pictures.isEmpty() ? textRows(files, doubts) : beside(pictures, files);
    } catch (CorpusException e) {
      throw new CommandException(ExitCode.CORPUS, e);
    } catch (IOException | UncheckedIOException e) {
      throw new CommandException(
          ExitCode.CORPUS, "cannot read %s: %s".formatted(path, FailureText.of(e)), e);
    }
  }

  /** Only Python knows which kind the model reads, so the texts' doubts and faults go along. */
  private Map<String, List<?>> beside(List<String> pictures, List<Path> files) {
    Map<String, List<?>> rows = new HashMap<>(Map.of("pictures", pictures));
    List<Path> others = files.stream().filter(file -> !isPicture(file)).toList();
    List<String> doubts = new ArrayList<>();
    try {
      Map<String, List<?>> texts = textRows(others, doubts::add);
      if (!texts.getOrDefault("texts", List.of()).isEmpty()) {
        rows.putAll(texts);
        rows.put("doubts", doubts);
      }
    } catch (CorpusException | CommandException | IOException e) {
      rows.put("without_texts", List.of(String.valueOf(e.getMessage())));
    }
    return Map.copyOf(rows);
  }

  private Map<String, List<?>> textRows(List<Path> files, Consumer<String> doubts)
      throws IOException, CommandException {
    List<Path> sources = Files.isDirectory(path) ? textFiles(unignored(files)) : List.of(path);
    String first = field == null ? "text" : field;
    Map<String, List<?>> rows =
        new HashMap<>(
            pairField == null || pairField.isEmpty()
                ? texts(sources, first, doubts)
                : Map.of(
                    "pairs",
                    pairs(
                        column(sources, first, "--text-field", doubts),
                        column(sources, pairField, "--pair-field", doubts))));
    if (by != null) {
      rows.putAll(groups(sources, first, by));
    }
    return Map.copyOf(rows);
  }

  private static boolean isPicture(Path file) {
    return PICTURE.matcher(file.toString()).matches();
  }

  /** Lists the files in and below the folder, except for hidden ones and those of runs. */
  private List<Path> visibleFiles() throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        path,
        Set.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return !folder.equals(path) && (isHidden(folder) || RunFile.areIn(folder))
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (!isHidden(file) && !attributes.isOther()) {
              files.add(file);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    Collections.sort(files);
    return files;
  }

  /** Leaves out what Git ignores, unless that is all, as it often is with data. */
  private List<Path> unignored(List<Path> files) throws IOException {
    Path root = path.toRealPath();
    Map<Path, GitView> views = new HashMap<>(Map.of(root, GitView.of(root)));
    List<Path> kept = new ArrayList<>();
    for (Path file : files) {
      if (!isIgnored(root, path.relativize(file), views)) {
        kept.add(file);
      }
    }
    return kept.stream().allMatch(ShrinkData::isDescription) ? files : kept;
  }

  private static boolean isIgnored(Path root, Path file, Map<Path, GitView> views)
      throws IOException {
    Path entry = root;
    GitView git = Objects.requireNonNull(views.get(root));
    for (Path name : file) {
      entry = entry.resolve(name);
      if (git.rules().ignore(entry) && !git.tracks(entry)) {
        return true;
      }
      if (!views.containsKey(entry) && Files.isDirectory(entry)) {
        views.put(entry, git.in(entry));
      }
      git = views.getOrDefault(entry, git);
    }
    return false;
  }

  private static boolean isDescription(Path file) {
    return DESCRIPTION.matcher(String.valueOf(file.getFileName())).matches();
  }

  private static boolean isHidden(Path entry) {
    return String.valueOf(entry.getFileName()).startsWith(".");
  }

  /** Returns them in a random order, so that any first ones are a fair sample. */
  private static List<String> pictures(List<Path> files) {
    List<String> found =
        new ArrayList<>(files.stream().filter(ShrinkData::isPicture).map(Path::toString).toList());
    Collections.shuffle(found, new Random(0));
    return found.subList(0, Math.min(found.size(), RowSample.MOST_ROWS));
  }

  /** Returns the files of a folder that are read, each as if the user had named it. */
  private static List<Path> textFiles(List<Path> files) throws IOException, CommandException {
    List<Path> texts = new ArrayList<>();
    for (Path file : files) {
      String name = String.valueOf(file.getFileName());
      if (BINARY_TABLE.matcher(name).matches()) {
        throw new CommandException(
            ExitCode.CORPUS,
            "%s is a binary table. Save it as CSV or JSON lines, and let --data name that file"
                .formatted(file));
      }
      if (!isDescription(file)
          && Files.size(file) > 0
          && !TextFile.isBinary(file)
          && !Credentials.areIn(file)) {
        texts.add(file);
      }
    }
    return texts;
  }

  private static Map<String, List<?>> texts(
      List<Path> files, String name, Consumer<String> doubts) {
    RowSample<String> texts = new RowSample<>();
    RowSample<List<Map<String, String>>> conversations = new RowSample<>();
    BiConsumer<String, List<Turn>> add =
        (row, turns) -> {
          pieces(row).forEach(piece -> texts.add(piece, piece.length()));
          if (!turns.isEmpty()) {
            conversations.add(turns.stream().map(ShrinkData::message).toList(), row.length());
          }
        };
    for (Path file : files) {
      var _ = RawText.forEachRow(file, name, "--text-field", doubts, add);
    }
    List<?> lines = List.copyOf(texts.rows().values());
    return conversations.rows().isEmpty()
        ? Map.of("texts", lines)
        : Map.of("texts", lines, "conversations", List.copyOf(conversations.rows().values()));
  }

  private static Map<String, String> message(Turn turn) {
    return Map.of("role", turn.role(), "content", turn.said());
  }

  /** Returns texts with their groups, or else why there are none: only --test may have them. */
  private Map<String, List<?>> groups(List<Path> files, String text, String group) {
    try {
      Map<Long, String> rows = new TreeMap<>(column(files, text, "--text-field", _ -> {}));
      if (pairField != null && !pairField.isEmpty()) {
        Map<Long, String> second = column(files, pairField, "--pair-field", _ -> {});
        rows.keySet().retainAll(second.keySet());
        rows.replaceAll((place, first) -> first + "\n" + second.get(place));
      }
      return Map.of("groups", pairs(rows, column(files, group, "--by", _ -> {})));
    } catch (CorpusException | CommandException e) {
      return Map.of("without_groups", List.of(String.valueOf(e.getMessage())));
    }
  }

  /** Cuts a long row between words. A blank row has no piece. */
  private static Stream<String> pieces(String row) {
    return PIECE
        .matcher(row)
        .results()
        .map(piece -> piece.group().strip())
        .filter(piece -> !piece.isEmpty());
  }

  private static List<List<String>> pairs(Map<Long, String> left, Map<Long, String> right) {
    return left.entrySet().stream()
        .map(row -> List.of(row.getValue(), right.getOrDefault(row.getKey(), "")))
        .filter(pair -> !pair.contains(""))
        .toList();
  }

  private static Map<Long, String> column(
      List<Path> files, String name, String option, Consumer<String> doubts)
      throws CommandException {
    RowSample<String> sample = new RowSample<>();
    BiConsumer<String, List<Turn>> add =
        (row, _) -> {
          String first = pieces(row).findFirst().orElse("");
          sample.add(first, first.length());
        };
    for (Path file : files) {
      if (!RawText.forEachRow(file, name, option, doubts, add)) {
        throw new CommandException(
            ExitCode.CORPUS,
            "%s has plain text. --pair-field and --by need a table or JSON lines with both fields"
                .formatted(file));
      }
    }
    return sample.rows();
  }
}
