package org.actornas.languagemodel.cell;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.text.corpus.Corpus;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * All that the code must know about one {@link PartKind}: its weights, its cost and its equations.
 * Shared blocks, the optimizer, checkpoints and exports follow from these.
 */
public abstract class PartModel {
  /** The places in a model at which a part can work. */
  public enum Place {
    /** The part is a {@link StateFactor}. */
    STATE,
    /** The part is the {@link ResidualLayer}. */
    OUTPUT,
    /** The part is a {@code Mixture}. */
    PREDICTION
  }

  /**
   * The part in {@code model.py}.
   *
   * @param constants lines at the top of the file
   * @param expression the part's result. In it, {@code %s} stands for the previous state, the
   *     output or the log probabilities, as the place says
   * @param templates the resources with further methods of the class {@code Model}
   */
  public record Torch(
      List<String> constants, Place place, String expression, List<String> templates) {}

  PartModel() {}

  public static PartModel of(PartKind part) {
    return switch (part) {
      case GATE -> new InputGate();
      case COPYING -> new CopyingPart();
      case LOOKUP -> new LookupPart();
      case LAYER -> new LayerPart();
    };
  }

  /**
   * Returns how many last tokens the state of an exported model holds for each part, in the order
   * of the state. Each part has its own, so that a sampler can clear the window of copying, which
   * comes last.
   */
  public static Map<PartKind, Integer> remembered(Parts parts) {
    Map<PartKind, Integer> tokens = new TreeMap<>(Comparator.reverseOrder());
    parts.sizes().forEach((part, size) -> tokens.put(part, of(part).remembered(size)));
    tokens.values().removeIf(count -> count == 0);
    return tokens;
  }

  /** The size of the state of an exported model. */
  public static int exportedState(WeightsShape shape) {
    return remembered(shape.parts()).values().stream().reduce(shape.state(), Integer::sum);
  }

  /** Returns the arrays that an exported model has besides its weights, by name. */
  public static Map<String, int[]> dataOf(Parts parts, Corpus corpus) {
    Map<String, int[]> arrays = new TreeMap<>();
    parts.sizes().keySet().forEach(part -> arrays.putAll(of(part).data(corpus)));
    return arrays;
  }

  Map<String, int[]> data(Corpus corpus) {
    return Map.of();
  }

  /** The number of last tokens that this part reads. */
  int remembered(int size) {
    return 0;
  }

  abstract List<WeightSpec> weights(WeightsShape shape);

  /** The work of this part that needs no weights, as the number of parameters that take as long. */
  public abstract double cost(int size);

  /** The kernels that this part adds to a GPU's training step of T time steps. */
  public abstract double launches(int size, int steps);

  /**
   * Adds the part to a graph that is fed minibatches, and may be fed another size each time.
   *
   * @param paddedTo all sizes up to this one get tensors of the same shapes
   */
  abstract PartInput fed(Ops tf, int paddedTo);

  /**
   * Adds the part to an exported graph.
   *
   * @param text the last tokens that this part reads and the inputs, as ids plus 1: [B, K+T]
   * @param steps T, a scalar
   */
  abstract PartInput exported(
      Ops tf, Operand<TFloat32> text, Operand<TInt32> steps, int size, Corpus corpus);

  public abstract Torch torch(int size);
}
