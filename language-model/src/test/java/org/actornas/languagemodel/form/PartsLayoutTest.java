package org.actornas.languagemodel.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.SplittableRandom;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartsLayoutTest {
  private static final Cells CELLS =
      new Cells(4, NodeForm.HIGHWAY, CellOutput.LEAVES, Layout.withParts());

  private static RecurrentCell read(String text) {
    return ArchitectureText.parse(text).architecture();
  }

  @Test
  void each_architecture_is_one_model_in_every_form_that_has_parts() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 200; i++) {
      Architecture drawn = CELLS.space().draw(random);
      RecurrentCell model = CELLS.cell(drawn);

      assertThat(CELLS.architecture(model)).isEqualTo(drawn);
      assertThat(List.of(drawn.text(), model.toString(), CELLS.json(drawn)))
          .allSatisfy(text -> assertThat(read(text)).isEqualTo(model));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0 0 1, 0 0 1",
    "+0 +0 +1, 0 0 1",
    "LSTM+Copying=400 +gate, lstm + gate + copying 400",
    "fixed-arc: 0 1 + gate, 0 0 1 + gate",
    "2 1 2 3 0 1 0 0 0 0, 3 0 1 + gate + copying 1600"
  })
  void parts_follow_a_cell_and_a_cell_alone_has_none(String text, String model) {
    assertThat(read(text)).hasToString(model);
  }

  @ParameterizedTest
  @CsvSource({
    "0 0 1 0, 4 were given",
    "0 0 1 0 2 1 3 2 0 1, 10 were given",
    "lstm + copying, such as 'copying 1600'",
    "lstm + gate + gate, at most once",
    "0 + attention, is unknown",
    "lstm + copying 31, 32 to 25600"
  })
  void a_mistake_is_named(String text, String message) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(InvalidArchitectureException.class)
        .hasMessageContaining(message);
  }

  @Test
  void the_forms_of_other_programs_do_not_drop_the_parts() {
    assertThatThrownBy(
            () -> ArchitectureForm.GENOTYPE.write(read("0 0 1 + gate"), NodeForm.HIGHWAY))
        .hasMessageEndingWith("json, ints can");
  }
}
