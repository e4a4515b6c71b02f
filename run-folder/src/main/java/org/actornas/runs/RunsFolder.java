package org.actornas.runs;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;

/** Finds the runs in a folder, including those inside studies. Thread-safe. */
public final class RunsFolder {
  private static final Set<String> NO_NAMES = Set.of("", ".", "..");

  private final Path folder;
  private final Plan.Reader plans;
  private final ConcurrentMap<Path, Run> known = new ConcurrentHashMap<>();

  public RunsFolder(Path folder, Plan.Reader plans) {
    this.folder = folder;
    this.plans = plans;
  }

  /** Returns the runs, least recently updated first. Empty if the folder does not exist. */
  public List<Run> runs() throws IOException {
    // read the times before sorting, because running searches change them
    Map<Run, Instant> times = new HashMap<>();
    for (Path place : places()) {
      runsAt(place).forEach(run -> times.put(run, run.changed()));
    }
    known.values().retainAll(times.keySet());
    return times.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The paths that may be a run or a study: the folder itself, and its content. */
  public List<Path> places() throws IOException {
    return Files.notExists(folder)
        ? List.of()
        : Stream.concat(Stream.of(folder), Disk.list(folder).stream()).toList();
  }

  /** Returns the runs at one of the {@link #places}. */
  public List<Run> runsAt(Path place) {
    List<Path> inner = place.equals(folder) ? List.of() : children(place);
    return Stream.concat(Stream.of(place), inner.stream())
        .flatMap(path -> runIn(path).stream())
        .toList();
  }

  /** Returns the content of a folder; empty if the path is not a readable folder. */
  private static List<Path> children(Path child) {
    try {
      return Files.isDirectory(child, NOFOLLOW_LINKS) ? Disk.list(child) : List.of();
    } catch (IOException e) {
      return List.of();
    }
  }

  private Optional<Run> runIn(Path path) {
    return Files.isRegularFile(RunFile.HISTORY.in(path), NOFOLLOW_LINKS)
            || Run.isSubmitted(path)
            || isOwnTraining(path)
        ? Optional.of(known.computeIfAbsent(path, run -> new Run(name(run), run, plans)))
        : Optional.empty();
  }

  /** A trial of a search may run {@code nas train} too. */
  private static boolean isOwnTraining(Path path) {
    return Run.isTraining(path)
        && RunFile.areIn(path)
        && !path.resolveSibling("").endsWith(RunFile.EVALUATIONS.fileName());
  }

  /** Finds one of the {@link #runs} by its name, without looking at the others. */
  public Optional<Run> run(String name) {
    List<String> parts = List.of(name.split("/", -1));
    boolean isInside =
        name.indexOf(0) < 0
            && parts.stream().noneMatch(NO_NAMES::contains)
            && (parts.size() == 1
                || (parts.size() == 2
                    && Files.isDirectory(folder.resolve(parts.get(0)), NOFOLLOW_LINKS)));
    return (isInside ? runIn(folder.resolve(name)) : Optional.<Run>empty())
        .or(() -> runIn(folder).filter(run -> run.name().equals(name)));
  }

  private String name(Path run) {
    return run.equals(folder)
        ? String.valueOf(run.toAbsolutePath().normalize().getFileName())
        : folder.relativize(run).toString();
  }
}
