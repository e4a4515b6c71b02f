package org.actornas.languagemodel.form;

import static org.actornas.languagemodel.form.ArchitectureForm.GENOTYPE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GenotypeTextTest {
  private static final String TEXT =
      "Genotype(recurrent=[('relu', 0), ('identity', 0), ('sigmoid', 1)], concat=[2, 3])";

  private static final RecurrentCell CELL = RecurrentCell.of(0, 0, 1, 0, 2, 1, 3);

  @Test
  void a_cell_is_written_as_darts_prints_it() {
    assertThat(GENOTYPE.write(CELL, NodeForm.HIGHWAY)).isEqualTo(TEXT + "\n");
    assertThat(GENOTYPE.write(RecurrentCell.of(0), NodeForm.HIGHWAY))
        .isEqualTo("Genotype(recurrent=[], concat=[0])\n");
  }

  @Test
  void the_enas_cell_of_darts_is_read() {
    String text =
        """
        ENAS = Genotype(
            recurrent = [
                ('tanh', 0),
                ('tanh', 1),
                ('relu', 1),  # node 3
                ('tanh', 3),
                ('tanh', 3),
                ('relu', 3),
                ('relu', 4),
                ('relu', 7),
                ('relu', 8),
                ('relu', 8),
                ('relu', 8),
            ],
            concat = [2, 5, 6, 9, 10, 11]
        )
        """;

    // node 0 is the tanh of the initial state; entry i is node i + 1
    assertThat(GENOTYPE.read(text).architecture())
        .isEqualTo(RecurrentCell.parse("0 0 0 1 0 1 1 3 0 3 0 3 1 4 1 7 1 8 1 8 1 8 1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"concat=range(1, 9)", "recurrent_concat=range(1, 9)"})
  void the_output_of_the_cell_that_darts_found_is_the_mean_of_all_nodes_except_the_first(
      String concat) {
    String text =
        "DARTS_V2 = Genotype(recurrent=[('sigmoid', 0), ('relu', 1), ('relu', 1), ('identity', 1),"
            + " ('tanh', 2), ('sigmoid', 5), ('tanh', 3), ('relu', 5)], "
            + concat
            + ")";
    RecurrentCell cell =
        new RecurrentCell(Architecture.parse("0 0 3 1 1 1 1 1 2 2 0 5 3 3 0 5 1"), CellOutput.ALL);

    assertThat(GENOTYPE.read(text))
        .isEqualTo(new ArchitectureText(cell, Optional.of(NodeForm.HIGHWAY)));
    assertThat(GENOTYPE.write(cell, NodeForm.HIGHWAY)).contains("concat=[1, 2, 3, 4, 5, 6, 7, 8])");
  }

  @Test
  void a_mean_of_other_nodes_is_rejected() {
    assertThatThrownBy(() -> GENOTYPE.read(TEXT.replace("[2, 3]", "range(4)")))
        .isInstanceOf(InvalidArchitectureException.class)
        .hasMessage(
            "concat is [0, 1, 2, 3]: expected the nodes that no node reads, [2, 3], or all nodes"
                + " except node 0, [1, 2, 3]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Genotype(concat=[3,2],recurrent=[('relu',0),('identity',0),('sigmoid',1)])",
        "Genotype ( recurrent = ( (\"relu\" , 0 , ) , ('identity',0), ('sigmoid',1), ), concat ="
            + " range( 2 , 4 ) , )",
        "best = Genotype(\n  recurrent=[('relu', 0), ('identity', 0),\n ('sigmoid', 1)],\n"
            + "  concat=(2, 3))  # found"
      })
  void order_white_space_quotes_and_trailing_commas_do_not_matter(String text) {
    assertThat(GENOTYPE.read(text).architecture()).isEqualTo(CELL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\u0001',
      value = {
        "'sigmoid', 1|'sigmoid', 3|decision 5 (parent of node 3) is 3: expected 0 to 2",
        "'sigmoid', 1|'none', 1|activation 'none' does not exist",
        "'sigmoid', 1|'sigmoid', x|expected Genotype(",
        "'sigmoid', 1|'sigmoid'|expected Genotype(",
        "[2, 3]|[2, 2, 3]|concat is [2, 2, 3]",
        "[2, 3]|range(1, 1000000)|expected Genotype(",
        "[2, 3]|[2, null]|expected Genotype(",
        ", concat=[2, 3]||expected Genotype(",
        "concat|normal|expected Genotype(",
        "Genotype|Phenotype|expected Genotype(",
        "[2, 3])|[2, 3]|expected Genotype(",
        "[2, 3])|[2, 3]) + 1|expected Genotype("
      })
  void a_text_that_is_no_genotype_of_the_space_is_rejected(
      String right, String wrong, String message) {
    String text = TEXT.replace(right, wrong == null ? "" : wrong);

    assertThatThrownBy(() -> GENOTYPE.read(text))
        .isInstanceOf(InvalidArchitectureException.class)
        .hasMessageContaining(message);
  }
}
