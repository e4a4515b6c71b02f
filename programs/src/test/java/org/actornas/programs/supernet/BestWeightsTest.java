package org.actornas.programs.supernet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.TrainingFacts;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BestWeightsTest {
  private static void offer(BestWeights best, long step, Report report, double loss) {
    best.offer(step, new ProgramModel.Measured(report, List.of()), loss, false, Map::of);
  }

  private static ProgramModel.Measured rewards(double... batches) {
    Report mean = Report.of(Arrays.stream(batches).average().orElseThrow(), List.of());
    return new ProgramModel.Measured(mean, Arrays.stream(batches).boxed().toList());
  }

  @ParameterizedTest
  @CsvSource({
    "one batch gives the lead, 0.6, 5.05, 9.05, true, 200",
    "each batch gives it, 0.9, 4.9, 8.9, true, 100",
    "the training goes on, 0.6, 5.05, 9.05, false, 100"
  })
  void the_last_weights_stay_unless_the_lead_of_earlier_ones_exceeds_its_paired_error(
      String name, double a, double b, double c, boolean isLast, long kept, @TempDir Path state)
      throws IOException {
    BestWeights saved = new BestWeights(Objectives.REWARD);
    saved.offer(100, rewards(1, 5, 9), 2, false, Map::of);
    saved.save(state, Map.of());
    BestWeights best = new BestWeights(Objectives.REWARD);
    best.load(state, Map.of());

    best.offer(200, rewards(a, b, c), 1, isLast, Map::of);

    assertThat(best.report(10).training().kept()).as(name).isEqualTo(kept);
  }

  @ParameterizedTest
  @CsvSource({
    "overfitting, 400, 0.5, 0.1, 100, true",
    "a plateau, 400, 0.5, 0.9, 100, false",
    "too soon to tell, 399, 0.5, 0.1, 100, false",
    "a tie, 400, 0.8, 0.1, 400, false",
    "no number, 300, NaN, 0.1, 100, false"
  })
  void the_best_weights_stay(
      String name, long step, double reward, double loss, long kept, boolean overfits) {
    BestWeights best = new BestWeights(Objectives.REWARD);
    offer(best, 100, Report.of(0.8, List.of()), 2);
    offer(best, 120, Report.of(0.7, List.of()), 1);

    offer(best, step, Report.of(reward, List.of()), loss);

    assertThat(best.report(10).facts())
        .as(name)
        .contains(new TrainingFacts(kept, overfits, 1, true));
    assertThat(best.report(10).reward()).isEqualTo(0.8);
  }

  @ParameterizedTest
  @CsvSource({"0.7, 0.5, true", "0.9, 0.5, false", "0.7, 0.9, false", "0.7, -1, false"})
  void a_model_that_has_stalled_far_above_its_training_loss_memorizes(
      double reward, double loss, boolean memorizes, @TempDir Path state) throws IOException {
    BestWeights best = new BestWeights(Objectives.REWARD);
    offer(best, 100, Report.of(0.8, List.of()), 2);
    offer(best, 200, Report.of(reward, List.of(new Report.NamedNumber("loss", 1))), loss);
    offer(best, 300, Report.of(1, List.of()), 2);
    best.save(state, Map.of());

    assertThat(BestWeights.memorizesIn(state)).isEqualTo(memorizes);
    assertThat(best.memorizes()).isEqualTo(memorizes);
  }

  @ParameterizedTest
  @CsvSource({"100", "5000", "1000000"})
  void the_average_lags_by_a_tenth_of_the_training(int steps) {
    double mean = 0;
    for (int step = 0; step <= steps; step++) {
      mean += TrainingRules.shareInAverage(step) * (step - mean);
    }

    assertThat(mean / steps).isBetween(0.88, 0.93);
  }

  @ParameterizedTest
  @CsvSource({"0.5, 5, 5", "16, 900, 960", "30, 3, 30"})
  void validations_begin_early_and_take_a_small_share(double cost, double pass, long first) {
    ValidationSteps steps = new ValidationSteps(cost, pass);

    assertThat(steps.after(0)).isEqualTo(first);
    assertThat(cost * LongStream.iterate(first, step -> step < 10_000, steps::after).count())
        .isLessThan(1000);
  }
}
