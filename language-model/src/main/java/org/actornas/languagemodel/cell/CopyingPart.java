package org.actornas.languagemodel.cell;

import java.util.List;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.text.corpus.Corpus;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/** The part that copies tokens from a window. {@link Copying} has its equations. */
final class CopyingPart extends PartModel {
  @Override
  int remembered(int window) {
    return Matches.before(window);
  }

  /** The untrained model copies by its prior alone. */
  @Override
  List<WeightSpec> weights(WeightsShape shape) {
    int columns = Copying.PRIOR.size() + shape.embedding();
    return List.of(
        WeightSpec.matrix(Copying.WEIGHTS, shape.hidden(), columns, 2).fromZero(),
        WeightSpec.bias(Copying.BIAS, columns));
  }

  @Override
  public double cost(int window) {
    return 45_000 + 2.0 * window;
  }

  @Override
  public double launches(int window, int steps) {
    return 30;
  }

  @Override
  PartInput fed(Ops tf, int paddedTo) {
    return CopySources.create(tf);
  }

  @Override
  PartInput exported(
      Ops tf, Operand<TFloat32> text, Operand<TInt32> steps, int window, Corpus corpus) {
    return CopySources.inGraph(tf, text, steps, window);
  }

  @Override
  public Torch torch(int window) {
    return new Torch(
        List.of(
            "WINDOW = " + window,
            "MATCHES = " + Copying.MATCHES,
            "RECENT = " + Math.min(window, Copying.RECENT),
            "COPY_PRIOR = " + Copying.PRIOR),
        Place.PREDICTION,
        "self.copy(%s, torch.stack(states, dim=1), text)",
        List.of("copying.py.template"));
  }
}
