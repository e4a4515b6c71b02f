package org.actornas.search.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.actornas.checkpoint.Disk;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.runs.results.Effort;
import org.actornas.search.InMemory;
import org.actornas.search.recorder.SavedSearch;
import org.actornas.search.simulation.FailingDisk.PowerFailure;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class PowerFailureTest {
  @TempDir(factory = InMemory.class)
  private Path dir;

  /** The files of a finished search, excluding timings. */
  private record Result(
      SearchSnapshot search, List<Object> others, String history, String epochs) {}

  @Test
  void a_search_ends_the_same_after_a_power_failure_at_any_operation_of_the_disk()
      throws IOException {
    Path whole = Files.createDirectory(dir.resolve("whole"));
    FailingDisk disk = new FailingDisk(Long.MAX_VALUE, 0);
    Result expected = run(whole, disk, new ArrayList<>(List.of(Optional.empty())));

    for (long operations = 0; operations < disk.operations(); operations++) {
      assertThat(runWithFailures(operations))
          .as("after a power failure after %d operations", operations)
          .isEqualTo(expected);
    }
  }

  /**
   * Runs a search to completion. The power fails after the given number of operations, and may fail
   * again later.
   */
  private Result runWithFailures(long operations) throws IOException {
    Path run = Files.createDirectory(dir.resolve("run-" + operations));
    List<Optional<SearchSnapshot>> saves = new ArrayList<>(List.of(Optional.empty()));
    SplittableRandom random = new SplittableRandom(operations);
    long left = operations;
    while (true) {
      FailingDisk disk = new FailingDisk(left, random.nextLong());
      try {
        Result result = run(run, disk, saves);
        Disk.deleteAll(run);
        return result;
      } catch (PowerFailure e) {
        disk.restart();
        left = random.nextBoolean() ? random.nextInt(50) : Long.MAX_VALUE;
      }
    }
  }

  /**
   * Runs a search to its end, or until the power fails.
   *
   * @param saves the acceptable states; the checkpoint on disk must match one of them
   */
  private static Result run(Path run, FailingDisk disk, List<Optional<SearchSnapshot>> saves)
      throws IOException {
    SavedSearch last;
    try (StepwiseSearch search = new StepwiseSearch(run, disk, saves)) {
      Optional<SearchSnapshot> saved = search.saved().map(SavedSearch::search);
      assertThat(saves).contains(saved);
      saves.retainAll(List.of(saved));
      last = search.run();
    }
    return new Result(
        last.search().after(Effort.NONE),
        List.of(last.policy(), last.buffer(), last.weights(), last.files()),
        Files.readString(run.resolve("history.jsonl")),
        Files.readString(run.resolve("epochs.csv")));
  }
}
