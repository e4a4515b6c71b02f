package org.actornas.languagemodel.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.Layout;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.work.StreamCursor;
import org.junit.jupiter.api.Test;

class RecurrentSupernetTest {
  private static final WeightsShape SHAPE = new WeightsShape(5, 2, 4, 3, NodeForm.HIGHWAY);
  private static final InitialWeights INITIAL = new InitialWeights(new CounterRandom(1), 0.1f);
  private static final Supernet SUPERNET =
      new RecurrentSupernet(
          new ModelSettings(SHAPE, 3, 10, Regularization.none(25, 1)),
          Layout.ofCell(),
          INITIAL,
          805);

  @Test
  void new_cursors_halve_the_largest_parts_at_multiples_of_the_steps() {
    List<StreamCursor> started = IntStream.range(0, 6).mapToObj(SUPERNET::start).toList();

    // the cursors start at 0, 1/2, 1/4, 3/4, 1/8 and 5/8 of the 805 positions
    assertThat(started)
        .extracting(StreamCursor::position)
        .containsExactly(0, 400, 200, 600, 100, 500);
    assertThat(started).extracting(StreamCursor::id).containsExactly(0, 1, 2, 3, 4, 5);
    assertThat(started).allSatisfy(cursor -> assertThat(cursor.carry()).isEmpty());
  }

  @Test
  void a_cursor_carries_one_hidden_state_for_each_stream() {
    assertThat(SUPERNET.cursorBytes()).isEqualTo(3 * 4 * Float.BYTES);
  }

  @Test
  void every_block_begins_at_version_0_with_its_initial_values() {
    List<BlockValue> expected = new ArrayList<>();
    SHAPE
        .blocks()
        .forEach((name, size) -> expected.add(new BlockValue(name, 0, INITIAL.of(SHAPE, name))));

    assertThat(SUPERNET.initialValues()).hasSize(6 + 3).isEqualTo(expected);
  }
}
