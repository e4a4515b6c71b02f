package org.actornas.search.problem;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.programs.command.CommandPaths;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.command.ProgramSettings.WorkingDirectory;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.StrategyReference;

/**
 * Finds the folder to which the relative paths of a search refer. A project may have been moved or
 * copied since the search was started, so there are several candidates.
 */
public final class StartFolder {
  /** The key that records the folder, without {@code nas.}. */
  public static final String KEY = "run.start-directory";

  private final SearchConfig config;
  private final ProgramSettings program;
  private final Path current;
  private final Optional<Path> recorded;

  /** Looks at a search from the current folder of this process. */
  public StartFolder(SearchConfig config) {
    this(config, Path.of("").toAbsolutePath());
  }

  StartFolder(SearchConfig config, Path current) {
    this.config = config;
    this.program = config.evaluation().program();
    this.current = current;
    this.recorded =
        Optional.of(program.folders().start())
            .filter(folder -> !folder.toString().isEmpty())
            .map(folder -> current.resolve(folder).normalize());
  }

  /**
   * Adds the folder of a new search to its configuration.
   *
   * @throws SearchFailedException if the command line names a folder that does not exist, or the
   *     program there cannot read a decision
   */
  public static ConfigSources record(ConfigSources sources)
      throws InvalidConfigException, SearchFailedException {
    ResolvedConfig resolved = sources.resolve();
    StartFolder start = new StartFolder(resolved.settings());
    Path folder = start.given(resolved).orElseGet(start::ofNewSearch);
    UnreadDecisions.reject(resolved.settings(), folder);
    return sources.option(ResolvedConfig.MACHINE, KEY, folder.toString());
  }

  /**
   * Returns the configuration of a resumed run with the new places of files that have moved.
   *
   * @param notes receives a line for the user about each folder that is not the expected one
   * @throws SearchFailedException if the script of the program is missing
   */
  public static ResolvedConfig follow(
      Path run, SearchConfig stored, ResolvedConfig wanted, Consumer<Diagnostic> notes)
      throws SearchFailedException {
    SearchConfig settings = wanted.settings();
    StartFolder start = new StartFolder(settings);
    ResolvedConfig next = wanted;
    if (settings.runsUsersCode()) {
      Path folder = start.given(wanted).orElseGet(() -> start.ofResumed(run));
      start.requireScript(
          folder,
          run,
          "Resume the search in the folder that has the file, or add --set %s=FOLDER."
              .formatted(KEY));
      next = next.with("nas." + KEY, folder.toString());
      if (!folder.equals(start.current)
          || !folder.equals(new StartFolder(stored).recorded.orElse(folder))) {
        notes.accept(
            Diagnostic.note(
                "paths-moved",
                "the paths in %s refer to %s"
                    .formatted(
                        settings.hasCommand() ? "evaluation.command" : "run.strategy-class",
                        folder)));
      }
    }
    boolean hasOwnText =
        settings.text().isPresent()
            && !settings.corpus().isGlosses()
            && settings.corpus().path().equals(stored.corpus().path());
    for (String key :
        hasOwnText ? List.of("corpus.path", "run.warm-start") : List.of("run.warm-start")) {
      Optional<Path> moved = start.moved(Path.of(wanted.merged().getString("nas." + key)), run);
      if (moved.isPresent()) {
        next = next.with("nas." + key, moved.get().toString());
        notes.accept(
            Diagnostic.note("paths-moved", "%s has moved to %s".formatted(key, moved.get())));
      }
    }
    return SentText.orOfRun(next, run);
  }

  /**
   * Returns the folder that the command line sets, which wins over all others.
   *
   * @throws SearchFailedException if it does not exist
   */
  public Optional<Path> given(ResolvedConfig resolved) throws SearchFailedException {
    Optional<Path> given = recorded.filter(any -> resolved.source("nas." + KEY).startsWith("--"));
    if (given.isPresent() && !Files.isDirectory(given.get())) {
      throw new SearchFailedException(
          Reason.CONFIGURATION, "nas.%s = %s: there is no such folder".formatted(KEY, given.get()));
    }
    return given;
  }

  /** Prefers the current folder, because users copy a run's config.conf into other projects. */
  Path ofNewSearch() {
    return best(Stream.concat(Stream.of(current), recorded.stream()));
  }

  /** The folder from which a user sends corrected code. It need not have the data. */
  public Path ofCode() {
    return paths(current).hasCode() ? current : ofNewSearch();
  }

  /**
   * Returns the folder of a search that is resumed.
   *
   * @param run the folder of the run or the study
   */
  public Path ofResumed(Path run) {
    Optional<Path> project = project(run).filter(this::isPlausible);
    List<Path> candidates =
        Stream.of(recorded.filter(current::equals), project, recorded, Optional.of(current))
            .flatMap(Optional::stream)
            .toList();
    // Another project may have more files of the same names, so the first one with the code wins.
    return candidates.stream()
        .filter(folder -> paths(folder).hasCode())
        .findFirst()
        .or(() -> candidates.stream().filter(folder -> count(folder) > 0).findFirst())
        .orElseGet(() -> best(candidates.stream()));
  }

  /** A run that was moved alone has no project around it, only some other folder. */
  private boolean isPlausible(Path project) {
    return project.equals(current)
        || count(project) > 0
        || recorded.filter(Files::isDirectory).isEmpty();
  }

  /** Returns the folder on a worker node: its own, or else that of {@code nas submit}. */
  public Path onNode() {
    return program.folders().working() == WorkingDirectory.START
        ? best(Stream.concat(recorded.stream(), Stream.of(current)))
        : ofNewSearch();
  }

  /**
   * The folders of a worker node in which a snapshot finds what it lacks, the preferred one first.
   */
  public List<Path> besideSnapshot() {
    return Stream.concat(Stream.of(onNode(), current), recorded.stream()).distinct().toList();
  }

  private Path best(Stream<Path> candidates) {
    return candidates
        .filter(Files::isDirectory)
        .reduce((first, next) -> count(next) > count(first) ? next : first)
        .orElse(current);
  }

  private int count(Path folder) {
    return paths(folder).count();
  }

  private CommandPaths paths(Path folder) {
    List<String> words = new ArrayList<>(program.command());
    config
        .run()
        .ownStrategy()
        .flatMap(StrategyReference::file)
        .ifPresent(
            file -> words.addAll(words.isEmpty() ? List.of("python3", file) : List.of(file)));
    return new CommandPaths(words, folder, true);
  }

  /** The folder that contains the run in the same way as the start folder did. */
  private Optional<Path> project(Path run) {
    Path runs = config.run().directory().normalize();
    Path inside =
        recorded.filter(runs::startsWith).map(start -> start.relativize(runs)).orElse(runs);
    Path parent = run.toAbsolutePath().normalize().resolveSibling("");
    if (inside.toString().isEmpty()) {
      return Optional.of(parent);
    }
    return inside.isAbsolute() || !parent.endsWith(inside)
        ? Optional.empty()
        : Optional.of(parent.resolve("../".repeat(inside.getNameCount())).normalize());
  }

  /**
   * Finds a file or folder that has moved with the project of a run.
   *
   * @return its new path; empty if the old one exists, or if no new one does
   */
  public Optional<Path> moved(Path old, Path run) {
    if (Files.exists(current.resolve(old))) {
      return Optional.empty();
    }
    List<Path> projects = new ArrayList<>(project(run).stream().toList());
    recorded.ifPresent(projects::add);
    projects.add(current);
    return IntStream.range(0, old.getNameCount())
        .mapToObj(first -> old.subpath(first, old.getNameCount()))
        .flatMap(end -> projects.stream().map(project -> project.resolve(end)))
        .filter(Files::exists)
        .findFirst();
  }

  /**
   * Checks that a folder has the script of the command.
   *
   * @param remedy what the user can do if it has not
   * @throws SearchFailedException if every evaluation would fail for lack of the script
   */
  public void requireScript(Path folder, Path run, String remedy) throws SearchFailedException {
    Optional<String> script = new CommandPaths(program.command(), folder, false).missingScript();
    if (script.isPresent() && !isElsewhere(script.get(), run)) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "nas.evaluation.command needs the file '%s', which is not in %s%s. %s"
              .formatted(
                  script.get(),
                  folder,
                  recorded
                      .filter(start -> !start.equals(folder))
                      .map(start -> " or in " + start + ", where the search was started")
                      .orElse(""),
                  remedy));
    }
  }

  /** Whether the script is in the folder of an evaluation, or on the PATH that bash searches. */
  private boolean isElsewhere(String script, Path run) {
    List<Path> folders = new ArrayList<>();
    if (program.command().get(0).endsWith("bash")) {
      Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
          .map(Path::of)
          .forEach(folders::add);
    }
    try {
      folders.addAll(Disk.list(RunFile.EVALUATIONS.in(run)));
    } catch (IOException e) {
      // no evaluation has begun
    }
    return folders.stream().anyMatch(folder -> new File(folder.toFile(), script).exists());
  }
}
