package org.actornas.languagemodel.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.scan.Sequences;
import org.actornas.languagemodel.scan.Tape;
import org.actornas.languagemodel.scan.TimeLoop;
import org.actornas.languagemodel.scan.TimeLoop.LoopVariable;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.exceptions.TFInvalidArgumentException;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

class TimeLoopTest {
  private final Graph graph = new Graph();
  private final Session session = SessionSettings.singleThreaded().open(graph);
  private final GraphScope scope = GraphScope.of(graph, SessionSettings.singleThreaded());
  private final Ops tf = scope.tf();
  private final Operand<TFloat32> digits = tf.constant(new float[][][] {{{1}}, {{2}}, {{3}}});
  private final Operand<TFloat32> zero = tf.constant(new float[][] {{0}});

  @AfterEach
  void close() {
    session.close();
    graph.close();
  }

  private float[] value(Operand<TFloat32> tensor) {
    try (Result result = session.runner().fetch(tensor).run()) {
      return Feeds.array(result, 0);
    }
  }

  /** Returns {@code 10 number + digit} in the body of a loop. */
  private Operand<TFloat32> append(
      TimeLoop loop, LoopVariable<TFloat32> number, Operand<TFloat32> digit) {
    Operand<TFloat32> shifted =
        loop.tf().math.mul(number.value(), loop.invariant(tf.constant(10f)));
    return loop.tf().math.add(shifted, digit);
  }

  @ParameterizedTest
  @CsvSource({"false,0,0", "false,1,1", "false,3,123", "true,0,0", "true,1,1", "true,3,321"})
  void a_loop_visits_the_time_steps_in_its_direction(boolean backward, int steps, float expected) {
    TimeLoop loop =
        backward
            ? TimeLoop.backward(scope, tf.constant(steps))
            : TimeLoop.forward(scope, tf.constant(steps));
    LoopVariable<TFloat32> number = loop.variable(zero);

    assertThat(value(number.update(append(loop, number, loop.current(digits)))))
        .containsExactly(expected);
  }

  @Test
  void a_backward_loop_collects_in_the_order_of_time() {
    TimeLoop loop = TimeLoop.backward(scope, tf.constant(3));
    LoopVariable<TFloat32> number = loop.variable(zero);
    Operand<TFloat32> next = append(loop, number, loop.current(digits));
    var _ = number.update(next);
    Sequences<TFloat32> collected = loop.collect(List.of(number.value(), next));

    assertThat(value(collected.get(tf, 0))).containsExactly(32, 3, 0);
    assertThat(value(collected.get(tf, 1))).containsExactly(321, 32, 3);
  }

  @Test
  void a_tape_replays_the_tensors_of_the_same_time_step() {
    TimeLoop forward = TimeLoop.forward(scope, tf.constant(3));
    TimeLoop backward = TimeLoop.backward(scope, tf.constant(3));
    Operand<TFloat32> digit = forward.current(digits);
    Operand<TFloat32> square = forward.tf().math.square(digit);
    Tape tape = new Tape(tf, forward, backward, List.of(digit, square));
    Sequences<TFloat32> replayed = backward.collect(List.of(tape.of(square), tape.of(digit)));

    assertThat(value(replayed.get(tf, 0))).containsExactly(1, 4, 9);
    assertThat(value(replayed.get(tf, 1))).containsExactly(1, 2, 3);
  }

  /** If the tape were a linked list, TensorFlow would overflow the native stack to free it. */
  @Test
  void a_failed_run_with_a_long_tape_does_not_crash_the_process() {
    Operand<TInt32> steps = tf.constant(50_000);
    TimeLoop forward = TimeLoop.forward(scope, steps);
    TimeLoop backward = TimeLoop.backward(scope, steps);
    Operand<TFloat32> recorded = forward.tf().constant(new float[][] {{Float.NaN}});
    Tape tape = new Tape(tf, forward, backward, List.of(recorded));
    Operand<TFloat32> checked = backward.tf().debugging.checkNumerics(tape.of(recorded), "replay");

    assertThatThrownBy(() -> value(backward.collect(List.of(checked)).get(tf, 0)))
        .isInstanceOf(TFInvalidArgumentException.class)
        .hasMessageContaining("NaN");
  }
}
