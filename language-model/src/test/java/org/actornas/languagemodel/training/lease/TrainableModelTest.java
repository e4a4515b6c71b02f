package org.actornas.languagemodel.training.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.SmallRecipes;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.recipe.ModelNumbers;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.training.SmallTraining;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.worker.engine.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrainableModelTest {
  private static final Architecture CELL = Architecture.of(0, 0, 1);

  @TempDir private Path run;
  private final AtomicLong tokens = new AtomicLong();
  private float rate = 2;
  private Map<String, Double> chosen = Map.of();
  private KeptModels kept = new KeptModels(0);

  private Recipe recipe() {
    return SmallRecipes.retraining(
        new Cells(2, NodeForm.HIGHWAY, CellOutput.LEAVES),
        chosen.isEmpty() ? SmallTraining.settings(8, rate, 0) : SmallTraining.bounded(),
        List.of());
  }

  private Report train(String name, boolean lstm, int restarts, long from, long until) {
    Workload.Seat seat =
        new Workload.Seat(SessionSettings.singleThreaded(), tokens, run, Optional.empty());
    return new LeaseRunner(
            recipe(),
            new Trainings(
                new FinalsPlan.Limits(1, 0, 1, 1), 1, hash -> new Identity(hash, Map.of())),
            SmallTraining.CORPUS,
            seat,
            SmallRecipes.withoutSharedWeights(),
            () -> 0,
            kept)
        .run(
            new Work.TrainModel(
                List.of(CELL),
                name,
                lstm,
                restarts,
                from,
                until,
                150,
                Report.NamedNumber.all(chosen)),
            () -> {})
        .reports()
        .get(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void leases_give_the_result_of_one_training_even_if_a_state_is_damaged(boolean lstm)
      throws IOException {
    Report whole = train("finals-1", lstm, 0, 0, 150);
    train("finals-2", lstm, 0, 0, 34); // exactly one epoch
    train("finals-2", lstm, 0, 34, 120);
    tokens.set(0);

    assertThat(train("finals-2", lstm, 0, 120, 150)).isEqualTo(whole);
    assertThat(tokens.get() / 24).isBetween(30L, 32L);
    assertThat(whole.number(ModelNumbers.TEST)).isLessThan(SmallTraining.WORDS / 2.0);

    Path state = RunFile.copies(run).resolve("finals-2-120.zip");
    Files.write(state, Arrays.copyOf(Files.readAllBytes(state), 900));
    assertThat(train("finals-2", lstm, 0, 120, 150)).isEqualTo(whole);
  }

  @Test
  void the_last_lease_times_the_open_lstm_and_leaves_its_training_unchanged() {
    Report cell = train("finals-1", false, 0, 0, 150);
    Report lstm = train("finals-2", true, 0, 0, 150);

    try (KeptModels two = new KeptModels(2)) {
      kept = two;
      train("finals-3", false, 0, 0, 50);
      train("finals-4", true, 0, 0, 50);
      CellShape shape = lstmShape();
      assertThat(two.trained(shape)).isPresent();

      assertThat(train("finals-3", false, 0, 50, 150)).isEqualTo(cell);
      assertThat(two.trained(shape)).isPresent();
      assertThat(train("finals-4", true, 0, 50, 150)).isEqualTo(lstm);
    }
  }

  private CellShape lstmShape() {
    Cells cells = recipe().cells();
    return recipe()
        .lstmBeside(
            recipe().training().shape(cells.cell(CELL), cells.nodeForm(), SmallTraining.CORPUS));
  }

  @Test
  void a_diverged_training_saves_nothing_and_a_restart_has_a_lower_rate() {
    rate = 64;

    assertThat(train("finals-1", false, 0, 0, 60).number("perplexity")).isInfinite();
    assertThat(RunFile.copies(run)).isEmptyDirectory();
    assertThat(train("finals-1", false, 3, 0, 150).number(ModelNumbers.LEARNING_RATE)).isEqualTo(1);
  }

  @Test
  void an_interrupted_lease_is_cancelled() {
    train("finals-2", false, 0, 0, 1); // the first model of a process clears an interruption
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> train("finals-1", false, 0, 0, 60))
          .isInstanceOf(CancellationException.class);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_variant_fills_the_bound_and_keeps_its_moments_between_leases(boolean lstm) {
    chosen = Map.of("embedding_size", 4.0, "learning_rate", 0.03125, "dropout", 0.1);
    Report whole = train("finals-1", lstm, 0, 0, 150);
    train("finals-2", lstm, 0, 0, 50);

    assertThat(whole.numbersByName())
        .containsAllEntriesOf(train("finals-2", lstm, 0, 50, 150).numbersByName())
        .containsAllEntriesOf(chosen)
        .containsEntry("hidden_size", lstm ? 9.0 : 10.0)
        .containsEntry("parameters", 600.0);
    assertThat(whole.number(ModelNumbers.TEST)).isLessThan(SmallTraining.WORDS / 2.0);
  }
}
