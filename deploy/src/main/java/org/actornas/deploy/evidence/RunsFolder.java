package org.actornas.deploy.evidence;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.actornas.checkpoint.Disk;

/** Finds the runs in a folder, including those inside studies. Thread-safe. */
public final class RunsFolder {
  private final Path folder;
  private final ConcurrentMap<Path, RecordedRun> known = new ConcurrentHashMap<>();

  public RunsFolder(Path folder) {
    this.folder = folder;
  }

  /** Returns the runs, least recently updated first. Empty if the folder does not exist. */
  public List<RecordedRun> runs() throws IOException {
    if (Files.notExists(folder)) {
      return List.of();
    }
    Set<Path> found = new HashSet<>();
    found.add(folder); // the folder may itself be a run
    for (Path child : Disk.list(folder)) {
      found.add(child);
      found.addAll(children(child));
    }
    found.removeIf(run -> !Files.isRegularFile(run.resolve(RecordedRun.HISTORY), NOFOLLOW_LINKS));
    known.keySet().retainAll(found);
    // read the times before sorting, because running searches change them
    Map<RecordedRun, Instant> times = new HashMap<>();
    for (Path run : found) {
      RecordedRun recorded = known.computeIfAbsent(run, path -> new RecordedRun(name(path), path));
      times.put(recorded, recorded.changed());
    }
    return times.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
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

  /** Finds a run by its name. */
  public Optional<RecordedRun> run(String name) throws IOException {
    return runs().stream().filter(run -> run.name().equals(name)).findFirst();
  }

  private String name(Path run) {
    return run.equals(folder)
        ? String.valueOf(run.toAbsolutePath().normalize().getFileName())
        : folder.relativize(run).toString();
  }
}
