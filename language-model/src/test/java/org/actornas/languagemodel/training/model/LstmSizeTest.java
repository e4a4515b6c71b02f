package org.actornas.languagemodel.training.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LstmSizeTest {
  @ParameterizedTest
  @CsvSource({
    "2000, 64, 64, 12, HIGHWAY",
    "10000, 200, 200, 12, HIGHWAY",
    "10000, 1000, 1000, 12, HIGHWAY",
    "60, 64, 64, 12, HIGHWAY",
    "60, 64, 64, 1, PLAIN",
    "2000, 48, 140, 3, HIGHWAY",
    "2000, 65, 64, 3, HIGHWAY",
    "2000, 16, 16, 12, HIGHWAY"
  })
  void the_lstm_has_the_parameters_of_the_cell_within_three_percent(
      int words, int embedding, int hidden, int nodes, NodeForm form) {
    CellShape cell =
        new CellShape(
            RecurrentCell.of(new int[2 * nodes - 1]),
            new WeightsShape(words, embedding, hidden, nodes, form));

    CellShape lstm = LstmSize.SAME_PARAMETERS.beside(cell);

    assertThat((double) lstm.parameters() / cell.parameters()).isBetween(0.97, 1.03);
    assertThat(lstm.sizes().tied()).isEqualTo(cell.sizes().tied());
    assertThat(LstmSize.SAME_WIDTH.beside(cell).sizes().hidden()).isEqualTo(hidden);
  }
}
