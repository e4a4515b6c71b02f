package org.actornas.languagemodel.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.actornas.checkpoint.CheckpointFolder.Restored;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.languagemodel.training.model.FloatArray;
import org.actornas.languagemodel.training.model.WeightSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrainingCheckpointsTest {
  private static final Identity TRAINING =
      new Identity("text", Map.of("nas.from-scratch.batch-size", "20"));

  @TempDir private Path dir;

  /** Returns a checkpoint whose values are derived from {@code number}. */
  private static Checkpoint checkpoint(int number) {
    return new Checkpoint(
        new TrainingProgress(
            number,
            new TrainingProgress.Pass(3, 0.1 + number, 99),
            new TrainingProgress.Steps(10L * number, 1, 0),
            0.3f,
            new TrainingProgress.Best(Double.POSITIVE_INFINITY, 0, 0),
            7),
        new float[] {number, -0.1f},
        new SplitScore(1.1, 5, 2),
        weights(number),
        null,
        number > 1 ? weights(1) : null,
        List.of());
  }

  private static WeightSet weights(float value) {
    return new WeightSet(
        Map.of("w", new FloatArray(new int[] {2, 2}, new float[] {value, 0.1f, -2, 1e-30f})));
  }

  private static void assertSame(Checkpoint found, Checkpoint expected) {
    assertThat(found).usingRecursiveComparison().isEqualTo(expected);
  }

  @Test
  void what_was_saved_last_is_loaded_exactly() throws IOException {
    TrainingCheckpoints checkpoints = new TrainingCheckpoints(dir.resolve("made"), TRAINING);
    assertThat(checkpoints.load()).isEmpty();

    checkpoints.save(checkpoint(1));
    checkpoints.save(checkpoint(2));

    Restored<Checkpoint> loaded =
        new TrainingCheckpoints(dir.resolve("made"), TRAINING).load().orElseThrow();
    assertSame(loaded.value(), checkpoint(2));
    assertThat(loaded.damaged()).isEmpty();
  }

  @Test
  void a_checkpoint_of_another_training_is_rejected() throws IOException {
    new TrainingCheckpoints(dir, TRAINING).save(checkpoint(1));
    Identity other = new Identity("text", Map.of("nas.from-scratch.batch-size", "10"));

    assertThatThrownBy(() -> new TrainingCheckpoints(dir, other).load())
        .isInstanceOf(UnfitFilesException.class)
        .hasMessageContaining("nas.from-scratch.batch-size has changed from 20 to 10");
  }
}
