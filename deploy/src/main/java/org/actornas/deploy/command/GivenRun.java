package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Predicate;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.Run;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.Runs;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LifeCycle;

/**
 * A run on the command line: its folder, or its name as {@code nas ls} shows it. Commands that read
 * files ask for the {@link #folder()}, and commands for a cluster ask for the {@link #search()}.
 */
record GivenRun(String text) {
  /** The folder in which names are looked up. */
  static final Path RUNS = Path.of("runs");

  /** The value of an omitted argument. */
  static final GivenRun NONE = new GivenRun("");

  /** Whether the folder belongs to a search, a training run or a study. */
  static boolean isRun(Path folder) {
    return Files.isRegularFile(RunFile.CONFIG.in(folder));
  }

  /** Whether the folder has a run that no cluster manages. */
  static boolean isLocal(Path folder) {
    return isRun(folder) && !Run.isSubmitted(folder);
  }

  /** Reads the settings of a run whose results a command uses. */
  static SearchConfig settings(Path run) throws CommandException {
    try {
      return LifeCycle.stored(run).settings();
    } catch (InvalidConfigException | SearchFailedException e) {
      throw new CommandException(ExitCode.UNREADABLE_RUN, e);
    }
  }

  /** Returns the folder of the run, which may not exist. */
  Path folder() {
    return folder(GivenRun::isRun);
  }

  /**
   * Returns the text as a path if the command can use that path, or if no run has this name. An
   * unrelated folder therefore hides no run, and a run hides no usable path.
   */
  Path folder(Predicate<Path> isUsable) {
    Path path = Path.of(text);
    // the name of a search in a study has a slash; "." and ".." are never names
    boolean isName = Arrays.stream(text.split("/", -1)).allMatch(SearchConfig.Run::isId);
    return isName && Files.isDirectory(RUNS.resolve(path)) && !isUsable.test(path)
        ? RUNS.resolve(path)
        : path;
  }

  /** Returns the folder for a command that also takes a folder of several runs. */
  Path folderOfRuns() {
    return folder(path -> path.equals(RUNS) || isRun(path) || hasSearches(path));
  }

  /** Whether the folder is that of a search, or has searches inside. */
  static boolean hasSearches(Path folder) {
    try {
      return Runs.below(folder).runs().stream().anyMatch(run -> !Run.isTraining(run.folder()));
    } catch (IOException e) {
      return false; // the path is a file or cannot be read
    }
  }

  /** Whether a search on a cluster can have this text as its name. */
  boolean isSearchName() {
    return SearchConfig.Run.isId(text);
  }

  /**
   * Returns the name to send to a cluster; empty for {@link #NONE}. The folder {@code runs/NAME}
   * need not exist on this machine.
   *
   * @throws CommandException for the folder of a local run, because the cluster may have another
   *     search of the same name
   */
  String search() throws CommandException {
    if (text.isEmpty() || isSearchName()) {
      return text;
    }
    Path folder = folder();
    if (isLocal(folder)) {
      throw new CommandException(
          ExitCode.USAGE,
          "%s is a local run, but this command needs a search on a cluster. nas show shows a local run, and Ctrl-C stops it"
              .formatted(folder));
    }
    return Run.isSubmitted(folder) || RUNS.equals(folder.normalize().getParent())
        ? String.valueOf(folder.toAbsolutePath().normalize().getFileName())
        : text;
  }
}
