package org.actornas.search;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Extent;
import org.actornas.checkpoint.RunFile;

/**
 * The runs that one release has stored, in a folder that the build unpacks from {@code
 * deploy/src/test/stored}. Beside the runs, the folder has their {@code corpus} or other texts,
 * their programs and an {@code expected.json} that lists them.
 */
public record StoredRuns(Path folder) {
  private static final Path ALL = Path.of("..", "target", "stored");
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .withConfigOverride(
              List.class,
              lists -> lists.setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
          .build();

  /**
   * The content of {@code expected.json}. Each {@code run} is a path in the release's folder.
   * {@code python/tests/*_stored_*.py} continue the Python searches, the searches with given
   * results, the shrinks, and the runs that need the release's folder as their working folder.
   *
   * @param slow the runs among the twins that only the slow tests continue
   */
  record Expected(
      List<StoredSearch> searches,
      List<StoredSearch> javaSearches,
      List<StoredSearch> pythonSearches,
      List<String> givens,
      List<String> shrinks,
      List<String> inOwnFolder,
      List<StoredTwins> twins,
      List<StoredTimedSearch> timed,
      List<StoredTraining> trainings,
      List<StoredStudy> studies,
      List<StoredQueue> queues,
      List<String> slow) {}

  /**
   * @param state the state that {@code nas ls} prints, or the stage on a cluster
   * @param epochs the number of epochs to continue to
   * @param keptLines the number of history lines that a resumed search keeps byte for byte
   * @param lines the number of history lines at the end. A search with finals counts only the
   *     controller's, because another processor's rounding can lead to other finalists
   */
  record StoredSearch(String run, String state, int epochs, int keptLines, int lines) {}

  /**
   * A finished search, and searches with the same settings that were killed.
   *
   * @param result the file that the search is for
   * @param more the option that extends the finished search
   * @param trials the number of the controller's trials after the extension
   * @param killed runs whose checkpoints cover their whole history, but for {@code lostLines}
   * @param lostLines how many last lines a killed run wrote after its checkpoint; null if none did
   */
  record StoredTwins(
      String run,
      String result,
      String more,
      int trials,
      List<String> killed,
      Map<String, Integer> lostLines) {
    int lostLines(String killedRun) {
      return lostLines == null ? 0 : lostLines.getOrDefault(killedRun, 0);
    }
  }

  /**
   * A search with a budget of time that was killed in its finals.
   *
   * @param goals the minibatches at the end of each round that it has planned
   * @param sharedSeconds the time that its shared training took
   */
  record StoredTimedSearch(String run, List<Long> goals, double sharedSeconds) {}

  /**
   * @param epochs the number of epochs at the end
   * @param resumes whether its checkpoints can be read. If not, only its result can be used
   */
  record StoredTraining(String run, int epochs, boolean resumes) {}

  /**
   * @param strategies the value of {@code --strategies} that it was started with
   * @param vary that of {@code --vary}; null if it had none
   * @param searches the folders of its searches; empty if each strategy has one
   */
  record StoredStudy(String run, String strategies, String vary, List<String> searches) {
    StoredStudy {
      searches =
          searches.isEmpty()
              ? Stream.of(strategies.split(",")).map(name -> name + "-1").toList()
              : searches;
    }
  }

  /**
   * @param run the core node's folder of runs
   */
  record StoredQueue(String run, List<StoredSearch> searches) {}

  public static List<StoredRuns> all() throws IOException {
    return Disk.list(ALL).stream()
        .filter(Files::isDirectory)
        .sorted()
        .map(StoredRuns::new)
        .toList();
  }

  public static StoredRuns named(String name) {
    return new StoredRuns(ALL.resolve(name));
  }

  Expected expected() {
    try {
      return JSON.readValue(folder.resolve("expected.json").toFile(), Expected.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Path corpus() {
    return folder.resolve("corpus").toAbsolutePath().normalize();
  }

  /** Copies a run into a folder, and makes the path of its corpus absolute. Returns the copy. */
  public Path copy(String run, Path into) throws IOException {
    Path copy = SmallRuns.copy(folder.resolve(run), into.resolve(Path.of(run).getFileName()));
    for (Path file : configurations(copy)) {
      String config = Files.readString(file);
      for (String text : List.of("corpus", "book.txt", "records.jsonl", "other.txt", "table.csv")) {
        config =
            config.replace(
                "path = \"%s\"".formatted(text),
                "path = \"%s\"".formatted(corpus().resolveSibling(text)));
      }
      Files.writeString(file, config);
    }
    return copy;
  }

  /** Finds every config.conf in a folder. */
  public static List<Path> configurations(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.endsWith(RunFile.CONFIG.fileName())).sorted().toList();
    }
  }

  @Override
  public String toString() {
    return String.valueOf(folder.getFileName());
  }

  /** The length and checksum of each file of a run. */
  public static Map<Path, Extent> files(Path run) throws IOException {
    Map<Path, Extent> files = new HashMap<>();
    try (Stream<Path> all = Files.walk(run)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(run.relativize(file), Extent.of(file));
      }
    }
    return files;
  }
}
