package org.actornas.languagemodel.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchitectureJsonTest {
  private static final String TEXT =
      """
      {
        "version" : 1,
        "nodes" : 3,
        "node" : "highway",
        "activations" : [ "tanh", "relu", "identity" ],
        "parents" : [ 0, 1 ],
        "decisions" : [ 0, 0, 1, 1, 2 ]
      }
      """;

  @Test
  void a_cell_is_written_with_its_names_parents_and_decisions() {
    RecurrentCell cell = RecurrentCell.of(0, 0, 1, 1, 2);

    assertThat(new ArchitectureJson(cell, NodeForm.HIGHWAY).text()).isEqualTo(TEXT);
  }

  @Test
  void only_an_output_other_than_the_leaves_is_written() {
    ArchitectureJson cell =
        new ArchitectureJson(
            new RecurrentCell(Architecture.of(0, 0, 1, 1, 2), CellOutput.ALL), NodeForm.HIGHWAY);

    assertThat(cell.text())
        .isEqualTo(TEXT.replace("\"highway\",", "\"highway\",\n  \"output\" : \"all\","));
    assertThat(ArchitectureJson.parse(cell.text())).isEqualTo(cell);
  }

  @Test
  void order_and_white_space_do_not_matter() {
    assertThat(
            ArchitectureJson.parse(
                "{\"decisions\":[3],\"parents\":[],\"activations\":[\"sigmoid\"],"
                    + "\"node\":\"plain\",\"nodes\":1,\"version\":1}"))
        .isEqualTo(new ArchitectureJson(RecurrentCell.of(3), NodeForm.PLAIN));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\u0001',
      value = {
        "\"version\" : 1,|\"version\" : 2,|'version' is 2, but should be 1",
        "\"version\" : 1,||'version' is missing, but should be 1",
        "\"version\" : 1,|\"version\" : 1, \"nude\" : 3,|'nude' is 3, but should be missing",
        "\"nodes\" : 3|\"nodes\" : 2|'nodes' is 2, but should be 3",
        "highway|street|'node' is \"street\", but should be \"highway\"",
        "\"highway\"|\"highway\", \"output\" : \"al\"|'output' is \"al\", but should be \"all\"",
        "\"highway\"|\"highway\", \"output\" : \"leaves\"|'output' is \"leaves\", but should be missing",
        "[ 0, 1 ]|[ 0, 0.5 ]|'parents' is [0,0.5], but should be [0,1]",
        "[ 0, 0, 1, 1, 2 ]|[ 0, 0, 1, 2, 2 ]|decision 3 (parent of node 2) is 2: expected 0 to 1",
        "[ 0, 0, 1, 1, 2 ]|7|an architecture has at least one decision"
      })
  void a_key_that_disagrees_with_the_decisions_is_named(
      String right, String wrong, String message) {
    String text = TEXT.replace(right, wrong == null ? "" : wrong);

    assertThatThrownBy(() -> ArchitectureJson.parse(text))
        .isInstanceOf(InvalidArchitectureException.class)
        .hasMessage(message);
  }

  @Test
  void broken_json_a_repeated_key_and_a_second_document_are_rejected() {
    for (String text :
        new String[] {
          TEXT.replace("]\n}", "]"), TEXT.replace("\"nodes\" : 3", "\"version\" : 1"), TEXT + TEXT
        }) {
      assertThatThrownBy(() -> ArchitectureJson.parse(text))
          .isInstanceOf(InvalidArchitectureException.class)
          .hasMessageStartingWith("not JSON: ");
    }
  }
}
