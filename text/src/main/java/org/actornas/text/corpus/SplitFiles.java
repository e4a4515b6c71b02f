package org.actornas.text.corpus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.text.file.Table;

/** Finds the files of a corpus. */
final class SplitFiles {
  private static final String EXTENSIONS = "txt|text|tokens|raw|jsonl|ndjson|json";

  /** The name of a text: a known extension, or none, and perhaps {@code .gz}. */
  private static final Pattern TEXT =
      Pattern.compile("([^.]+|[^.].*\\.(" + EXTENSIONS + "|train|valid|val|dev|test))(\\.gz)?");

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
    }
    return files;
  }

  /**
   * Whether a folder of raw text has one file for each split. Names such as requirements-test.txt
   * count only if it has no other text.
   */
  static boolean areIn(Path folder, Reading reading) {
    List<String> files;
    try {
      files = inFolder(folder).stream().map(file -> String.valueOf(file.getFileName())).toList();
    } catch (CorpusException noSuchSet) {
      return false;
    }
    if (Table.isNamed(files.get(0))
        && !RawFile.hasTextColumn(folder.resolve(files.get(0)), reading)) {
      return false;
    }
    return files.stream().allMatch(name -> stem(name).matches("|ptb|wiki|csv|tsv"))
        || names(folder).stream()
            .allMatch(name -> files.contains(name) || name.matches("(?i)(readme|licen[cs]e).*"));
  }

  /** Says so if a folder that is read as one text seems to have splits of its own. */
  static Optional<String> joinedSplits(Path folder) {
    List<String> named =
        names(folder).stream()
            .filter(name -> (isText(name) || Table.isNamed(name)) && splitsOf(name).size() == 1)
            .toList();
    return byStem(named).stream()
        .filter(set -> set.size() > 1 && set.containsKey(Split.TRAIN))
        .findFirst()
        .map(
            set ->
                "folder %s has %s, but they are read as one text and split anew, so the model trains on all of them. To keep your splits, %s. If they are no splits, rename them."
                    .formatted(
                        folder,
                        shown(namesOf(set).toList(), ", "),
                        namesOf(set).allMatch(Table::isNamed)
                            ? "give all three, and name their column with "
                                + Text.FIELD_OPTION
                                + "=NAME"
                            : "make them train.txt, valid.txt and test.txt"));
  }

  /** Names numbered files, such as train2.txt, that lie beside the files of the splits. */
  static Optional<String> unreadParts(Path folder, List<Path> files) {
    List<String> read = files.stream().map(file -> String.valueOf(file.getFileName())).toList();
    List<String> parts =
        names(folder).stream()
            .filter(name -> (isText(name) || Table.isNamed(name)) && !read.contains(name))
            .filter(name -> read.stream().anyMatch(whole -> isPartOf(name, whole)))
            .toList();
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "folder %s also has %s, but only %s are read. Join the parts of a split into one file, or move them out of the folder."
                .formatted(folder, shown(parts, ", "), shown(read, ", ")));
  }

  private static boolean isPartOf(String name, String whole) {
    String plain = name.replaceAll("(?i)((part|shard)[-._ ]?)?\\d+", "-");
    return !plain.equals(name)
        && splitsOf(plain).equals(splitsOf(whole))
        && stem(plain).equals(stem(whole));
  }

  private static boolean isText(String name) {
    return TEXT.matcher(name.toLowerCase(Locale.ROOT)).matches();
  }

  private static List<Path> inFolder(Path folder) {
    List<String> found = names(folder);
    Map<Split, List<String>> chosen = choose(folder, found);
    List<Path> files = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    for (Split split : Split.values()) {
      List<String> names = chosen.getOrDefault(split, List.of());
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
      throw new CorpusException(
          "folder %s has %s. It has %s. Each split needs a file of plain text, JSON Lines or CSV, which may be compressed by gzip. The names may differ only in the word for the split. If you give one file as --data, nas splits it."
              .formatted(
                  folder,
                  String.join(" and ", missing),
                  found.isEmpty() ? "no files" : shown(found, ", ")));
    }
    return files;
  }

  /**
   * Chooses the files for each split. The standard names come first, so that other files in the
   * folder cannot change the text of a stored run. Otherwise the files must have one {@link #stem}.
   */
  private static Map<Split, List<String>> choose(Path folder, List<String> found) {
    Map<Split, List<String>> standard = new EnumMap<>(Split.class);
    for (Split split : Split.values()) {
      Stream.of("%s.txt", "ptb.%s.txt", "wiki.%s.tokens")
          .map(name -> name.replace("%s", split.label()))
          .filter(name -> Files.exists(folder.resolve(name)))
          .forEach(name -> standard.computeIfAbsent(split, key -> new ArrayList<>()).add(name));
    }
    if (isComplete(standard)) {
      return standard;
    }
    List<String> names =
        found.stream()
            .filter(name -> splitsOf(name).size() == 1 && !Files.isDirectory(folder.resolve(name)))
            .filter(
                name -> standard.getOrDefault(splitsOf(name).get(0), List.of(name)).contains(name))
            .toList();
    List<String> texts = names.stream().filter(SplitFiles::isText).toList();
    Map<Split, List<String>> fullest =
        byStem(texts).stream().max(Comparator.comparingInt(Map::size)).orElse(Map.of());
    if (isComplete(fullest)) {
      // train_labels.txt may only accompany train.en, but train.jsonl is a text beside any train.py
      boolean isPlain = namesOf(fullest).allMatch(name -> stem(name).isEmpty());
      List<Map<Split, List<String>>> sets =
          byStem(isPlain ? texts : names).stream().filter(SplitFiles::isComplete).toList();
      if (sets.size() > 1) {
        throw new CorpusException(
            "folder %s has several sets of splits: %s. Name the files of the text train.txt, valid.txt and test.txt."
                .formatted(
                    folder, shown(sets.stream().flatMap(SplitFiles::namesOf).toList(), ", ")));
      }
      return fullest;
    }
    List<Map<Split, List<String>>> tables =
        byStem(names.stream().filter(Table::isNamed).toList()).stream()
            .filter(set -> set.size() > fullest.size())
            .toList();
    return tables.size() == 1 ? tables.get(0) : fullest;
  }

  private static Collection<Map<Split, List<String>>> byStem(List<String> names) {
    Map<String, Map<Split, List<String>>> sets = new TreeMap<>();
    for (String name : names) {
      sets.computeIfAbsent(stem(name), key -> new EnumMap<>(Split.class))
          .computeIfAbsent(splitsOf(name).get(0), key -> new ArrayList<>())
          .add(name);
    }
    return sets.values();
  }

  private static boolean isComplete(Map<Split, List<String>> set) {
    return set.size() == Split.values().length;
  }

  private static Stream<String> namesOf(Map<Split, List<String>> set) {
    return set.values().stream().flatMap(List::stream);
  }

  /** A name without its split, its numbers and the extensions of a text. */
  private static String stem(String name) {
    List<String> parts = new ArrayList<>(parts(name));
    parts.removeAll(words(splitsOf(name).get(0)));
    parts.removeIf(part -> part.matches("\\d*|of|gz|" + EXTENSIONS));
    return String.join(".", parts);
  }

  private static List<String> parts(String name) {
    return List.of(name.toLowerCase(Locale.ROOT).split("[-._ ]"));
  }

  /** The splits that a name mentions. */
  private static List<Split> splitsOf(String name) {
    List<String> parts = parts(name);
    return Arrays.stream(Split.values())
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
