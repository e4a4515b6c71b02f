package org.actornas.worker.corpus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files of a corpus. */
final class SplitFiles {
  /** The name of a text: a known extension, or none, and perhaps {@code .gz}. */
  private static final Pattern TEXT =
      Pattern.compile(
          "([^.]+|[^.].*\\.(txt|text|tokens|raw|jsonl|ndjson|json|train|valid|val|dev|test))(\\.gz)?");

  private static final Pattern TABLE = Pattern.compile(".*\\.(csv|tsv)(\\.gz)?");
  private static final int SHOWN_FILES = 12;

  private SplitFiles() {}

  /**
   * Returns a file for each {@link Split} if {@code path} is a folder, and otherwise the file
   * itself. Does not read the files.
   *
   * @throws CorpusException if a file is missing or unreadable, or if two files fit one split
   */
  static List<Path> of(Path path) {
    if (!Files.exists(path)) {
      throw new CorpusException(
          path
              + " does not exist. A corpus is a text file, or a folder with train.txt, valid.txt and test.txt.");
    }
    List<Path> files = Files.isDirectory(path) ? inFolder(path) : List.of(path);
    for (Path file : files) {
      if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
        throw new CorpusException("cannot read " + file + ". It must be a file that you may read.");
      }
      if (TABLE.matcher(file.toString().toLowerCase(Locale.ROOT)).matches()) {
        throw new CorpusException(
            file + " is a table. Save the column of the text as a .txt file or as JSON Lines.");
      }
    }
    return files;
  }

  private static List<Path> inFolder(Path folder) {
    List<Path> files = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    for (Split split : Split.values()) {
      List<String> names = candidates(folder, split);
      if (names.size() > 1) {
        throw new CorpusException(
            "folder %s has %s for the %s split. Keep only one of them, or join them into %s.txt."
                .formatted(folder, shown(names, " and "), split.label(), split.label()));
      }
      names.forEach(name -> files.add(folder.resolve(name)));
      if (names.isEmpty()) {
        missing.add("no %s split (such as %s.txt)".formatted(split.label(), split.label()));
      }
    }
    if (!missing.isEmpty()) {
      List<String> found = names(folder);
      throw new CorpusException(
          "folder %s has %s. It has %s. Each split needs a file of plain text or JSON Lines, which may be compressed by gzip. If you give one file as --data, nas splits it."
              .formatted(
                  folder,
                  String.join(" and ", missing),
                  found.isEmpty() ? "no files" : shown(found, ", ")));
    }
    return files;
  }

  /**
   * The files that fit a split. The three standard names come first, so that other files in the
   * folder cannot change the text of a stored run.
   */
  private static List<String> candidates(Path folder, Split split) {
    List<String> standard =
        Stream.of("%s.txt", "ptb.%s.txt", "wiki.%s.tokens")
            .map(name -> name.replace("%s", split.label()))
            .filter(name -> Files.exists(folder.resolve(name)))
            .toList();
    return !standard.isEmpty()
        ? standard
        : names(folder).stream()
            .filter(name -> splitsOf(name).equals(List.of(split)))
            .filter(name -> !Files.isDirectory(folder.resolve(name)))
            .toList();
  }

  /** The splits that the name of a text mentions. */
  private static List<Split> splitsOf(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    List<String> parts = List.of(lower.split("[-._ ]"));
    return Arrays.stream(Split.values())
        .filter(split -> TEXT.matcher(lower).matches())
        .filter(split -> !Collections.disjoint(parts, words(split)))
        .toList();
  }

  private static List<String> words(Split split) {
    return switch (split) {
      case TRAIN -> List.of("train", "training");
      case VALID -> List.of("valid", "val", "validation", "dev");
      case TEST -> List.of("test", "testing");
    };
  }

  private static List<String> names(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> !name.startsWith("."))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new CorpusException("cannot read " + folder + ": " + e, e);
    }
  }

  private static String shown(List<String> names, String separator) {
    return names.size() <= SHOWN_FILES
        ? String.join(separator, names)
        : "%s and %,d more"
            .formatted(
                String.join(", ", names.subList(0, SHOWN_FILES)), names.size() - SHOWN_FILES);
  }
}
