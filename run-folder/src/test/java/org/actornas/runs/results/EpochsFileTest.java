package org.actornas.runs.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EpochsFileTest {
  private static final String HEADER = EpochsFile.header(Objectives.PERPLEXITY) + "\n";

  @TempDir Path folder;

  @Test
  void an_epoch_is_one_row_under_the_header() {
    assertThat(HEADER)
        .isEqualTo(
            "epoch,learning_rate,train_perplexity,minibatches,dropped_minibatches,evaluations,"
                + "mean_perplexity,best_perplexity,worst_perplexity,mean_reward,baseline,mean_entropy,"
                + "policy_loss,reconstruction_loss,dropped_updates,buffer_size,policy_version,"
                + "stale_steps,mean_staleness,mean_importance_weight,seconds,time,"
                + "infinite_evaluations,best_reward,failed_evaluations\n");
    assertThat(row(ResultLines.epoch(3, 123.5, OptionalDouble.of(20.5))))
        .isEqualTo(
            "3,20.0,7.389056,400,1,30,123.5,123.5,123.5,0.5,0.25,3.25,0.125,20.5,2,100,17,"
                + "3,0.75,0.875,61.5,2026-01-02T03:04:05.123Z,0,,0\n");
  }

  @Test
  void numbers_have_the_digits_of_a_float() {
    assertThat(row(ResultLines.epoch(1, 0.1f, OptionalDouble.of(1 / 3.0))))
        .contains(",30,0.1,0.1,0.1,")
        .contains(",0.125,0.3333333,2,");
  }

  @Test
  void a_mean_over_nothing_is_an_empty_cell_and_an_infinite_one_says_so() {
    assertThat(row(ResultLines.epoch(1, Double.NaN, OptionalDouble.empty())))
        .contains(",30,,,,0.5,")
        .contains(",0.125,,2,");
    assertThat(row(ResultLines.epoch(2, Double.POSITIVE_INFINITY, OptionalDouble.empty())))
        .contains(",30,Infinity,Infinity,Infinity,0.5,");
  }

  @Test
  void epochs_come_back_as_they_were_written() throws IOException {
    EpochSummary first = ResultLines.epoch(1, 55, OptionalDouble.empty());
    EpochSummary second = ResultLines.epoch(2, 50, OptionalDouble.of(0.7));

    RecordedLines<EpochsFile.Epoch> read = read(HEADER + row(first) + row(second));

    assertThat(read.torn()).isFalse();
    assertThat(read.lines()).extracting(EpochsFile.Epoch::epoch).containsExactly(1, 2);
    assertThat(read.lines()).extracting(EpochsFile.Epoch::seconds).containsOnly(61.5);
    assertThat(read.lines().get(0).value(Metric.RECONSTRUCTION_LOSS)).isNaN();
    for (Metric metric : Metric.values()) {
      assertThat(read.lines().get(1).value(metric))
          .as(metric.column(Objectives.PERPLEXITY))
          .isCloseTo(metric.of(second).doubleValue(), withinPercentage(1e-4));
    }
  }

  @Test
  void a_file_of_an_earlier_version_lacks_the_last_columns() throws IOException {
    String row = row(ResultLines.epoch(1, 55, OptionalDouble.empty()));

    RecordedLines<EpochsFile.Epoch> read =
        read(
            HEADER.replace(",infinite_evaluations,best_reward,failed_evaluations", "")
                + row.replace("Z,0,,0\n", "Z\n"));

    assertThat(read.lines().get(0).value(Metric.MEAN_VALUE)).isEqualTo(55);
    assertThat(read.lines().get(0).value(Metric.INFINITE_EVALUATIONS)).isNaN();
  }

  @Test
  void a_torn_last_row_is_left_out_and_reported() throws IOException {
    RecordedLines<EpochsFile.Epoch> read =
        read(HEADER + row(ResultLines.epoch(1, 55, OptionalDouble.empty())) + "2,0.5");

    assertThat(read.lines()).hasSize(1);
    assertThat(read.torn()).isTrue();
  }

  @Test
  void a_wrong_header_and_a_missing_cell_are_named() {
    assertThatThrownBy(() -> read("epoch,loss\n"))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("its first line should be epoch,learning_rate,");
    assertThatThrownBy(() -> read(HEADER + "2,0.5\n"))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("line 2: has 2 cells, expected 25");
  }

  @Test
  void the_columns_of_another_objective_have_its_name() throws IOException {
    Objectives accuracy =
        new Objectives(new Objective("accuracy", Objective.Goal.MAX, 3), Objectives.Span.STAGE);
    EpochStatistics statistics =
        new EpochStatistics(
            -0.75,
            -0.25,
            Map.of(EpochStatistics.Sum.EVALUATIONS, 2.0, EpochStatistics.Sum.COST, -1.0));
    EpochSummary epoch =
        new EpochSummary(
            1,
            20,
            new TrainingTally(4, 0, 8),
            statistics,
            new EpochSummary.Policy(0, 0, 0),
            accuracy,
            Optional.empty());
    String header = EpochsFile.header(accuracy);

    EpochsFile.Epoch row = read(header + "\n" + row(epoch)).lines().get(0);

    assertThat(header)
        .contains(",train_loss,", ",mean_accuracy,best_accuracy,worst_accuracy,")
        .doesNotContain("perplexity");
    assertThat(List.of(Metric.TRAINING, Metric.MEAN_VALUE, Metric.BEST_VALUE, Metric.WORST_VALUE))
        .extracting(row::value)
        .containsExactly(2.0, 0.5, 0.75, 0.25);
  }

  private RecordedLines<EpochsFile.Epoch> read(String text) throws IOException {
    return EpochsFile.read(Files.writeString(folder.resolve("epochs.csv"), text));
  }

  private static String row(EpochSummary epoch) {
    return new String(
        EpochsFile.row(epoch, Duration.ofMillis(61_500), ResultLines.TIME.plusNanos(123_456_789)),
        StandardCharsets.UTF_8);
  }
}
