package org.actornas.languagemodel.form;

import static org.actornas.languagemodel.form.ArchitectureForm.DAG_JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DagJsonTest {
  /** The cell in the dag.json that ENAS-pytorch publishes. */
  private static final RecurrentCell PUBLISHED =
      RecurrentCell.parse("0 0 0 1 1 1 0 2 0 2 0 2 1 4 1 7 1 8 1 8 1 8 1");

  private static final String TEXT =
      """
      {
        "-1": [[0, "sigmoid"]],
        "-2": [[0, "sigmoid"]],
        "0": [[1, "ReLU"], [3, "identity"]],
        "1": [[2, "tanh"]],
        "2": [[4, "avg"]],
        "3": [[4, "avg"]],
        "4": [[5, "h[t]"]]
      }
      """;

  @Test
  void every_node_is_written_with_those_that_read_it() {
    assertThat(DAG_JSON.write(RecurrentCell.of(3, 0, 1, 1, 0, 0, 2), NodeForm.HIGHWAY))
        .isEqualTo(TEXT);
  }

  @Test
  void the_published_cell_is_read_with_keys_in_any_order() {
    // leaves are listed after inner nodes, as in ENAS-pytorch's file
    String text =
        """
        {"-1": [[0, "tanh"]], "-2": [[0, "tanh"]], "0": [[1, "tanh"]],
         "1": [[2, "ReLU"], [3, "tanh"]], "2": [[4, "tanh"], [5, "tanh"], [6, "ReLU"]],
         "4": [[7, "ReLU"]], "7": [[8, "ReLU"]], "8": [[9, "ReLU"], [10, "ReLU"], [11, "ReLU"]],
         "3": [[12, "avg"]], "5": [[12, "avg"]], "6": [[12, "avg"]], "9": [[12, "avg"]],
         "10": [[12, "avg"]], "11": [[12, "avg"]], "12": [[13, "h[t]"]]}
        """;

    assertThat(DAG_JSON.read(text).architecture()).isEqualTo(PUBLISHED);
    assertThat(PUBLISHED.leaves()).containsExactly(3, 5, 6, 9, 10, 11);
  }

  @Test
  void upper_and_lower_case_of_an_activation_do_not_matter() {
    assertThat(DAG_JSON.read(TEXT.replace("ReLU", "relu")).architecture())
        .isEqualTo(DAG_JSON.read(TEXT).architecture());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\u0001',
      value = {
        "ReLU|swish|activation 'swish' does not exist",
        "\"-1\"|\"-3\"|key \"-3\" is [[0, \"sigmoid\"]], but should be []",
        "\"1\": [[2,|\"1\": [[1,|decision 1 (parent of node 1) is 1",
        "[3, \"identity\"]|[7, \"identity\"]|key \"0\" is [[1, \"ReLU\"], [7, \"identity\"]]",
        "\"1\": [[2, \"tanh\"]]|\"1\": [[2, \"tanh\"], [3, \"identity\"]]|key \"0\" is [[1,"
            + " \"ReLU\"], [3, \"identity\"]], but should be [[1, \"ReLU\"]]",
        "\"1\": [[2, \"tanh\"]],|\"1\": [[2, \"tanh\"], [4, \"avg\"]],|but should be [[2,"
            + " \"tanh\"]]",
        "\"2\": [[4, \"avg\"]],||key \"2\" is [], but should be [[4, \"avg\"]]",
        "\"avg\"|\"mean\"|the leaves of N nodes should lead to [[N, \"avg\"]]",
        "[4, \"avg\"]|[65, \"avg\"]|with N from 1 to 64",
        "h[t]|h|key \"4\" is [[5, \"h\"]], but should be [[5, \"h[t]\"]]",
        "[[2, \"tanh\"]]|[2, \"tanh\"]|not a dag.json",
        "[[2, \"tanh\"]]|[null]|not a dag.json",
        "\"3\":|\"2\":|not a dag.json"
      })
  void a_file_that_draws_no_cell_of_the_space_is_rejected(
      String right, String wrong, String message) {
    String text = TEXT.replace(right, wrong == null ? "" : wrong);

    assertThatThrownBy(() -> DAG_JSON.read(text))
        .isInstanceOf(InvalidArchitectureException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[1]", "3", "", "null", "{} {}"})
  void other_json_is_rejected(String text) {
    assertThatThrownBy(() -> DAG_JSON.read(text)).isInstanceOf(InvalidArchitectureException.class);
  }
}
