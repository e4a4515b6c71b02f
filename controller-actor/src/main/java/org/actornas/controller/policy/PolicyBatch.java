package org.actornas.controller.policy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.actornas.protocol.architecture.Architecture;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.Tensor;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The inputs of {@link PolicyTrainingGraph}: R architectures of D decisions. A batch holds either K
 * sampled architectures or M remembered ones (from the memory buffer).
 *
 * @param inputs the index of the embedding row that the LSTM reads at each step, [D, R]
 * @param decisions the choice that was made at each step, [D, R]
 * @param advantages each architecture's advantage divided by K, [R]. The values are 0 in a
 *     remembered batch
 * @param sampled the weights for averaging over sampled architectures, [R]. They are 1 / K in a
 *     sampled batch, and otherwise 0
 * @param remembered the weights for averaging over remembered architectures, [R]. They are 1 / M in
 *     a remembered batch, and otherwise 0
 */
record PolicyBatch(
    DecisionLayout layout,
    Placeholder<TInt32> inputs,
    Placeholder<TInt32> decisions,
    Placeholder<TFloat32> advantages,
    Placeholder<TFloat32> sampled,
    Placeholder<TFloat32> remembered) {

  /** Adds the placeholders to the graph. */
  static PolicyBatch add(Ops tf, DecisionLayout layout) {
    Placeholder.Options matrix =
        Placeholder.shape(Shape.of(layout.decisions(), Shape.UNKNOWN_SIZE));
    Placeholder.Options vector = Placeholder.shape(Shape.of(Shape.UNKNOWN_SIZE));
    return new PolicyBatch(
        layout,
        tf.placeholder(TInt32.class, matrix),
        tf.placeholder(TInt32.class, matrix),
        tf.placeholder(TFloat32.class, vector),
        tf.placeholder(TFloat32.class, vector),
        tf.placeholder(TFloat32.class, vector));
  }

  /**
   * Runs the graph on some architectures.
   *
   * @param request a callback that sets the runner's inputs and outputs. It must add its input
   *     tensors to the given list, so that this method can close them
   * @param read a function that copies values from the result, which is closed afterwards
   */
  <T> T run(
      Session session,
      Rows rows,
      BiConsumer<Session.Runner, List<Tensor>> request,
      Function<Result, T> read) {
    List<Tensor> fed = new ArrayList<>();
    try {
      Session.Runner runner = session.runner();
      feed(runner, rows, fed);
      request.accept(runner, fed);
      try (Result result = runner.run()) {
        return read.apply(result);
      }
    } finally {
      fed.forEach(Tensor::close);
    }
  }

  private void feed(Session.Runner runner, Rows rows, List<Tensor> fed) {
    int count = rows.architectures().size();
    int[] decisionsOf = layout.decisionsOf(rows.architectures(), count);
    float[] advantageOf = new float[count];
    for (int row = 0; row < rows.advantages().length; row++) {
      advantageOf[row] = rows.advantages()[row] / count;
    }
    float[] share = new float[count];
    Arrays.fill(share, 1f / count);
    float[] none = new float[count];

    Shape matrix = Shape.of(layout.decisions(), count);
    Shape vector = Shape.of(count);
    feed(runner, inputs, Tensors.of(matrix, layout.inputsOf(decisionsOf, count)), fed);
    feed(runner, decisions, Tensors.of(matrix, decisionsOf), fed);
    feed(runner, advantages, Tensors.of(vector, advantageOf), fed);
    feed(runner, sampled, Tensors.of(vector, rows.areRemembered() ? none : share), fed);
    feed(runner, remembered, Tensors.of(vector, rows.areRemembered() ? share : none), fed);
  }

  static void feed(Session.Runner runner, Operand<?> placeholder, Tensor tensor, List<Tensor> fed) {
    fed.add(tensor);
    runner.feed(placeholder, tensor);
  }

  /**
   * The architectures for one run of the graph.
   *
   * @param advantages the advantage of each sampled architecture; empty if the architectures come
   *     from the memory buffer
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Rows(List<Architecture> architectures, float[] advantages, boolean areRemembered) {

    static Rows remembered(List<Architecture> architectures) {
      return new Rows(architectures, new float[0], true);
    }

    static Rows sampled(List<Architecture> architectures, float[] advantages) {
      if (architectures.isEmpty() || architectures.size() != advantages.length) {
        throw new IllegalArgumentException(
            "an update takes at least one sampled architecture and an advantage for each, but has "
                + "%d architectures and %d advantages"
                    .formatted(architectures.size(), advantages.length));
      }
      return new Rows(architectures, advantages, false);
    }
  }
}
