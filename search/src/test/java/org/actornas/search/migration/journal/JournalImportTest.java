package org.actornas.search.migration.journal;

import static org.actornas.search.StoredRuns.files;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Extent;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.controller.schedule.ScheduleLog;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.search.SearchActors;
import org.actornas.search.SmallRuns;
import org.actornas.search.StoredRuns;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.search.recorder.PolicyFile;
import org.actornas.search.recorder.SavedSearch;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The stored searches {@code stopped}, {@code finished} and {@code killed} have the same settings.
 * The first has finished three epochs, and the others four. Only {@code killed} has no snapshot of
 * its weights, but a log of its pushes.
 */
class JournalImportTest {
  private static final StoredRuns RELEASE = StoredRuns.named("journal");
  private static final String HISTORY = "history.jsonl";
  private static final String LOG = "checkpoints/weights/weights-00000000000000000000.log";

  @TempDir private Path folder;

  private Path copy(String name) throws IOException {
    return RELEASE.copy("stored/" + name, Files.createTempDirectory(folder, "copy"));
  }

  private static SearchParts parts(Path run, String... assignments) throws Exception {
    ConfigSources sources = new ConfigSources().run(RunFile.CONFIG.in(run));
    List.of(assignments).forEach(sources::assignment);
    SearchConfig config = sources.resolve().settings();
    return new SearchParts(config, run, config.problem().load());
  }

  /** The state with which a search continues. */
  private record Opened(SavedSearch saved, WeightsSnapshot weights) {}

  private static Opened open(Path run) throws Exception {
    SearchActors.Resources resources = SearchActors.Resources.open(parts(run), run, "host");
    resources.storage().close();
    return new Opened(resources.saved().orElseThrow(), resources.weights().snapshot());
  }

  @Test
  void a_search_continues_with_its_policy_its_baseline_and_a_refilled_buffer() throws Exception {
    Path run = copy("stopped");
    PolicySnapshot policy = new PolicyFile(run).read();

    SavedSearch saved = open(run).saved();

    assertThat(saved.policy()).isEqualTo(policy);
    assertThat(saved.buffer().entries()).hasSize(20);
    // 3 epochs of 20 minibatches and 15 steps, and 10 + 10 + 4 cells for the buffer
    assertThat(saved.search().point().nextArchitecture()).isEqualTo(129);
    var state = parts(run).controllerSettings().newSchedule(ScheduleLog.NONE);
    state.restore(saved.search(), List.of());
    assertThat(state.epoch()).isEqualTo(4);
    assertThat(state.progress().policy().baseline().value()).isEqualTo(3.603357);
  }

  @Test
  void the_log_of_a_killed_search_gives_the_weights_that_the_finished_search_saved()
      throws Exception {
    WeightsSnapshot saved = open(copy("finished")).weights();
    WeightsSnapshot replayed = open(copy("killed")).weights();

    assertThat(replayed.version()).isEqualTo(saved.version()).isEqualTo(8);
    assertThat(replayed.blocks())
        .zipSatisfy(
            saved.blocks(),
            (block, expected) -> {
              assertThat(block.version()).isEqualTo(expected.version());
              // two processors with different rounding ran these searches
              assertThat(block.values()).containsExactly(expected.values(), within(1e-4f));
            });
  }

  @Test
  void an_epoch_whose_policy_was_not_saved_is_repeated() throws Exception {
    Path run = copy("killed");
    try (Stream<Path> third = Files.list(copy("stopped").resolve("checkpoints"))) {
      for (Path file : third.filter(Files::isRegularFile).toList()) {
        Files.copy(
            file,
            run.resolve("checkpoints").resolve(file.getFileName()),
            StandardCopyOption.REPLACE_EXISTING);
      }
    }

    Opened opened = open(run);

    assertThat(opened.saved().search().point().epoch()).isEqualTo(3);
    assertThat(opened.weights().version()).isEqualTo(6);
    assertThat(Files.readAllLines(run.resolve(HISTORY))).hasSize(3 * 15);
    assertThat(Files.readAllLines(run.resolve("epochs.csv"))).hasSize(1 + 3);
  }

  @Tag("integration")
  @Test
  void an_import_that_is_killed_at_any_change_of_a_file_can_be_repeated() throws Exception {
    Opened whole = open(copy("killed"));
    Extent history = Extent.of(copy("killed").resolve(HISTORY));
    SearchParts parts = parts(copy("killed"));

    int changes = 0;
    for (boolean isDone = false; !isDone; changes++) {
      Path run = copy("killed");
      try {
        JournalImport.ifNeeded(parts, run, new DyingDisk(changes));
        isDone = true;
      } catch (IOException killed) {
        assertThat(new JournalRun(run, Disk.local()).awaitsImport()).isTrue();
      }
      assertThat(open(run)).isEqualTo(whole);
      assertThat(Extent.of(run.resolve("checkpoints/before-import/history.jsonl.original")))
          .isEqualTo(history);
    }
    assertThat(changes).isGreaterThan(10);
  }

  /** Stops renaming files after some renames, and never cleans up. */
  private static final class DyingDisk extends Disk {
    private int left;

    DyingDisk(int renames) {
      left = renames;
    }

    @Override
    public void move(Path from, Path to) throws IOException {
      if (left-- <= 0) {
        throw new IOException("killed");
      }
      super.move(from, to);
    }

    @Override
    public void delete(Path file) {}
  }

  @Test
  void a_search_without_a_finished_epoch_is_told_to_start_again() throws Exception {
    Path run = copy("killed");
    Files.write(
        run.resolve("epochs.csv"), Files.readAllLines(run.resolve("epochs.csv")).subList(0, 1));
    assertThatItIsRejectedUnchanged(run, "To start it again, use nas run --config");

    Files.delete(run.resolve("checkpoints/policy.json"));
    assertThatItIsRejectedUnchanged(run, "To start it again, use nas run --config");
  }

  @Test
  void a_search_that_has_lost_pushes_or_lines_is_rejected() throws Exception {
    Path pushes = copy("killed");
    Files.write(pushes.resolve(LOG), Arrays.copyOf(Files.readAllBytes(pushes.resolve(LOG)), 9000));
    assertThatItIsRejectedUnchanged(pushes, "but the finished epochs have 8");

    Path lines = copy("killed");
    Files.write(lines.resolve(HISTORY), Files.readAllLines(lines.resolve(HISTORY)).subList(0, 44));
    assertThatItIsRejectedUnchanged(lines, "it has 44 lines");
  }

  @Test
  void a_search_with_another_text_or_other_sizes_is_rejected() throws Exception {
    Path run = copy("stopped");

    assertThatItIsRejectedUnchanged(
        run, "nas.corpus.path", "corpus.path=" + SmallRuns.corpus(folder));
    assertThatItIsRejectedUnchanged(run, "its weights do not fit", "model.hidden-size=9");
    assertThatItIsRejectedUnchanged(run, "its policy does not fit", "policy.hidden-size=9");
  }

  private static void assertThatItIsRejectedUnchanged(
      Path run, String message, String... assignments) throws Exception {
    Map<Path, Extent> before = files(run);
    SearchParts parts = parts(run, assignments);

    assertThatThrownBy(() -> SearchActors.Resources.open(parts, run, "host"))
        .isInstanceOf(UnfitFilesException.class)
        .hasMessageContaining(message);
    assertThat(files(run)).isEqualTo(before);
  }
}
