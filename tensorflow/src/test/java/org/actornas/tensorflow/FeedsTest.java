package org.actornas.tensorflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TInt32;

class FeedsTest {
  private final Graph graph = Gpus.newGraph();
  private final Ops tf = Ops.create(graph);
  private final Session session = SessionSettings.singleThreaded().open(graph);

  @AfterEach
  void close() {
    session.close();
    graph.close();
  }

  @Test
  void a_variable_keeps_its_values_between_runs() {
    Variable variable = Variable.create(tf, "weights", Shape.of(2, 2));
    try (Feeds first = new Feeds(session);
        Feeds second = new Feeds(session)) {
      variable.write(first, new float[] {1, 2, 3, 4});

      assertThat(variable.read(second)).containsExactly(1, 2, 3, 4);
    }
  }

  @Test
  void arrays_go_in_and_come_out_in_row_major_order() {
    Operand<TInt32> matrix = tf.placeholder(TInt32.class);
    Operand<TInt32> row = tf.placeholder(TInt32.class);
    Operand<TInt32> factor = tf.placeholder(TInt32.class);
    try (Feeds run = new Feeds(session)) {
      run.useCallingThread();
      run.array(matrix, Shape.of(2, 2), new int[] {1, 2, 3, 4});
      run.vector(row, new int[] {1, 2}).scalar(factor, 10);
      try (Result result = run.fetch(tf.math.add(matrix, tf.math.mul(row, factor))).run()) {
        assertThat(Feeds.ints(result, 0)).containsExactly(11, 22, 13, 24);
      }
    }
  }

  @Test
  void a_graph_is_closed_if_its_owner_cannot_be_created() {
    List<Graph> given = new ArrayList<>();
    assertThatThrownBy(
            () ->
                Gpus.onNewGraph(
                    fresh -> {
                      given.add(fresh);
                      throw new IllegalArgumentException("no owner");
                    }))
        .hasMessage("no owner");

    assertThatThrownBy(() -> Ops.create(given.get(0)).constant(1)).hasMessageContaining("close()");
  }
}
