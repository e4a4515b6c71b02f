package org.actornas.languagemodel.ops;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/**
 * The weights of one cell's language model, as tensors. This record is also used for the gradients
 * of the weights.
 *
 * @param embedding the embedding matrix, [V, E]
 * @param softmaxBias the bias of the softmax layer, [V]
 * @param decoder the weight matrix D of the softmax layer, [V, H]. If E = H, this is the embedding
 *     matrix
 * @param input the matrix W_x of the input projection, [E, C]
 * @param inputBias the bias b of the input projection, [C]
 * @param matrices one [H, C] matrix per node: W_h for node 0, and the incoming edge's matrix for
 *     each later node
 * @param further the weights that only some models have, by name: the {@link #PROJECTION} and the
 *     {@code WeightsShape#partWeights}
 */
public record CellWeights(
    Operand<TFloat32> embedding,
    Operand<TFloat32> softmaxBias,
    Operand<TFloat32> decoder,
    Operand<TFloat32> input,
    Operand<TFloat32> inputBias,
    List<Operand<TFloat32>> matrices,
    Map<String, Operand<TFloat32>> further) {
  /** The matrix P, [H, E], if the softmax reads {@code o P}. D is then the embedding. */
  public static final String PROJECTION = "projection";

  public Optional<Operand<TFloat32>> projection() {
    return Optional.ofNullable(further.get(PROJECTION));
  }

  public Operand<TFloat32> part(String name) {
    return Objects.requireNonNull(further.get(name), name);
  }
}
