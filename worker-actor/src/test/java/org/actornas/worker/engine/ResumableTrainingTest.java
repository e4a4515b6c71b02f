package org.actornas.worker.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.transfer.FolderShelf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResumableTrainingTest {
  @TempDir private Path folder;
  private Report result = Report.of(1, List.of());
  private FolderShelf.Content later = out -> {};

  @Test
  void a_training_continues_from_its_state_and_exports_only_at_its_end() {
    assertThat(calls(steps(0, 2))).containsExactly("train", "save");
    assertThat(calls(steps(2, 4))).containsExactly("load 2", "train", "export");
    assertThat(folder.toFile().list()).containsOnly("finals-0-2.zip", "finals-0-4.zip");
  }

  @Test
  void a_state_that_is_lost_or_cut_off_is_not_loaded() throws IOException {
    assertThat(calls(steps(1, 2))).containsExactly("train", "save");
    Path state = folder.resolve("finals-0-2.zip");
    Files.write(state, Arrays.copyOf(Files.readAllBytes(state), 38));

    assertThat(calls(steps(2, 3))).containsExactly("train", "save");
  }

  @Test
  void neither_a_retraining_nor_a_diverged_model_is_saved() {
    assertThat(calls(Work.TrainModel.retraining(List.of()))).containsExactly("train");
    result = Report.failed("NaN");
    assertThat(calls(steps(0, 2))).containsExactly("train");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void a_lost_state_is_replaced_by_the_one_before() {
    calls(steps(0, 1));

    assertThat(calls(steps(2, 3))).containsExactly("load 1", "train", "save");
  }

  @Test
  void a_lease_ends_before_its_state_is_saved_and_another_worker_waits_for_it() {
    CompletableFuture<Void> isAwaited = new CompletableFuture<>();
    later =
        out -> {
          out.write(1);
          isAwaited.join();
        };
    ResumableTraining first = training(() -> {});
    calls(first, steps(0, 2));
    assertThat(folder.resolve("finals-0-2.zip")).doesNotExist();

    assertThat(calls(training(() -> isAwaited.complete(null)), steps(2, 4)))
        .containsExactly("load 2", "train", "export");
    assertThat(first.awaitSave()).isTrue();
    assertThat(folder.toFile().list()).containsOnly("finals-0-2.zip", "finals-0-4.zip");
  }

  @Test
  void after_a_save_has_failed_in_the_background_the_next_failure_ends_its_lease() {
    later =
        out -> {
          throw new IOException("disk full");
        };
    ResumableTraining training = training(() -> {});
    calls(training, steps(0, 1));
    assertThat(training.awaitSave()).isFalse();

    assertThatThrownBy(() -> calls(training, steps(1, 2)))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("disk full");
    assertThat(folder).isEmptyDirectory();
  }

  private ResumableTraining training(Runnable progress) {
    return new ResumableTraining(FolderShelf.in(folder), folder, folder, progress);
  }

  private static Work.TrainModel steps(long from, long until) {
    return new Work.TrainModel(List.of(), "finals-0", false, 0, from, until, 4);
  }

  private List<String> calls(Work.TrainModel work) {
    ResumableTraining training = training(() -> {});
    List<String> calls = calls(training, work);
    training.awaitSave();
    return calls;
  }

  private List<String> calls(ResumableTraining training, Work.TrainModel work) {
    List<String> calls = new ArrayList<>();
    Trainable model =
        new Trainable() {
          @Override
          public void load(Path state, long minibatches) throws IOException {
            assertThat(Files.readString(state.resolve("step")))
                .isEqualTo(Long.toString(minibatches));
            calls.add("load " + minibatches);
          }

          @Override
          public Report train() {
            calls.add("train");
            return result;
          }

          @Override
          public Map<String, FolderShelf.Content> save(Path state) throws IOException {
            calls.add("save");
            Files.writeString(state.resolve("step"), Long.toString(work.until()));
            return Map.of("weights", later);
          }

          @Override
          public boolean savesInBackground() {
            return true;
          }

          @Override
          public Report export(Report trained, Path state) {
            calls.add("export");
            return trained;
          }
        };
    training.run(work, model);
    return calls;
  }
}
