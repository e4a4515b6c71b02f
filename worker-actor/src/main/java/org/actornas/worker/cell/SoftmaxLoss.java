package org.actornas.worker.cell;

import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Stack;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The negative log-likelihood of the targets under {@code softmax(o D^T + b)}. Here o holds the
 * cell's outputs and b is the bias. D is the decoder matrix, which equals the embedding if the
 * weights are tied.
 */
public final class SoftmaxLoss {
  /** The largest per-token loss, in nats, that keeps the exponentials safe from overflow. */
  private static final float SAFE_LOSS = 60;

  private final Ops tf;
  private final Operand<TFloat32> outputs; // o, [T*B, H]
  private final Operand<TFloat32> decoder; // D, [V, H]
  private final Operand<TFloat32> bias; // b, [V]
  private final Operand<TInt32> targets; // y, [T*B]

  SoftmaxLoss(
      Ops tf,
      Operand<TFloat32> outputs,
      Operand<TFloat32> decoder,
      Operand<TFloat32> bias,
      Operand<TInt32> targets) {
    this.tf = tf;
    this.outputs = outputs;
    this.decoder = decoder;
    this.bias = bias;
    this.targets = targets;
  }

  /** Returns the logits {@code o D^T + b}, with shape [T*B, V]. */
  public Operand<TFloat32> logits() {
    return logits(outputs);
  }

  private Operand<TFloat32> logits(Operand<TFloat32> o) {
    return tf.nn.biasAdd(tf.linalg.matMul(o, decoder, MatMul.transposeB(true)), bias);
  }

  /**
   * The model's predictions. The probabilities are {@code p = e / Z}.
   *
   * @param exponentials the unnormalized probabilities e, [T*B, V]
   * @param sums the normalizers Z, which are the row sums of e, [T*B]
   * @param losses the negative log-likelihood of each target, [T*B]
   */
  private record Prediction(
      Operand<TFloat32> exponentials, Operand<TFloat32> sums, Operand<TFloat32> losses) {}

  /**
   * Predicts with {@link #relativeToTargets}. Falls back to the slower log-softmax if any token
   * risks an overflow.
   */
  private Prediction predict() {
    Prediction fast = relativeToTargets();
    Operand<TBool> safe =
        tf.all(tf.math.less(tf.math.abs(fast.losses()), tf.constant(SAFE_LOSS)), tf.constant(0));
    Prediction slow = byLogSoftmax(tf.switchCond(outputs, safe).outputFalse());
    return new Prediction(
        either(safe, fast.exponentials(), slow.exponentials()),
        either(safe, fast.sums(), slow.sums()),
        either(safe, fast.losses(), slow.losses()));
  }

  private Operand<TFloat32> either(
      Operand<TBool> safe, Operand<TFloat32> fast, Operand<TFloat32> slow) {
    return tf.merge(List.of(tf.switchCond(fast, safe).outputTrue(), slow)).output();
  }

  /**
   * Computes the softmax after subtracting the target's logit l from each row. With {@code e =
   * exp(logits - l)}, a token's loss is the logarithm of its row sum Z. A single matrix product
   * also adds the bias and subtracts l: {@code logits - l = [o, 1, -l] [D, b, 1]^T}. This avoids
   * several passes over the large [T*B, V] matrix.
   */
  private Prediction relativeToTargets() {
    Operand<TFloat32> l =
        column(tf.math.add(rowSums(tf.math.mul(outputs, ofTargets(decoder))), ofTargets(bias)));
    Operand<TFloat32> b = column(bias);
    Operand<TFloat32> left = new Columns(tf).join(List.of(outputs, tf.onesLike(l), tf.math.neg(l)));
    Operand<TFloat32> right = new Columns(tf).join(List.of(decoder, b, tf.onesLike(b)));
    Operand<TFloat32> e = tf.math.exp(tf.linalg.matMul(left, right, MatMul.transposeB(true)));
    Operand<TFloat32> sums = rowSums(e);
    return new Prediction(e, sums, tf.math.log(sums));
  }

  private Prediction byLogSoftmax(Operand<TFloat32> o) {
    Operand<TFloat32> logs = tf.nn.logSoftmax(logits(o));
    Operand<TInt32> rows = tf.range(tf.constant(0), tf.size(targets), tf.constant(1));
    Operand<TInt32> places = tf.stack(List.of(rows, targets), Stack.axis(1L)); // [T*B, 2]
    Operand<TFloat32> losses = tf.math.neg(tf.gatherNd(logs, places));
    return new Prediction(tf.math.exp(logs), tf.onesLike(losses), losses);
  }

  private Operand<TFloat32> ofTargets(Operand<TFloat32> byWord) {
    return tf.gather(byWord, targets, tf.constant(0));
  }

  private Operand<TFloat32> rowSums(Operand<TFloat32> matrix) {
    return tf.reduceSum(matrix, tf.constant(1));
  }

  private Operand<TFloat32> column(Operand<TFloat32> vector) {
    return tf.expandDims(vector, tf.constant(1));
  }

  /** Returns the total loss of all targets, as a scalar. */
  Operand<TFloat32> total() {
    return tf.reduceSum(predict().losses(), tf.constant(0));
  }

  /**
   * The loss and its gradients.
   *
   * @param mean the mean loss per token, a scalar
   * @param dOutputs the gradient of the cell's outputs, [T*B, H]
   * @param dDecoder the gradient of the decoder matrix, [V, H]
   * @param dBias the gradient of the bias, [V]
   */
  record WithGradients(
      Operand<TFloat32> mean,
      Operand<TFloat32> dOutputs,
      Operand<TFloat32> dDecoder,
      Operand<TFloat32> dBias) {}

  /**
   * Computes the mean loss and its gradients. For probabilities p and targets y, the gradient of
   * the logits is {@code dlogits = (p - onehot(y)) / (T B)}. It follows that {@code do = dlogits
   * D}, {@code dD = dlogits^T o} and {@code db = sum over rows of dlogits}. To save memory, dlogits
   * is never materialized. Instead, each product is computed separately for p and for onehot(y).
   * The softmax normalization is applied to the smaller matrices, not to the [T*B, V] matrix.
   *
   * @param weight a factor for the mean, and therefore for all gradients
   */
  WithGradients meanWithGradients(float weight) {
    Prediction prediction = predict();
    Operand<TFloat32> e = prediction.exponentials();
    Operand<TFloat32> inverse = column(tf.math.reciprocal(prediction.sums())); // 1 / Z, [T*B, 1]
    Operand<TFloat32> tokens = tf.dtypes.cast(tf.size(targets), TFloat32.class); // T B
    Operand<TFloat32> share = tf.math.div(tf.constant(weight), tokens);
    Operand<TFloat32> mean = tf.math.mul(tf.reduceSum(prediction.losses(), tf.constant(0)), share);
    Operand<TFloat32> sharedOutputs = tf.math.mul(outputs, share);
    Operand<TInt32> targetRows = tf.expandDims(targets, tf.constant(1)); // [T*B, 1]

    Operand<TFloat32> dOutputs =
        tf.math.mul(
            tf.math.sub(tf.math.mul(tf.linalg.matMul(e, decoder), inverse), ofTargets(decoder)),
            share);
    Operand<TFloat32> dDecoder =
        tf.tensorScatterNdSub(
            tf.linalg.matMul(e, tf.math.mul(sharedOutputs, inverse), MatMul.transposeA(true)),
            targetRows,
            sharedOutputs);
    Operand<TFloat32> dBias =
        tf.math.mul(
            tf.tensorScatterNdSub(
                tf.reshape(tf.linalg.matMul(inverse, e, MatMul.transposeA(true)), tf.shape(bias)),
                targetRows,
                tf.fill(tf.shape(targets), tf.constant(1f))),
            share);
    return new WithGradients(mean, dOutputs, dDecoder, dBias);
  }
}
