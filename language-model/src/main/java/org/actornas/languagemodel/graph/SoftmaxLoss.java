package org.actornas.languagemodel.graph;

import java.util.List;
import java.util.Optional;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.actornas.languagemodel.ops.SparseRows;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.MatrixUnits;
import org.actornas.tensorflow.Precision;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Stack;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TFloating;

/**
 * The negative log-likelihood of the targets under {@code p = softmax(o D^T + b)}. Here o holds the
 * cell's outputs and b is the bias. D is the decoder matrix, which equals the embedding if the
 * weights are tied.
 */
public final class SoftmaxLoss {
  /** The logarithm of a smaller probability can be inaccurate, because float32 underflows. */
  private static final float MIN_PROBABILITY = 1e-30f;

  private final GraphScope scope;
  private final Ops tf;
  private final Layer layer;
  private final Operand<TFloat32> outputs; // o, [T*B, H]
  private final Operand<TFloat32> outputsAndOne; // [o, 1], [T*B, H+1]
  private final Operand<TInt32> targets; // y, [T*B]
  private final Optional<Operand<TFloat32>> compiledLogarithms; // log p, [T*B, V]

  /**
   * The weights of the softmax layer.
   *
   * @param decoder the matrix D, [V, H]
   * @param bias the bias b, [V]
   * @param joined the matrix {@code [D, b]^T}, [H+1, V]. For small H, a product with this copy is
   *     faster than one that transposes D itself
   */
  record Layer(Operand<TFloating> decoder, Operand<TFloat32> bias, Operand<TFloating> joined) {
    static Layer of(GraphScope scope, Operand<TFloat32> decoder, Operand<TFloat32> bias) {
      Ops tf = scope.tf();
      Operand<TFloating> factor = scope.factor(decoder);
      List<Operand<TFloating>> parts =
          List.of(
              tf.linalg.transpose(factor, tf.array(1, 0)),
              tf.expandDims(scope.factor(bias), tf.constant(0)));
      return new Layer(factor, bias, MatrixAxis.rows(tf).join(parts));
    }
  }

  /**
   * The gradient of {@code [D, b]}, as the difference of two terms. Both terms are scaled as the
   * mean loss is.
   *
   * @param predicted the transposed term of the probabilities, {@code [o, 1]^T p}: [H+1, V]
   * @param observed the term of the targets, {@code onehot(y)^T [o, 1]}: [V, H+1]
   */
  record LayerGradient(Operand<TFloat32> predicted, SparseRows observed) {
    LayerGradient plus(Ops tf, LayerGradient other) {
      return new LayerGradient(
          tf.math.add(predicted, other.predicted), observed.plus(tf, other.observed));
    }

    /** The gradients of the decoder matrix, [V, H], and of the bias, [V]. */
    record Dense(Operand<TFloat32> decoder, Operand<TFloat32> bias) {}

    /** Subtracts the terms. */
    Dense dense(Ops tf) {
      Operand<TInt32> sizes = tf.array(-1, 1); // a part for the decoder and a part for the bias
      List<Output<TFloat32>> predictedParts =
          tf.splitV(predicted, sizes, tf.constant(0), 2L).output();
      List<Output<TFloat32>> observedParts =
          tf.splitV(observed.values(), sizes, tf.constant(1), 2L).output();
      return new Dense(
          difference(tf, predictedParts.get(0), observedParts.get(0)),
          tf.reshape(difference(tf, predictedParts.get(1), observedParts.get(1)), tf.array(-1)));
    }

    private Operand<TFloat32> difference(
        Ops tf, Operand<TFloat32> predictedPart, Operand<TFloat32> observedPart) {
      return new SparseRows(observed.indices(), observedPart)
          .subtractFrom(tf, tf.linalg.transpose(predictedPart, tf.array(1, 0)));
    }
  }

  SoftmaxLoss(GraphScope scope, Layer layer, Operand<TFloat32> outputs, Operand<TInt32> targets) {
    this.scope = scope;
    this.tf = scope.tf();
    this.layer = layer;
    this.outputs = outputs;
    Operand<TFloat32> ones =
        tf.fill(tf.stack(List.of(tf.size(targets), tf.constant(1))), tf.constant(1f));
    this.outputsAndOne = MatrixAxis.columns(tf).join(List.of(outputs, ones));
    this.targets = targets;
    this.compiledLogarithms =
        scope.isCompiled() ? Optional.of(tf.nn.logSoftmax(logits())) : Optional.empty();
  }

  /** Returns the logits {@code o D^T + b}, with shape [T*B, V]. */
  public Operand<TFloat32> logits() {
    return tf.nn.biasAdd(
        Factors.product(tf, scope.factor(outputs), layer.decoder(), MatMul.transposeB(true)),
        layer.bias());
  }

  /**
   * Returns the logits as one product, {@code [o, 1] [D, b]^T}. This copies the decoder, but saves
   * a pass over the logits. It is faster than {@link #logits} for a whole minibatch.
   */
  private Operand<TFloat32> fusedLogits(Operand<TFloat32> left) {
    return Factors.product(tf, scope.factor(left), layer.joined());
  }

  /** Returns the total loss of all targets, as a scalar. */
  Operand<TFloat32> total() {
    return total(probabilities());
  }

  /** Returns p as a factor, [T*B, V]. */
  Operand<TFloating> probabilities() {
    if (compiledLogarithms.isPresent()) {
      return scope.factor(tf.math.exp(compiledLogarithms.get()));
    }
    // oneDNN's softmax of bfloat16 sums in float32, and saves two conversions. Eigen's would not.
    return scope.precision() == Precision.BFLOAT16
            && scope.isCpu()
            && MatrixUnits.existOn(Device.CPU)
        ? tf.nn.softmax(tf.linalg.matMul(scope.factor(outputsAndOne), layer.joined()))
        : scope.factor(tf.nn.softmax(fusedLogits(outputsAndOne)));
  }

  private Operand<TFloat32> total(Operand<TFloating> p) {
    return tf.math.neg(tf.reduceSum(logLikelihoods(p), tf.constant(0)));
  }

  /**
   * Returns the log probability of each target, [T*B]. If a probability is too small, the graph
   * computes all again with the log-softmax, which is several times slower than the softmax. A
   * compiled graph has only the log-softmax.
   *
   * @param p the probabilities, [T*B, V]
   */
  Operand<TFloat32> logLikelihoods(Operand<TFloating> p) {
    Operand<TInt32> rows = tf.range(tf.constant(0), tf.size(targets), tf.constant(1));
    Operand<TInt32> places = tf.stack(List.of(rows, targets), Stack.axis(1L)); // [T*B, 2]
    if (compiledLogarithms.isPresent()) {
      return tf.gatherNd(compiledLogarithms.get(), places);
    }
    Operand<TFloat32> ofTargets = Factors.widen(tf, tf.gatherNd(p, places));
    Operand<TBool> safe =
        tf.all(tf.math.greater(ofTargets, tf.constant(MIN_PROBABILITY)), tf.constant(0));
    Operand<TFloat32> fast = tf.math.log(tf.switchCond(ofTargets, safe).outputTrue());
    Operand<TFloat32> slow =
        tf.gatherNd(
            tf.nn.logSoftmax(fusedLogits(tf.switchCond(outputsAndOne, safe).outputFalse())),
            places);
    return tf.merge(List.of(fast, slow)).output();
  }

  /**
   * The loss and its gradients.
   *
   * @param mean the mean loss per token, a scalar
   * @param dOutputs the gradient of the cell's outputs, [T*B, H]
   * @param dLayer the gradient of the decoder matrix and the bias
   */
  record WithGradients(Operand<TFloat32> mean, Operand<TFloat32> dOutputs, LayerGradient dLayer) {}

  /**
   * Computes the mean loss and its gradients. For targets y, the gradient of the logits is {@code
   * dlogits = (p - onehot(y)) / (T B)}. It follows that {@code do = dlogits D} and {@code [dD, db]
   * = dlogits^T [o, 1]}. To save memory, dlogits is never materialized. Instead, each product is
   * computed separately for p and for onehot(y).
   *
   * @param weight a factor for the mean, and therefore for all gradients
   */
  WithGradients meanWithGradients(float weight) {
    Operand<TFloating> p = probabilities();
    Operand<TFloat32> share = share(weight);
    return withGradients(tf.math.mul(total(p), share), p, share);
  }

  /** Returns the factor that turns a sum over the targets into their mean times a weight. */
  Operand<TFloat32> share(float weight) {
    return tf.math.div(tf.constant(weight), tf.dtypes.cast(tf.size(targets), TFloat32.class));
  }

  /**
   * Adds this layer's gradients to a loss.
   *
   * @param share the factor on the gradient of each target's logits: a scalar, or [T*B, 1]
   */
  WithGradients withGradients(
      Operand<TFloat32> mean, Operand<TFloating> p, Operand<TFloat32> share) {
    // Both terms of each difference use the same rounded factor, so that its error cancels.
    Operand<TFloat32> dOutputs =
        tf.math.sub(
            Factors.product(tf, p, layer.decoder()),
            Factors.widen(tf, tf.gather(layer.decoder(), targets, tf.constant(0))));

    Operand<TFloating> scaled = scope.factor(tf.math.mul(outputsAndOne, share));
    // For small H, this product is faster than its transpose p^T [o, 1].
    Operand<TFloat32> product = Factors.product(tf, scaled, p, MatMul.transposeA(true)); // [H+1, V]
    return new WithGradients(
        mean,
        tf.math.mul(dOutputs, share),
        new LayerGradient(product, new SparseRows(targets, Factors.widen(tf, scaled))));
  }
}
