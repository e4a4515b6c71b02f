package org.actornas.languagemodel.cell;

import java.util.ArrayList;
import java.util.List;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.text.corpus.Corpus;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The part that adds a cell to the LSTM. Its size is the number of nodes. {@link ResidualLayer} has
 * its equations.
 */
final class LayerPart extends PartModel {
  /** The layer reads no text, and a model without it has another graph. */
  private static final PartInput NOTHING = (shard, minibatch, size, vocabulary) -> feeds -> {};

  /** These include the matrices of all edges, of which a cell has only some. */
  @Override
  List<WeightSpec> weights(WeightsShape shape) {
    int units = shape.layerUnits();
    List<WeightSpec> specs = new ArrayList<>();
    specs.add(WeightSpec.matrix(ResidualLayer.INPUT, shape.hidden(), 2 * units, 2));
    specs.add(WeightSpec.bias(ResidualLayer.BIAS, 2 * units));
    specs.add(WeightSpec.matrix(ResidualLayer.RECURRENT, units, 2 * units, 1));
    for (int node = 1; node < shape.parts().size(PartKind.LAYER); node++) {
      for (int parent = 0; parent < node; parent++) {
        specs.add(WeightSpec.matrix(ResidualLayer.edge(parent, node), units, 2 * units, 1));
      }
    }
    specs.add(WeightSpec.matrix(ResidualLayer.OUTPUT, units, shape.hidden(), 0.3f).fromZero());
    return specs;
  }

  @Override
  public double cost(int nodes) {
    return 10_000 + 6_000.0 * nodes;
  }

  @Override
  public double launches(int nodes, int steps) {
    return (12.8 + 5.0 * nodes) * steps;
  }

  @Override
  PartInput fed(Ops tf, int paddedTo) {
    return NOTHING;
  }

  @Override
  PartInput exported(
      Ops tf, Operand<TFloat32> text, Operand<TInt32> steps, int nodes, Corpus corpus) {
    return NOTHING;
  }

  @Override
  public Torch torch(int nodes) {
    return new Torch(
        List.of(),
        Place.OUTPUT,
        "%s + state[:, 2 * HIDDEN :] @ self." + ResidualLayer.OUTPUT,
        List.of());
  }
}
