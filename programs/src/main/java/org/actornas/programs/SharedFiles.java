package org.actornas.programs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Notices when a file that all evaluations share appears or changes. One evaluation may then
 * continue from the checkpoint of another. Of a folder, it watches only the first entries of the
 * top level, without Python's cache.
 */
final class SharedFiles {
  private static final int ENTRIES = 200;

  private final List<Path> paths;
  private final Map<Path, Long> before;
  private boolean hasChanged;

  SharedFiles(List<Path> paths) {
    this.paths = paths;
    this.before = times(paths);
  }

  /** Returns a file or folder that is new or has changed, and from then on nothing. */
  Optional<Path> firstChange() {
    Optional<Path> changed =
        times(hasChanged ? List.of() : paths).entrySet().stream()
            .filter(file -> !file.getValue().equals(before.get(file.getKey())))
            .map(Map.Entry::getKey)
            .findFirst();
    hasChanged |= changed.isPresent();
    return changed;
  }

  private static Map<Path, Long> times(List<Path> paths) {
    Map<Path, Long> times = new TreeMap<>();
    for (Path path : paths) {
      try (Stream<Path> files = Files.isDirectory(path) ? Files.list(path) : Stream.of(path)) {
        files
            .filter(file -> !file.endsWith("__pycache__"))
            .limit(ENTRIES)
            .forEach(
                file ->
                    times.put(file, Files.isDirectory(file) ? 0 : file.toFile().lastModified()));
      } catch (IOException | UncheckedIOException e) {
        // a folder that cannot be listed is not watched
      }
    }
    return times;
  }
}
