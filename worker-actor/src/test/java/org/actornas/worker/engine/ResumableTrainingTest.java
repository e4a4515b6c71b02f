package org.actornas.worker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.actornas.protocol.transfer.FolderShelf;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResumableTrainingTest {
  @TempDir private Path folder;
  private Report result = Report.of(1, List.of());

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

  private static Work.TrainModel steps(long from, long until) {
    return new Work.TrainModel(List.of(), "finals-0", false, 0, from, until, 4);
  }

  private List<String> calls(Work.TrainModel work) {
    List<String> calls = new ArrayList<>();
    Trainable model =
        new Trainable() {
          @Override
          public void load(Path state) throws IOException {
            calls.add("load " + Files.readString(state.resolve("step")));
          }

          @Override
          public Report train() {
            calls.add("train");
            return result;
          }

          @Override
          public void save(Path state) throws IOException {
            calls.add("save");
            Files.writeString(state.resolve("step"), Long.toString(work.until()));
          }

          @Override
          public Report export(Report trained, Path state) {
            calls.add("export");
            return trained;
          }
        };
    new ResumableTraining(FolderShelf.in(folder), folder, () -> {}).run(work, model);
    return calls;
  }
}
