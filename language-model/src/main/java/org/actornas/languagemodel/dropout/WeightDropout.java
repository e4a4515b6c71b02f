package org.actornas.languagemodel.dropout;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.tensorflow.Feeds;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;

/**
 * Dropout on the cell's matrices. All shards of a minibatch share its masks.
 *
 * @param masks one [H, C] mask for each node's matrix; empty if the dropout rate is zero
 */
public record WeightDropout(List<Operand<TFloat32>> masks) {
  public static WeightDropout create(Ops tf, Dropouts rates, WeightsShape shape) {
    Shape size = Shape.of(shape.hidden(), shape.cellColumns());
    return new WeightDropout(
        IntStream.range(0, rates.weights() == 0 ? 0 : shape.nodes())
            .<Operand<TFloat32>>mapToObj(
                node -> tf.placeholder(TFloat32.class, Placeholder.shape(size)))
            .toList());
  }

  public void feed(Feeds feeds, DropoutMasks drawn) {
    for (int node = 0; node < masks.size(); node++) {
      feeds.array(masks.get(node), masks.get(node).shape(), drawn.matrices().get(node));
    }
  }

  /** Applies the masks to weights, or to their gradients. */
  public CellWeights apply(Ops tf, CellWeights weights) {
    List<Operand<TFloat32>> kept = new ArrayList<>(weights.matrices());
    for (int node = 0; node < masks.size(); node++) {
      kept.set(node, tf.math.mul(kept.get(node), masks.get(node)));
    }
    return new CellWeights(
        weights.embedding(),
        weights.softmaxBias(),
        weights.decoder(),
        weights.input(),
        weights.inputBias(),
        kept,
        weights.further());
  }
}
