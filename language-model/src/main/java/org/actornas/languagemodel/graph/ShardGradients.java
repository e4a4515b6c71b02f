package org.actornas.languagemodel.graph;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.SparseRows;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * The contribution of a {@code Shard} to the loss of a minibatch and to its gradients. The
 * gradients include the activation penalties, but not weight decay.
 *
 * <p>Sum the shards with {@link #plus} before you call {@link #weights}, because that method copies
 * matrices of the embedding's size.
 *
 * @param loss the scalar mean loss per token, excluding penalties
 * @param softmax the gradient of the softmax layer
 * @param words the gradient that the embedding receives from the cell's inputs, [V, E]
 * @param input the gradient of W_x, [E, C]
 * @param inputBias the gradient of the input projection's bias, [C]
 * @param matrices the gradients of the matrices of nodes 0 to N-1, [H, C] each
 * @param further the gradients of the {@link CellWeights#further} weights
 */
record ShardGradients(
    Operand<TFloat32> loss,
    SoftmaxLoss.LayerGradient softmax,
    SparseRows words,
    Operand<TFloat32> input,
    Operand<TFloat32> inputBias,
    List<Operand<TFloat32>> matrices,
    Map<String, Operand<TFloat32>> further) {

  ShardGradients plus(Ops tf, ShardGradients other) {
    Map<String, Operand<TFloat32>> sums = new TreeMap<>(further);
    other.further.forEach((name, gradient) -> sums.merge(name, gradient, tf.math::add));
    return new ShardGradients(
        tf.math.add(loss, other.loss),
        softmax.plus(tf, other.softmax),
        words.plus(tf, other.words),
        tf.math.add(input, other.input),
        tf.math.add(inputBias, other.inputBias),
        IntStream.range(0, matrices.size())
            .<Operand<TFloat32>>mapToObj(
                node -> tf.math.add(matrices.get(node), other.matrices.get(node)))
            .toList(),
        sums);
  }

  /**
   * Returns the gradients in the shapes of the weights.
   *
   * @param embedding the embedding matrix, [V, E]
   * @param tied whether the embedding is also the decoder
   */
  CellWeights weights(Ops tf, Operand<TFloat32> embedding, boolean tied) {
    SoftmaxLoss.LayerGradient.Dense dLayer = softmax.dense(tf);
    Operand<TFloat32> dEmbedding =
        words.addTo(tf, tied ? dLayer.decoder() : tf.zerosLike(embedding));

    return new CellWeights(
        dEmbedding, dLayer.bias(), dLayer.decoder(), input, inputBias, matrices, further);
  }
}
