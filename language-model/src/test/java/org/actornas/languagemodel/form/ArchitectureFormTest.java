package org.actornas.languagemodel.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.UnrepresentableArchitectureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ArchitectureFormTest {
  private static final RecurrentCell CELL = RecurrentCell.of(0, 0, 1, 0, 2, 1, 3);

  /** 50 cells of each size from 1 to 12, half of them with a tanh as the first node. */
  private static List<RecurrentCell> cells() {
    Random random = new Random(7);
    return IntStream.rangeClosed(1, 12)
        .mapToObj(RecurrentCell::space)
        .flatMap(space -> IntStream.range(0, 50).mapToObj(i -> cell(space, random, i)))
        .toList();
  }

  private static RecurrentCell cell(SearchSpace space, Random random, int i) {
    int[] decisions = new int[space.size()];
    for (int step = i % 2; step < decisions.length; step++) {
      decisions[step] = random.nextInt(space.choices(step));
    }
    return RecurrentCell.of(decisions);
  }

  @ParameterizedTest
  @EnumSource
  void each_form_reads_the_cells_that_it_writes(ArchitectureForm form) {
    int written = 0;
    for (RecurrentCell cell : cells()) {
      for (NodeForm nodeForm : NodeForm.values()) {
        if (form.obstacle(cell, nodeForm).isEmpty()) {
          String text = form.write(cell, nodeForm);
          written++;

          assertThat(text).endsWith("\n").doesNotEndWith("\n\n");
          assertThat(form.read(text))
              .isEqualTo(
                  new ArchitectureText(
                      cell,
                      form == ArchitectureForm.INTS ? Optional.empty() : Optional.of(nodeForm)));
        }
      }
    }
    assertThat(written).isGreaterThan(250);
  }

  @Test
  void the_first_activation_and_the_kind_of_node_decide_which_forms_hold_a_cell() {
    for (RecurrentCell cell : cells()) {
      boolean tanhFirst = cell.activation(0) == Activation.TANH;

      assertThat(holders(cell, NodeForm.PLAIN))
          .containsExactly(ArchitectureForm.JSON, ArchitectureForm.INTS);
      assertThat(holders(cell, NodeForm.HIGHWAY))
          .contains(ArchitectureForm.JSON, ArchitectureForm.INTS, ArchitectureForm.DAG_JSON);
      assertThat(holders(cell, NodeForm.HIGHWAY).contains(ArchitectureForm.GENOTYPE))
          .isEqualTo(tanhFirst);
      assertThat(holders(cell, NodeForm.HIGHWAY).contains(ArchitectureForm.FIXED_ARC))
          .isEqualTo(tanhFirst && cell.nodes() > 1);
    }
  }

  private static List<ArchitectureForm> holders(RecurrentCell cell, NodeForm nodeForm) {
    return Stream.of(ArchitectureForm.values())
        .filter(form -> form.obstacle(cell, nodeForm).isEmpty())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "GENOTYPE | HIGHWAY | 1 0 1 | genotype cannot hold this cell: DARTS's first node is always"
            + " tanh, and this cell's is relu; json, ints, dag-json can",
        "FIXED_ARC | HIGHWAY | 0 | fixed-arc cannot hold this cell: enas_lm's cell has at least two"
            + " nodes, and this one has one; json, ints, dag-json, genotype can",
        "DAG_JSON | PLAIN | 0 0 1 | dag-json cannot hold this cell: ENAS-pytorch's nodes are"
            + " highway nodes, and this cell's are plain; json, ints can"
      })
  void a_form_that_cannot_hold_a_cell_says_why_and_which_forms_can(
      ArchitectureForm form, NodeForm nodeForm, String cell, String message) {
    RecurrentCell architecture = RecurrentCell.parse(cell);

    assertThatThrownBy(() -> form.write(architecture, nodeForm))
        .isInstanceOf(UnrepresentableArchitectureException.class)
        .hasMessage(message);
  }

  @Test
  void json_ints_and_genotype_hold_a_cell_whose_output_is_the_mean_of_all_nodes() {
    RecurrentCell chain = new RecurrentCell(Architecture.of(0, 0, 1, 1, 2), CellOutput.ALL);
    RecurrentCell star = new RecurrentCell(Architecture.of(0, 0, 1, 0, 2), CellOutput.ALL);

    assertThatThrownBy(() -> ArchitectureForm.DAG_JSON.write(chain, NodeForm.HIGHWAY))
        .isInstanceOf(UnrepresentableArchitectureException.class)
        .hasMessage(
            "dag-json cannot hold this cell: ENAS-pytorch's output is the mean of the leaves, and"
                + " this cell's is the mean of all nodes except the first; json, ints, genotype"
                + " can");
    // all nodes except the first are leaves
    assertThat(holders(star, NodeForm.HIGHWAY)).containsExactly(ArchitectureForm.values());
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FIXED_ARC")
  void the_first_characters_of_a_text_tell_its_form(ArchitectureForm form) {
    String text = " \n" + form.write(CELL, NodeForm.HIGHWAY);

    assertThat(ArchitectureForm.detect(text)).isEqualTo(form);
    assertThat(ArchitectureText.parse(text).architecture()).isEqualTo(CELL);
  }

  @ParameterizedTest
  @EnumSource
  void a_form_s_name_before_the_text_decides(ArchitectureForm form) {
    String text = "  " + form.label() + ": " + form.write(CELL, NodeForm.HIGHWAY);

    assertThat(ArchitectureText.parse(text).architecture()).isEqualTo(CELL);
    assertThat(ArchitectureForm.named(form.label())).isEqualTo(form);
  }

  /** Some other formats have an even number of integers. For example, NAO uses 22. */
  @Test
  void an_even_number_of_integers_is_rejected_and_not_taken_for_a_fixed_arc() {
    assertThatThrownBy(() -> ArchitectureText.parse("0 0 0 1 1 2 1 2"))
        .isInstanceOf(InvalidArchitectureException.class)
        .hasMessage("a cell of N nodes has 2N-1 decisions (1 to 127, odd), but 8 were given");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[0, 0, 1, 0, 2, 1, 3]",
        "[0 0 1 0 2 1 3]",
        " [ 0,0,1,\n 0,2,1,3 ]\n",
        "\uFEFF0 0 1 0 2 1 3",
        "# the best cell\n\n  // of yesterday\n0 0 1 0 2 1 3",
        "ints: [0 0 1 0 2 1 3]",
        "fixed_arc: 0 1 0 3 1 2",
        "\uFEFF# enas_lm\r\nFixed-Arc: [0, 1, 0, 3, 1, 2]"
      })
  void brackets_comments_and_a_byte_order_mark_do_not_matter(String text) {
    assertThat(ArchitectureText.parse(text).architecture()).isEqualTo(CELL);
  }

  @ParameterizedTest
  @CsvSource({
    "'', ''",
    "tanh relu, tanh relu",
    "best/architecture.json of some run, best/architecture.json of some..."
  })
  void a_text_in_no_form_is_rejected_with_the_forms(String text, String named) {
    assertThatThrownBy(() -> ArchitectureForm.detect(text))
        .isInstanceOf(InvalidArchitectureException.class)
        .hasMessage(
            "'%s' has none of the forms json, ints, fixed-arc, dag-json, genotype: expected integers, 'lstm', '{' or 'Genotype('"
                .formatted(named));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\u0001',
      value = {
        "{\"version\" : 1} | JSON",
        "{ \"-1\": [ | DAG_JSON",
        "V1 = Genotype( | GENOTYPE",
        "-1 0 0 | INTS",
        "0 zero 0 | INTS"
      })
  void a_faulty_text_still_has_a_form_which_can_say_what_is_wrong(
      String text, ArchitectureForm form) {
    assertThat(ArchitectureForm.detect(text)).isEqualTo(form);
    assertThatThrownBy(() -> ArchitectureText.parse(text))
        .isInstanceOf(InvalidArchitectureException.class)
        .hasMessageNotContaining("none of the forms");
  }

  @Test
  void an_unknown_name_is_rejected_with_the_known_ones() {
    assertThatThrownBy(() -> ArchitectureForm.named("fixed_arc"))
        .hasMessage(
            "no text form 'fixed_arc': expected one of json, ints, fixed-arc, dag-json, genotype");
  }

  @Test
  void the_cell_that_enas_lm_publishes_has_a_tanh_first_and_sigmoid_before_identity() {
    String published = "0 2 1 0 2 1 2 2 4 0 5 0 3 2 6 2";
    // nodes 1 to 8 have these parents and activations: (0, sigmoid), (1, tanh), (2, relu), (2,
    // sigmoid), (4, tanh), (5, tanh), (3, sigmoid), (6, sigmoid)
    RecurrentCell cell = RecurrentCell.of(0, 0, 3, 1, 0, 2, 1, 2, 3, 4, 0, 5, 0, 3, 3, 6, 3);

    assertThat(ArchitectureForm.FIXED_ARC.read(published).architecture()).isEqualTo(cell);
    assertThat(ArchitectureForm.FIXED_ARC.write(cell, NodeForm.HIGHWAY))
        .isEqualTo(published + "\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 2 1 | a cell of N nodes has 2N-1 decisions (1 to 127, odd), but 4 were given",
        "0 2 2 0 | decision 3 (parent of node 2) is 2: expected 0 to 1",
        "0 2 1 4 | decision 4 (activation of node 2) is 4: expected 0 to 3",
        "'' | a fixed_arc's text is empty"
      })
  void a_wrong_fixed_arc_is_rejected_by_its_decisions(String text, String message) {
    assertThatThrownBy(() -> ArchitectureForm.FIXED_ARC.read(text))
        .isInstanceOf(InvalidArchitectureException.class)
        .hasMessage(message);
  }
}
