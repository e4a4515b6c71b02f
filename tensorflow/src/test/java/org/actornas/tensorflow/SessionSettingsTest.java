package org.actornas.tensorflow;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import org.junit.jupiter.api.Test;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

class SessionSettingsTest {
  /**
   * The matrix size. It is large enough that 64 matrix products take tens of milliseconds on
   * current CPUs.
   */
  private static final int SIZE = 512;

  private static final int PRODUCTS = 64;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

  @Test
  void a_session_of_one_thread_computes_on_the_thread_that_calls_it() {
    try (Graph graph = new Graph();
        Session session = SessionSettings.singleThreaded().open(graph)) {
      Ops tf = Ops.create(graph);
      Operand<TFloat32> matrix = tf.fill(tf.array(SIZE, SIZE), tf.constant(1f / SIZE));
      Operand<TFloat32> product = matrix;
      for (int i = 0; i < PRODUCTS; i++) {
        product = tf.linalg.matMul(product, matrix);
      }
      Operand<TFloat32> sum = tf.reduceSum(product, tf.array(0, 1));

      long before = threads.getCurrentThreadCpuTime();
      try (Result result = session.runner().fetch(sum).run()) {
        long spent = threads.getCurrentThreadCpuTime() - before;

        assertThat(result.size()).isEqualTo(1);
        // a thread that only waits for other threads uses less than 1 ms of CPU time
        assertThat(spent).as("nanoseconds of this thread").isGreaterThan(5_000_000);
      }
    }
  }

  @Test
  void a_frozen_session_computes_what_its_graph_says() {
    try (Graph graph = new Graph();
        Session session = new SessionSettings(Device.CPU, 1, 2).sequential().openFrozen(graph)) {
      Ops tf = Ops.create(graph);
      try (Result result = session.runner().fetch(tf.math.square(tf.constant(3f))).run()) {
        assertThat(((TFloat32) result.get(0)).getFloat()).isEqualTo(9);
      }
    }
  }

  @Test
  void the_stated_version_is_that_of_the_native_library() {
    assertThat(Gpus.loadTensorFlow()).isEqualTo(Gpus.TENSORFLOW_VERSION);
  }
}
