package org.actornas.runs;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.json.JsonText;

/**
 * The files of a run's text. They only explain why a text is not the same; the hash of the corpus
 * decides that.
 *
 * @param text the file or folder that the configuration names
 * @param files those that were read
 */
public record TextFiles(Path text, List<Path> files) {
  public static final TextFiles NONE = new TextFiles(Path.of(""), List.of());

  private static final int SHOWN_NAMES = 5;

  /** The content of text-files.json. */
  record Stored(List<Entry> files) {}

  /**
   * @param name the path within the text
   */
  record Entry(String name, String crc32) {}

  /** Records the files in a run, unless the text has none. */
  public void write(Path run, FileChanges changes) throws IOException {
    if (!files.isEmpty()) {
      List<Entry> entries =
          checksums().entrySet().stream()
              .map(one -> new Entry(one.getKey(), one.getValue()))
              .toList();
      changes.write(
          RunFile.TEXT_FILES.in(run),
          (JsonText.write(new Stored(entries)) + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }

  private Map<String, String> checksums() throws IOException {
    Map<String, String> checksums = new TreeMap<>();
    for (Path file : files) {
      CRC32 sum = new CRC32();
      try (InputStream in = new CheckedInputStream(Files.newInputStream(file), sum)) {
        in.transferTo(OutputStream.nullOutputStream());
      }
      checksums.put(name(file), "%08x".formatted(sum.getValue()));
    }
    return checksums;
  }

  /**
   * Names the files that differ from those of a run, in a sentence; empty if none does, or the run
   * has no record.
   */
  public Optional<String> changesSince(Path run) {
    try {
      Map<String, String> before = read(run);
      return before.isEmpty() ? Optional.empty() : changes(before, checksums());
    } catch (IOException e) {
      return Optional.empty(); // the caller still says that the text is another one
    }
  }

  /** Reads the checksum of each file of a folder's record, by name; empty if it has no record. */
  public static Map<String, String> read(Path run) throws IOException {
    Map<String, String> checksums = new TreeMap<>();
    JsonText.readFile(RunFile.TEXT_FILES.in(run), Stored.class).stream()
        .flatMap(stored -> stored.files().stream())
        .filter(Objects::nonNull)
        .forEach(one -> checksums.put(one.name(), one.crc32()));
    return checksums;
  }

  /**
   * Returns the files that a run has had too.
   *
   * @param byName whether a file that has changed counts
   */
  public TextFiles sharedWith(Path run, boolean byName) throws IOException {
    Map<String, String> before = read(run);
    Set<String> known = Set.copyOf(before.values());
    Map<String, String> now = checksums();
    return new TextFiles(
        text,
        files.stream()
            .filter(
                file ->
                    known.contains(now.get(name(file)))
                        || (byName && before.containsKey(name(file))))
            .toList());
  }

  private String name(Path file) {
    return String.valueOf(file.equals(text) ? file.getFileName() : text.relativize(file));
  }

  private static Optional<String> changes(Map<String, String> before, Map<String, String> now) {
    List<String> parts = new ArrayList<>();
    describe(
            "changed",
            now,
            name -> before.containsKey(name) && !Objects.equals(before.get(name), now.get(name)))
        .ifPresent(parts::add);
    describe("new", now, name -> !before.containsKey(name)).ifPresent(parts::add);
    describe("missing", before, name -> !now.containsKey(name)).ifPresent(parts::add);
    return Optional.of(
            "These files differ from when the run began: " + String.join("; ", parts) + ".")
        .filter(any -> !parts.isEmpty());
  }

  private static Optional<String> describe(
      String how, Map<String, String> all, Predicate<String> applies) {
    List<String> names = all.keySet().stream().filter(applies).toList();
    return Optional.of(
            String.format(
                Locale.ROOT,
                "%,d %s (%s%s)",
                names.size(),
                how,
                names.stream()
                    .limit(SHOWN_NAMES)
                    .collect(Collectors.joining(", "))
                    .replaceAll("\\p{Cc}", "?"),
                names.size() > SHOWN_NAMES ? ", ..." : ""))
        .filter(any -> !names.isEmpty());
  }
}
