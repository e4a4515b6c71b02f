package org.actornas.worker.program;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Notices when a file changes that all evaluations share. One evaluation may then continue from the
 * checkpoint of another. Of a folder, it watches only the first entries of the top level.
 */
final class SharedFiles {
  private static final int ENTRIES = 200;

  /** When each file was last changed. */
  private final Map<File, Long> times = new TreeMap<>();

  SharedFiles(List<Path> paths) {
    for (Path path : paths) {
      File top = path.toFile();
      Stream.concat(
              Stream.of(top), Stream.ofNullable(top.listFiles()).flatMap(Stream::of).limit(ENTRIES))
          .forEach(file -> times.put(file, file.lastModified()));
    }
  }

  /** Returns a file or folder that has changed, and from then on nothing. */
  Optional<File> firstChange() {
    Optional<File> changed =
        times.entrySet().stream()
            .filter(entry -> entry.getKey().lastModified() != entry.getValue())
            .map(Map.Entry::getKey)
            .findFirst();
    changed.ifPresent(file -> times.clear());
    return changed;
  }
}
