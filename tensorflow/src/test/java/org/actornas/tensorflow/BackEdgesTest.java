package org.actornas.tensorflow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Enter;
import org.tensorflow.op.core.Merge;
import org.tensorflow.op.core.SwitchCond;
import org.tensorflow.types.TInt32;

class BackEdgesTest {
  @Test
  void a_loop_with_a_back_edge_doubles_a_number_until_it_reaches_a_limit() {
    try (Graph graph = new Graph();
        Session session = SessionSettings.singleThreaded().open(graph)) {
      Ops tf = Ops.create(graph);
      Operand<TInt32> first = tf.enter(tf.constant(1), "loop");
      Operand<TInt32> limit = tf.enter(tf.constant(100), "loop", Enter.isConstant(true));
      Merge<TInt32> number = tf.merge(List.of(first, first));
      SwitchCond<TInt32> branches =
          tf.switchCond(number.output(), tf.loopCond(tf.math.less(number.output(), limit)));
      Operand<TInt32> doubled = tf.math.add(branches.outputTrue(), branches.outputTrue());

      BackEdges.connect(graph, tf.nextIteration(doubled), number);

      try (Result result = session.runner().fetch(tf.exit(branches.outputFalse())).run()) {
        assertThat(((TInt32) result.get(0)).getInt()).isEqualTo(128);
      }
    }
  }
}
