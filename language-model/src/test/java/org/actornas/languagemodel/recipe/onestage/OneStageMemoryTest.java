package org.actornas.languagemodel.recipe.onestage;

import static org.assertj.core.api.Assertions.assertThat;

import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.Layout;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.ops.Normalization;
import org.actornas.languagemodel.training.model.CellShape;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OneStageMemoryTest {
  /** The peaks are those of the benchmark GpuLargeModelProcess. */
  @ParameterizedTest
  @CsvSource({
    "1344, 512, 15000, 256, 4, true, 1, 2.87",
    "1344, 512, 15000, 32, 4, true, 1, 0.95",
    "1344, 512, 2000, 256, 4, true, 1, 1.94",
    "1344, 512, 2000, 256, 4, false, 1, 1.47",
    "256, 96, 15000, 256, 4, true, 1, 2.03",
    "640, 240, 2000, 256, 12, true, 1, 1.05",
    "2896, 1104, 32000, 256, 4, true, 1, 7.60",
    "1792, 680, 8000, 64, 4, true, 2, 1.98"
  })
  void the_estimate_is_within_a_fifth_of_the_peak_on_the_stand_in(
      int hidden,
      int embedding,
      int words,
      long streams,
      int nodes,
      boolean lookup,
      int models,
      double gib) {
    RecurrentCell largest =
        new Cells(nodes, NodeForm.HIGHWAY, CellOutput.LEAVES, Layout.ofAdditions(lookup)).largest();
    var extras = new WeightsShape.Extras(Normalization.NONE, true, false, largest.parts());
    var shape =
        new CellShape(
            largest, new WeightsShape(words, embedding, hidden, 1, NodeForm.HIGHWAY, true, extras));

    var memory = new OneStageMemory(shape, models, 20 * streams, 40 * streams, 35 * streams);

    assertThat(memory.bytes() / OneStageMemory.GIB).isBetween(0.8 * gib, 1.2 * gib);
  }
}
