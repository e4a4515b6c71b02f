package org.actornas.languagemodel.ops;

import org.actornas.languagemodel.form.Activation;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/** The activation functions and their derivatives, element by element. */
public final class Activations {
  private Activations() {}

  /** Applies an activation function: {@code y = act(u)}. */
  public static Operand<TFloat32> apply(Ops tf, Activation activation, Operand<TFloat32> u) {
    return switch (activation) {
      case TANH -> tf.math.tanh(u);
      case RELU -> tf.nn.relu(u);
      case IDENTITY -> u;
      case SIGMOID -> tf.math.sigmoid(u);
    };
  }

  /**
   * Backpropagates through an activation function: {@code du = dy act'(u)}. The input u is not
   * needed, because each derivative can be computed from the output y.
   */
  public static Operand<TFloat32> gradient(
      Ops tf, Activation activation, Operand<TFloat32> y, Operand<TFloat32> dy) {
    return switch (activation) {
      case TANH -> tf.math.tanhGrad(y, dy);
      case RELU -> tf.nn.reluGrad(dy, y);
      case IDENTITY -> dy;
      case SIGMOID -> tf.math.sigmoidGrad(y, dy);
    };
  }
}
