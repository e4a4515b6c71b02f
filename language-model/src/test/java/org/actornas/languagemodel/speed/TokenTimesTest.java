package org.actornas.languagemodel.speed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.checkpoint.Disk;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.SmallTraining;
import org.actornas.runs.json.JsonText;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenTimesTest {
  private static final Cells CELLS = new Cells(6, NodeForm.HIGHWAY, CellOutput.LEAVES);
  private static final TokenTimes KNOWN =
      new TokenTimes(20, List.of(0.0, -1.0, -0.5, 3.0, -1.5), 0.5, 0.125, 0.25);

  @TempDir Path runs;
  private int calls;

  @Test
  void a_cell_pays_for_its_activations_and_groups_of_siblings() {
    assertThat(KNOWN.of(RecurrentCell.parse("2 0 2 0 2 0 2 0 2 1 2"))).isEqualTo(23);
    assertThat(KNOWN.of(RecurrentCell.parse("0 0 1 1 3 1 0 0 2 1 2"))).isEqualTo(19.875);
    assertThat(KNOWN.fastest()).isEqualTo(18);
  }

  @Test
  void slow_spells_and_pauses_do_not_change_the_measurement() {
    TokenTimes found =
        ProbeTiming.measure(
            CELLS,
            10,
            (cell, whole) -> {
              calls++;
              double speed = calls % 200 < 140 ? 3 : 1;
              double pause = calls % 11 == 0 ? 4000 : 0;
              return 10 * speed * (KNOWN.of(cell) - (whole ? 0 : 12)) + pause;
            });

    assertThat(found).isEqualTo(KNOWN);
  }

  @Test
  void a_slow_model_is_timed_in_few_rounds() {
    var _ = ProbeTiming.measure(CELLS, 10, (cell, whole) -> 1e7 + calls++);

    assertThat(calls).isEqualTo(6 * 9);
  }

  @Test
  void the_first_measurement_counts_until_its_file_is_deleted() throws IOException {
    TokenTimes first = load();
    assertThat(calls).isPositive();
    assertThat(Disk.list(runs)).hasSize(1);
    Path file = Disk.list(runs).get(0);

    calls = 0;
    TokenTimesFile.create(file, KNOWN);
    assertThat(load()).isEqualTo(first);
    assertThat(calls).isZero();

    for (String damaged :
        List.of(
            "",
            "{}",
            JsonText.write(KNOWN).replace("3.0,", ""),
            JsonText.write(KNOWN).replace("20", "-2"))) {
      Files.writeString(file, damaged);
      assertThatThrownBy(this::load).hasMessageContaining(file + " is damaged. Delete it");
    }
  }

  private TokenTimes load() {
    return TokenTimesFile.load(
        runs,
        CELLS,
        SmallTraining.settings(1, 1, 0),
        SmallTraining.CORPUS,
        SessionSettings.singleThreaded(),
        () -> calls++);
  }
}
