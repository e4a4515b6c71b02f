package org.actornas.programs.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.programs.command.CommandPaths;
import org.actornas.programs.command.ProgramSettings;

/** Lists the files outside their own folders that trials may write, with a bounded effort. */
final class SharedPlaces {
  static final int ENTRIES = 4000;
  static final int ENTRIES_OF_FOLDER = 1000;

  private static final Pattern SEPARATOR = Pattern.compile("[\\s=,:;&|<>()'\"]+");
  private static final Pattern SYSTEM = Pattern.compile("/(dev|proc|sys)/.*|/[^/]*");

  /** Matches the names of files that are made for sharing, or that a user edits during a search. */
  private static final Pattern IGNORED =
      Pattern.compile(
          "(?i)[.#].*|.*cache.*|node_modules|site-packages|wandb|mlruns|.*~"
              + "|(.*[-_.])?(log(file|ging)?|status|progress|count(er)?|heartbeat)([-_.].*)?"
              + "|.*\\.(ipynb|md|pyc|lock|pid|out|err|tmp|(db|sqlite3?)(-\\w+)?)|"
              + CommandPaths.CODE.pattern());

  private static final Pattern MODEL =
      Pattern.compile(
          "(?i).*(ckpt|checkpoint|model|weights).*|.*\\.(pth?|safetensors|keras|h5|pkl|joblib|onnx)");

  private final Set<Path> roots = new LinkedHashSet<>();
  private final Set<Path> named = new LinkedHashSet<>();
  private final NamedFiles mentioned = new NamedFiles();

  /** The real paths of the existing files that the command passes to be read. */
  private final Set<Path> inputs = new HashSet<>();

  /** Changes whenever a file is written. */
  record Stamp(FileTime time, long size) {}

  private record Folder(Path path, FileTime time) {}

  /**
   * @param evaluations the parent of the trials' own folders
   */
  SharedPlaces(ProgramSettings program, Path evaluations) {
    Path start = program.folders().start().toAbsolutePath().normalize();
    boolean runsInStart = program.folders().working() == ProgramSettings.WorkingDirectory.START;
    Path working = runsInStart ? start : evaluations.toAbsolutePath().resolve("trial");
    List<String> words =
        program.command().stream()
            .skip(1)
            .flatMap(
                word ->
                    Stream.concat(
                        Stream.of(word.substring(word.indexOf('=') + 1)),
                        SEPARATOR.splitAsStream(word)))
            .toList();
    words.stream()
        .filter(word -> word.matches("(\\.\\.)?/\\P{Cntrl}+"))
        .map(word -> working.resolve(word).normalize())
        .filter(path -> !working.startsWith(path) || path.equals(start))
        .forEach(roots::add);
    CommandPaths paths = new CommandPaths(program.command(), start, program.folders().linksPaths());
    roots.addAll(paths.sharedPaths());
    // a script may write beside its own file
    paths.script().map(script -> start.resolve(script).getParent()).ifPresent(roots::add);
    roots.removeIf(path -> SYSTEM.matcher(path.toString()).matches() || isIgnored(path));
    named.addAll(roots);
    if (runsInStart) {
      roots.add(start);
      words.stream()
          .filter(word -> word.matches("\\P{Cntrl}+"))
          .map(word -> start.resolve(word).normalize())
          .filter(path -> !isIgnored(path))
          .forEach(named::add);
    }
    named.removeIf(evaluations.toAbsolutePath().normalize()::startsWith);
    readNames(program.command(), start);
  }

  private void readNames(List<String> command, Path start) {
    command.forEach(mentioned::addArgument);
    try {
      for (Path source : new ScriptHash(command, start, _ -> true).sources()) {
        mentioned.addSource(source);
      }
      for (String name : new InputFiles(start).inputsOf(command)) {
        inputs.add(start.resolve(name).toRealPath());
      }
    } catch (IOException e) {
      // the program reports a file that it cannot read
    }
  }

  /** Whether a trial may have written a file. The user goes on working on the others. */
  boolean mayBeOutput(Path file) {
    return mentioned.has(file.subpath(Math.max(0, file.getNameCount() - 2), file.getNameCount()))
        || Stream.of(file, file.resolveSibling(""))
            .anyMatch(path -> MODEL.matcher(String.valueOf(path.getFileName())).matches());
  }

  /** Whether the command passes a file to be read. */
  boolean isInput(Path file) {
    return inputs.contains(file);
  }

  /** Returns the paths in the command that are no folders with something in them. */
  List<Path> emptyPaths() {
    return named.stream().filter(path -> entries(path, 1).isEmpty()).toList();
  }

  /** Returns an entry of a folder that is named as programs name what they have trained. */
  static Optional<Path> modelIn(Path folder) {
    return entries(folder, ENTRIES_OF_FOLDER).stream()
        .filter(entry -> !isIgnored(entry))
        .filter(entry -> MODEL.matcher(String.valueOf(entry.getFileName())).matches())
        .findFirst();
  }

  /**
   * Returns files by their real paths. Recently changed folders come first, and so data sets last.
   */
  Map<Path, Stamp> files() {
    Map<Path, Stamp> files = new LinkedHashMap<>();
    Queue<Folder> folders = new PriorityQueue<>(Comparator.comparing(Folder::time).reversed());
    Set<Path> listed = new HashSet<>();
    roots.forEach(root -> add(root, files, folders));
    for (int left = ENTRIES; left > 0 && !folders.isEmpty(); left--) {
      Path folder = folders.remove().path();
      if (listed.add(folder) && !isRunOrEnvironment(folder)) {
        List<Path> entries = entries(folder, Math.min(left, ENTRIES_OF_FOLDER));
        left -= entries.size();
        entries.stream()
            .filter(entry -> !isIgnored(entry))
            .forEach(entry -> add(entry, files, folders));
      }
    }
    return files;
  }

  private void add(Path path, Map<Path, Stamp> files, Queue<Folder> folders) {
    try {
      BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class);
      Path real = roots.contains(path) || Files.isSymbolicLink(path) ? path.toRealPath() : path;
      if (found.isDirectory()) {
        folders.add(new Folder(real, found.lastModifiedTime()));
      } else if (found.isRegularFile()) {
        files.put(real, new Stamp(found.lastModifiedTime(), found.size()));
      }
    } catch (IOException e) {
      // the file does not exist yet, or no longer
    }
  }

  private static List<Path> entries(Path folder, int most) {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.limit(most).toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of(); // a folder that cannot be listed is not watched
    }
  }

  private static boolean isIgnored(Path path) {
    return IGNORED.matcher(String.valueOf(path.getFileName())).matches();
  }

  private boolean isRunOrEnvironment(Path folder) {
    return !roots.contains(folder)
        && (Files.exists(folder.resolve("pyvenv.cfg"))
            || (Files.exists(RunFile.CONFIG.in(folder))
                && Files.exists(RunFile.CHECKPOINTS.in(folder))));
  }
}
