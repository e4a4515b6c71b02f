package org.actornas.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.json.JsonText;
import org.actornas.runs.results.TrainingPoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrainingFileTest {
  private static TrainingPoint steps(String name, long minibatches) {
    return new TrainingPoint(name, minibatches, 100, 4, 0.1, 9, Double.NaN, 12);
  }

  private static Trial trial(double value) {
    return new Trial(
        new Trial.Position(Phase.FINALS, 1, 7),
        Architecture.parse("0"),
        Objectives.PERPLEXITY.main().report(value, 0).asLast(),
        new Trial.Origin(0, "w", 0, 0));
  }

  @Test
  void a_missing_file_and_damaged_lines_have_no_points(@TempDir Path run) throws IOException {
    assertThat(TrainingFile.read(run).latest()).isEmpty();
    Files.writeString(
        run.resolve("training.jsonl"), "x\nnull\n\n" + JsonText.write(steps("7", 5)) + "\n{");
    assertThat(TrainingFile.read(run).latest()).contains(steps("7", 5));
  }

  @Test
  void repeated_steps_replace_the_lost_ones() {
    var file =
        new TrainingFile(List.of(steps("7", 10), steps("7", 20), steps("7", 30), steps("7", 15)));
    assertThat(file.losses()).containsEntry("7", List.of(steps("7", 10), steps("7", 15)));
  }

  @Test
  void an_extended_search_drops_the_curves_of_its_former_finals() {
    var file =
        new TrainingFile(
            List.of(
                steps("7", 90),
                TrainingPoint.ofValidation("7", 100, 100, 30),
                steps("yardstick", 90),
                steps("2", 10)));
    assertThat(file.losses()).containsOnlyKeys("2");
  }

  @Test
  void each_variant_counts_by_its_latest_test_until_it_diverges() {
    var file =
        new TrainingFile(
            List.of(
                TrainingPoint.ofValidation("7", 10, 100, 30),
                TrainingPoint.ofValidation("7", 20, 100, 31),
                TrainingPoint.ofValidation("7.1", 10, 100, 40),
                TrainingPoint.ofValidation("7.2", 10, 100, 20),
                TrainingPoint.ofValidation("7.2", 20, 100, Double.NaN)));
    List<Trial> history =
        List.of(trial(30), trial(31), trial(40), trial(20), trial(Double.POSITIVE_INFINITY));
    assertThat(file.latestOfEach(history, Objectives.PERPLEXITY))
        .containsExactly(trial(31), trial(40));
  }
}
