package org.actornas.languagemodel.cell;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.languagemodel.scan.TimeStep;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TFloating;

/**
 * The part that lets the input gate the previous state, as the first round of a Mogrifier does
 * (Melis et al., 2020). The recurrent matrix reads {@code g_t h_{t-1}}, where {@code g_t = 2
 * sigmoid(k x_t G)}. The gates of all time steps come from one product before the loop.
 */
final class InputGate extends PartModel {
  /** The matrix G, [E, H]. */
  private static final String WEIGHTS = "w_gate";

  /** The factor k. Embeddings are small, so without it the gate would learn slowly. */
  private static final float STEEPNESS = 4;

  @Override
  List<WeightSpec> weights(WeightsShape shape) {
    return List.of(WeightSpec.matrix(WEIGHTS, shape.embedding(), shape.hidden(), 1));
  }

  @Override
  public double cost(int size) {
    return 8_000;
  }

  @Override
  public double launches(int size, int steps) {
    return 1.4 * steps;
  }

  @Override
  PartInput fed(Ops tf, int paddedTo) {
    return new Steepness(tf.placeholder(TFloat32.class, Placeholder.shape(Shape.scalar())));
  }

  @Override
  PartInput exported(
      Ops tf, Operand<TFloat32> text, Operand<TInt32> steps, int size, Corpus corpus) {
    return new Steepness(tf.constant(STEEPNESS));
  }

  @Override
  public Torch torch(int size) {
    return new Torch(
        List.of(),
        Place.STATE,
        "2 * %s * torch.sigmoid(" + STEEPNESS + " * x @ self." + WEIGHTS + ")",
        List.of());
  }

  /**
   * @param k a scalar. With 0, all gates are 1
   */
  private record Steepness(Operand<TFloat32> k) implements PartInput {
    @Override
    public Consumer<Feeds> prepare(Shard shard, Minibatch minibatch, int size, int vocabulary) {
      return feeds -> feeds.scalar(k, size * STEEPNESS);
    }

    @Override
    public Optional<StateFactor> factor(
        Recurrence cell, CellWeights weights, TextInput text, Operand<TFloating> words) {
      return Optional.of(new Gates(cell, weights, text, words, k));
    }
  }

  private static final class Gates implements StateFactor {
    private final Recurrence cell;
    private final Ops tf;
    private final Operand<TFloating> words; // x, [T*B, E]
    private final Operand<TFloating> matrix; // G
    private final Operand<TFloat32> steepness;
    private final Operand<TFloat32> halves; // g / 2, [T*B, H]
    private final Operand<TFloat32> gates; // g, [T, H, B]

    Gates(
        Recurrence cell,
        CellWeights weights,
        TextInput text,
        Operand<TFloating> words,
        Operand<TFloat32> steepness) {
      this.cell = cell;
      this.tf = cell.scope().tf();
      this.words = words;
      this.matrix = cell.scope().factor(weights.part(WEIGHTS));
      this.steepness = steepness;
      this.halves = tf.math.sigmoid(tf.math.mul(Factors.product(tf, words, matrix), steepness));
      this.gates = cell.transposeSteps(text.byStep(tf, tf.math.add(halves, halves), cell.hidden()));
    }

    @Override
    public Operand<TFloat32> apply(TimeStep loop, Operand<TFloat32> state) {
      return loop.tf().math.mul(state, loop.current(gates));
    }

    /**
     * For the gated state p and {@code u = k x G}, the gradient is {@code du = dp p (1 - g / 2)}.
     */
    @Override
    public Gradients gradients(Operand<TFloat32> read, Operand<TFloat32> dRead) {
      Operand<TFloating> dProduct =
          cell.scope()
              .factor(
                  tf.math.mul(
                      cell.tokenRows(tf.math.mul(read, dRead), cell.hidden()),
                      tf.math.sub(steepness, tf.math.mul(halves, steepness))));
      return new Gradients(
          Factors.product(tf, dProduct, matrix, MatMul.transposeB(true)),
          Map.of(WEIGHTS, Factors.product(tf, words, dProduct, MatMul.transposeA(true))));
    }
  }
}
