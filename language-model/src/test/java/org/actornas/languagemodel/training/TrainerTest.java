package org.actornas.languagemodel.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.checkpoint.Identity;
import org.actornas.languagemodel.training.SmallTraining.Notes;
import org.actornas.text.corpus.Split;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrainerTest {
  @Test
  void training_learns_and_the_best_weights_are_those_of_the_lowest_validation_perplexity() {
    Notes notes = new Notes();

    try (Trainer trainer = SmallTraining.trainer(SmallTraining.settings(6, 5, 0))) {
      EndReason ended = trainer.train(notes, () -> false);
      TrainedCell trained = trainer.finish();

      assertThat(ended).isEqualTo(EndReason.MAX_EPOCHS);
      double lowest =
          notes.validPerplexities().stream().mapToDouble(Double::doubleValue).min().orElseThrow();
      assertThat(lowest).isLessThan(0.8 * SmallTraining.CORPUS.unigramPerplexity(Split.VALID));
      assertThat(trained.scores().valid().perplexity()).isEqualTo(lowest);
      assertThat(trained.scores().test().perplexity()).isCloseTo(lowest, within(0.5 * lowest));
      // 211 tokens give three streams of 70, with 69 predictions each
      assertThat(trained.scores().test().tokensScored()).isEqualTo(207);
      assertThat(trained.scores().test().tokensLeftOut()).isEqualTo(1);
      assertThat(trained.epochs()).isEqualTo(6);
      assertThat(trained.ended()).isEqualTo(EndReason.MAX_EPOCHS);
    }
  }

  @Test
  void two_trainings_of_one_seed_agree_to_the_bit() {
    List<TrainedCell> trained = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      try (Trainer trainer = SmallTraining.trainer(SmallTraining.settings(4, 5, 1))) {
        trainer.train(TrainingListener.NONE, () -> false);
        trained.add(trainer.finish());
      }
    }

    assertThat(trained.get(1)).isEqualTo(trained.get(0));
  }

  @Test
  void steps_that_are_not_finite_are_dropped_and_counted_and_a_result_is_rejected() {
    // the first step overflows, and no value is finite afterwards
    TrainingSettings settings = SmallTraining.settings(1, Float.MAX_VALUE, 0);
    try (Trainer trainer = SmallTraining.trainer(settings)) {
      trainer.train(TrainingListener.NONE, () -> false);

      assertThat(trainer.progress().steps().dropped())
          .isEqualTo(SmallTraining.stepsOfEpoch(settings) - 1);
      assertThatThrownBy(trainer::finish)
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("no epoch of the training has given a finite");
    }
  }

  @Nested
  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  class BesideAWholeTraining {
    // the learning rate is too high for any improvement, so averaging starts
    private final TrainingSettings settings = SmallTraining.settings(6, 60, 1);
    private final Notes whole = new Notes();
    private Checkpoint expected;

    @BeforeAll
    void train() throws IOException {
      try (Trainer trainer = SmallTraining.trainer(settings)) {
        trainer.train(whole, () -> false);
        expected = trainer.checkpoint();
      }
      assertThat(whole.epochs).extracting(TrainingListener.Epoch::averaging).contains(true);
    }

    /** Stops during the first epoch, at its last step, and during weight averaging. */
    @ParameterizedTest
    @ValueSource(ints = {3, 34, 40, 75, 130, 180})
    void a_training_that_was_stopped_and_resumed_agrees_to_the_bit(int stopAfter, @TempDir Path dir)
        throws IOException {
      TrainingCheckpoints folder = new TrainingCheckpoints(dir, new Identity("text", Map.of()));
      Notes notes = new Notes();

      try (Trainer trainer = SmallTraining.trainer(settings)) {
        assertThat(trainer.train(notes, () -> trainer.progress().steps().taken() >= stopAfter))
            .isEqualTo(EndReason.STOPPED);
        folder.save(trainer.checkpoint());
      }
      Checkpoint found;
      try (Trainer trainer = SmallTraining.trainer(settings)) {
        trainer.resume(folder.load().orElseThrow().value());
        assertThat(trainer.progress().steps().taken()).isEqualTo(stopAfter);
        trainer.train(notes, () -> false);
        found = trainer.checkpoint();
      }

      assertThat(notes.validPerplexities()).isEqualTo(whole.validPerplexities());
      assertThat(found.weights()).isEqualTo(expected.weights());
      assertThat(found.averages()).isEqualTo(expected.averages());
      assertThat(found.best()).isEqualTo(expected.best());
      assertThat(found.progress().spent(0)).isEqualTo(expected.progress().spent(0));
    }
  }
}
