package org.actornas.tensorflow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

class ComputationTest {
  private final List<String> waits = new ArrayList<>();
  private final Compilations.Observer observer =
      new Compilations.Observer() {
        @Override
        public void compilingBegins() {
          waits.add("begins");
        }

        @Override
        public void compilingEnds() {
          waits.add("ends");
        }
      };

  @ParameterizedTest
  @EnumSource(Compile.class)
  void a_guarded_update_skips_what_is_not_finite_and_compiles_once_for_each_shape(Compile compile) {
    boolean compiles = compile.on(Device.CPU);
    try (Graph graph = Gpus.newGraph();
        Session session =
            new SessionSettings(
                    Device.CPU, 1, 1, Precision.FLOAT32, compiles ? Compile.ALWAYS : Compile.NEVER)
                .open(graph)) {
      Ops tf = Device.CPU.operations(graph);
      Variable weight = Variable.create(tf, "weight", Shape.scalar());
      Operand<TFloat32> terms = tf.placeholder(TFloat32.class);
      Operand<TFloat32> sum = tf.reduceSum(terms, tf.constant(0));
      UpdateGuard guard = UpdateGuard.of(tf, compiles, tf.constant(2f), tf.math.isFinite(sum));
      Operand<TFloat32> next =
          tf.math.add(
              tf.math.mul(weight.value(), guard.decay(0.5f)),
              tf.math.mul(guard.rate(), guard.guarded(sum)));
      Computation step =
          Computation.of(
              tf, compiles, List.of(sum), List.of(tf.assignVariableOp(weight.handle(), next)));
      try (Feeds run = new Feeds(session)) {
        weight.write(run, new float[] {8});
      }

      List<Float> sums = new ArrayList<>();
      for (float[] values : new float[][] {{1, 2}, {Float.NaN, 1}, {1, 1, 2}}) {
        try (Feeds run = new Feeds(session).array(terms, Shape.of(values.length), values);
            Result result = Compilations.observed(observer, () -> step.run(run))) {
          sums.add(Feeds.scalar(result, 0));
        }
      }

      assertThat(sums).containsExactly(3f, Float.NaN, 4f);
      assertThat(weight.read(new Feeds(session))).containsExactly(13);
      assertThat(waits)
          .isEqualTo(
              compile == Compile.ALWAYS ? List.of("begins", "ends", "begins", "ends") : List.of());
    }
  }
}
