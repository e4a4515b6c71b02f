package org.actornas.languagemodel.cell;

import java.util.List;
import java.util.Map;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.TextIndex;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/** The part that looks up the training text. {@link Lookup} has its equations. */
public final class LookupPart extends PartModel {
  /** The names of the index's arrays in an exported model. */
  public static final String TEXT = "lookup_text";

  public static final String ORDER = "lookup_order";

  @Override
  int remembered(int matches) {
    return TextIndex.CONTEXT - 1;
  }

  @Override
  Map<String, int[]> data(Corpus corpus) {
    return Map.of(TEXT, corpus.index().text(), ORDER, corpus.index().order());
  }

  /** The untrained model looks up by its prior alone. */
  @Override
  List<WeightSpec> weights(WeightsShape shape) {
    int columns = Successors.FEATURES + shape.embedding();
    return List.of(
        WeightSpec.matrix(Lookup.WEIGHTS, shape.hidden(), columns, 2).fromZero(),
        WeightSpec.bias(Lookup.BIAS, columns));
  }

  @Override
  public double cost(int matches) {
    return 15_000 + 2_400.0 * Successors.offered(matches) + 35.0 * matches;
  }

  @Override
  public double launches(int matches, int steps) {
    return 21;
  }

  @Override
  PartInput fed(Ops tf, int paddedTo) {
    return new LookupSources(
        tf.placeholder(TInt32.class), tf.placeholder(TFloat32.class), paddedTo);
  }

  @Override
  PartInput exported(
      Ops tf, Operand<TFloat32> text, Operand<TInt32> steps, int matches, Corpus corpus) {
    return new ExportedSuccessors(tf, corpus.index(), text, steps).find(matches);
  }

  @Override
  public Torch torch(int matches) {
    return new Torch(
        List.of(
            "CONTEXT = " + TextIndex.CONTEXT,
            "EARLIER = CONTEXT - 1",
            "EACH_SIDE = " + matches / 2,
            "OFFERED = " + Successors.offered(matches),
            "WHOLE_VOTE = " + Successors.WHOLE_VOTE,
            "LOOKUP_PRIOR = " + Lookup.PRIOR),
        Place.PREDICTION,
        "self.lookup(%s, torch.stack(states, 1), latest)",
        List.of("lookup.py.template"));
  }
}
