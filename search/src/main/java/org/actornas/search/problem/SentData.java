package org.actornas.search.problem;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.search.config.SearchConfig;

/** The files and folders that {@code evaluation.data} names, in one project. */
public record SentData(SearchConfig search, Path project) {

  /** The table of a ZIP file's entries is in the heap. */
  public static final int MOST_FILES = 200_000;

  /** The relative paths, without those that lie inside another one. */
  public List<Path> names() {
    List<Path> all =
        search.shipping().data().stream()
            .map(name -> Path.of(name).normalize())
            .distinct()
            .sorted()
            .toList();
    return all.stream()
        .filter(path -> all.stream().noneMatch(top -> !top.equals(path) && path.startsWith(top)))
        .toList();
  }

  public List<Path> paths() {
    return names().stream().map(project::resolve).toList();
  }

  /** The names that the project lacks. */
  public List<Path> missing() {
    return names().stream().filter(name -> !Files.exists(project.resolve(name))).toList();
  }

  /**
   * Lists the files and folders, also behind links. Stops after one more than {@link #MOST_FILES}.
   */
  public List<Path> files() throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path path : paths()) {
      try (Stream<Path> inside = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
        inside
            .filter(file -> Files.isDirectory(file) || Files.isRegularFile(file))
            .limit(MOST_FILES + 1L - files.size())
            .forEach(files::add);
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }
    return files.stream().sorted().toList();
  }
}
