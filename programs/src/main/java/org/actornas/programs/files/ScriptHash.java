package org.actornas.programs.files;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.checkpoint.Sha256;
import org.actornas.programs.command.CommandPaths;

/**
 * Notices when the script of a command changes. It also covers the files of the project that the
 * script imports or names, but no other file, because users go on working during a search.
 */
public final class ScriptHash {
  private static final int MOST_FILES = 500;
  private static final int LONGEST_TEXT = 1 << 20;
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_./-]+");
  private static final Pattern MODULE = Pattern.compile("\\s-m\\s*([\\w.]+)");
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^[ \\t]*(?:from +(\\.*)([\\w.]*) +)?import +(\\([^)]*|[\\w., ]+)");
  private static final Pattern CD = Pattern.compile("\\bcd +([\\w.][\\w./-]*)");
  private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*#.*");

  private final List<String> command;
  private final Path start;
  private final Predicate<Path> counts;

  /** The size and time of each file when it was read. */
  private final Map<Path, List<Long>> seen = new LinkedHashMap<>();

  private String text = "";
  private String fixedPlace = "";

  /**
   * @param counts false for a file that a snapshot already identifies
   */
  public ScriptHash(List<String> command, Path start, Predicate<Path> counts) {
    this.command = command;
    this.start = start.toAbsolutePath().normalize();
    this.counts = counts;
  }

  /** Returns a text such as {@code train.py@5be1c07d44a0}; empty if no file counts. */
  public String text() {
    if (seen.isEmpty()
        || seen.entrySet().stream()
            .anyMatch(file -> !stamp(file.getKey()).equals(file.getValue()))) {
      text = read();
    }
    return text;
  }

  /** The script, and the source files of the project that it imports or names. */
  public List<Path> sources() {
    var _ = text();
    return List.copyOf(seen.keySet());
  }

  private static List<Long> stamp(Path file) {
    return List.of(file.toFile().length(), file.toFile().lastModified());
  }

  private String read() {
    seen.clear();
    // a node replaces an argument that is just the path of a file
    command.stream()
        .filter(word -> !new File(word.substring(word.indexOf('=') + 1)).isFile())
        .forEach(this::findFixedPlace);
    MessageDigest digest = Sha256.digest();
    Deque<Path> open = new ArrayDeque<>(ofCommand());
    while (!open.isEmpty() && seen.size() < MOST_FILES) {
      Path file = open.remove();
      if (seen.putIfAbsent(file, stamp(file)) == null) {
        try (InputStream in =
            new DigestInputStream(
                Files.newInputStream(file), counts.test(file) ? digest : Sha256.digest())) {
          String source = new String(in.readNBytes(LONGEST_TEXT), StandardCharsets.UTF_8);
          in.transferTo(OutputStream.nullOutputStream());
          findFixedPlace(source);
          open.addAll(source.contains("\0") ? List.of() : usedBy(file, source));
        } catch (IOException e) {
          // The program reports a file that it cannot read.
        }
      }
    }
    return seen.keySet().stream()
        .filter(counts)
        .findFirst()
        .map(file -> file.getFileName() + "@" + Sha256.brief(digest.digest()))
        .orElse("");
  }

  private List<Path> ofCommand() {
    Stream<String> program =
        command.stream()
            .limit(1)
            .filter(word -> word.matches("[^/]+/.*") && !word.contains("bin/python"));
    return existing(
        Stream.of(
                new CommandPaths(command, start, false).script().stream(),
                command.stream().filter(CommandPaths.CODE.asMatchPredicate()),
                named(String.join(" ", command)),
                program)
            .flatMap(names -> names),
        CD.matcher(String.join(" ", command))
            .results()
            .findFirst()
            .map(found -> start.resolve(found.group(1)))
            .orElse(start));
  }

  private List<Path> usedBy(Path file, String source) {
    Stream<String> names =
        file.toString().endsWith(".py")
            ? IMPORT.matcher(source.replace("\uFEFF", "")).results().flatMap(ScriptHash::imported)
            : named(COMMENT.matcher(source).replaceAll("")).flatMap(this::places);
    return existing(names, file.resolveSibling(""));
  }

  /**
   * A shell script may put a variable before a name, as in $HERE/lib.sh. An absolute path counts
   * only if the project has such a file, because those of installed programs differ between
   * machines.
   */
  private Stream<String> places(String name) {
    boolean counted =
        !name.startsWith("/")
            || name.startsWith(start + "/")
            || new File(start.toFile(), new File(name).getName()).exists();
    return Stream.of(counted ? name : "", name.replaceFirst("^[A-Z_]*/", ""));
  }

  /**
   * Returns a text by which the scripts may leave a copy of the project for the user's own folder.
   */
  public Optional<String> fixedPlace() {
    var _ = text();
    return Optional.of(fixedPlace).filter(found -> !found.isEmpty());
  }

  private void findFixedPlace(String source) {
    Matcher found =
        Pattern.compile(
                "\\bcd +\"?(/|~|\\$\\{?HOME)[^\\s;&]*|"
                    + Pattern.quote(start.toString())
                    + "(?![\\w-])[\\w./-]*")
            .matcher(COMMENT.matcher(source).replaceAll(""));
    found
        .results()
        .map(MatchResult::group)
        .filter(place -> !place.startsWith("/") || isSent(Path.of(place)))
        .findFirst()
        .ifPresent(place -> fixedPlace = place);
  }

  private boolean isSent(Path place) {
    return place.equals(start) || !counts.test(place);
  }

  private static Stream<String> named(String source) {
    return Stream.concat(
        WORD.matcher(source)
            .results()
            .map(MatchResult::group)
            .filter(CommandPaths.CODE.asMatchPredicate()),
        MODULE
            .matcher(source)
            .results()
            .flatMap(
                found ->
                    Stream.concat(files(found.group(1)), files(found.group(1) + ".__main__"))));
  }

  private static Stream<String> imported(MatchResult statement) {
    String up = "../".repeat(Math.max(0, Objects.toString(statement.group(1), "").length() - 1));
    String from = Objects.toString(statement.group(2), "");
    return Stream.concat(
            Stream.of(from),
            WORD.matcher(statement.group(3)).results().map(name -> from + "." + name.group()))
        .filter(module -> !module.isEmpty())
        .flatMap(ScriptHash::files)
        .map(name -> up + name);
  }

  private static Stream<String> files(String module) {
    String path = "./" + module.replace('.', '/');
    return Stream.of(path + ".py", path + "/__init__.py");
  }

  private List<Path> existing(Stream<String> names, Path folder) {
    return names
        .flatMap(
            name ->
                Stream.of(folder, start)
                    .map(
                        base ->
                            name.startsWith("/") ? new File(name) : new File(base.toFile(), name))
                    .filter(File::isFile)
                    .limit(1))
        .map(file -> file.toPath().normalize())
        .toList();
  }
}
