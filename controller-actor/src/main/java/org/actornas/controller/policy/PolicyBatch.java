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
 * The inputs of {@link TeacherForcing}: R architectures of D decisions.
 *
 * @param inputs the index of the embedding row that the LSTM reads at each step, [D, R]
 * @param decisions the choice that was made at each step, [D, R]
 * @param weights the weight 1 / R of each architecture in a mean, [R]
 */
record PolicyBatch(
    DecisionLayout layout,
    Placeholder<TInt32> inputs,
    Placeholder<TInt32> decisions,
    Placeholder<TFloat32> weights) {

  /** Adds the placeholders to the graph. */
  static PolicyBatch add(Ops tf, DecisionLayout layout) {
    Placeholder.Options matrix =
        Placeholder.shape(Shape.of(layout.decisions(), Shape.UNKNOWN_SIZE));
    Placeholder.Options vector = Placeholder.shape(Shape.of(Shape.UNKNOWN_SIZE));
    return new PolicyBatch(
        layout,
        tf.placeholder(TInt32.class, matrix),
        tf.placeholder(TInt32.class, matrix),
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
      List<Architecture> architectures,
      BiConsumer<Session.Runner, List<Tensor>> request,
      Function<Result, T> read) {
    List<Tensor> fed = new ArrayList<>();
    try {
      Session.Runner runner = session.runner();
      feed(runner, architectures, fed);
      request.accept(runner, fed);
      try (Result result = runner.run()) {
        return read.apply(result);
      }
    } finally {
      fed.forEach(Tensor::close);
    }
  }

  private void feed(Session.Runner runner, List<Architecture> architectures, List<Tensor> fed) {
    int count = architectures.size();
    int[] decisionsOf = layout.decisionsOf(architectures);
    float[] shares = new float[count];
    Arrays.fill(shares, 1f / count);

    Shape matrix = Shape.of(layout.decisions(), count);
    feed(runner, inputs, Tensors.of(matrix, layout.inputsOf(decisionsOf, count)), fed);
    feed(runner, decisions, Tensors.of(matrix, decisionsOf), fed);
    feed(runner, weights, Tensors.of(Shape.of(count), shares), fed);
  }

  static void feed(Session.Runner runner, Operand<?> placeholder, Tensor tensor, List<Tensor> fed) {
    fed.add(tensor);
    runner.feed(placeholder, tensor);
  }
}
