package org.actornas.recurrent.scratch.model;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.recurrent.cell.CellWeights;
import org.actornas.recurrent.cell.WeightsShape;
import org.actornas.recurrent.form.Parts;
import org.actornas.recurrent.form.RecurrentCell;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/**
 * One cell and the names and sizes of its weights. The shapes below use the symbols defined in
 * {@link org.actornas.recurrent.cell}.
 *
 * @param sizes the model's dimensions and its node form (highway or plain)
 */
public record CellShape(RecurrentCell cell, WeightsShape sizes) {
  /** The embedding matrix, [V, E]. */
  static final String EMBEDDING = "embedding";

  /** The softmax bias, [V]. */
  static final String SOFTMAX_BIAS = "softmax_bias";

  /** The decoder matrix, [V, H]; exists only if the weights are not tied. */
  static final String DECODER = "decoder";

  /** The matrix P, [H, E]; exists only in a projected shape. */
  static final String PROJECTION = CellWeights.PROJECTION;

  /** The matrix W_x of the input projection, [E, C]. */
  static final String INPUT = "w_input";

  /** The bias b of the input projection, [C]. */
  static final String INPUT_BIAS = "b_input";

  /** Returns the shape of a plain LSTM with this vocabulary. A tied embedding stays tied. */
  public CellShape asLstm(int hidden) {
    int embedding = sizes.tied() && !sizes.projected() ? hidden : sizes.embedding();
    return new CellShape(
        RecurrentCell.of(0), sizes.with(Parts.NONE).asLstm().resized(embedding, hidden));
  }

  /** Returns the name of a node's [H, C] weight matrix. */
  static String matrix(int node) {
    return node == 0 ? "w_recurrent" : "edge_" + node;
  }

  /** The names and dimensions of all weights, in the order of the file weights.npz. */
  public Map<String, int[]> weights() {
    Map<String, int[]> weights = new LinkedHashMap<>();
    weights.put(EMBEDDING, new int[] {sizes.vocabulary(), sizes.embedding()});
    weights.put(SOFTMAX_BIAS, new int[] {sizes.vocabulary()});
    if (!sizes.tied()) {
      weights.put(DECODER, new int[] {sizes.vocabulary(), sizes.hidden()});
    }
    weights.put(INPUT, new int[] {sizes.embedding(), sizes.cellColumns()});
    weights.put(INPUT_BIAS, new int[] {sizes.cellColumns()});
    for (int node = 0; node < cell.nodes(); node++) {
      weights.put(matrix(node), new int[] {sizes.hidden(), sizes.cellColumns()});
    }
    weights.putAll(furtherWeights());
    return weights;
  }

  private Map<String, int[]> furtherWeights() {
    Map<String, int[]> weights = new LinkedHashMap<>();
    if (sizes.projected()) {
      weights.put(PROJECTION, new int[] {sizes.hidden(), sizes.embedding()});
    }
    weights.putAll(sizes.partWeights());
    return weights;
  }

  /** Looks up the tensor of each weight by name. */
  public CellWeights tensors(Function<String, Operand<TFloat32>> byName) {
    return new CellWeights(
        byName.apply(EMBEDDING),
        byName.apply(SOFTMAX_BIAS),
        byName.apply(sizes.tied() ? EMBEDDING : DECODER),
        byName.apply(INPUT),
        byName.apply(INPUT_BIAS),
        IntStream.range(0, cell.nodes()).mapToObj(node -> byName.apply(matrix(node))).toList(),
        furtherWeights().keySet().stream().collect(Collectors.toMap(name -> name, byName)));
  }

  /**
   * Returns the projected shape with the largest state that a bound allows, but at least 1 unit.
   */
  public CellShape filling(int embedding, long bound) {
    int hidden = 1;
    while (new CellShape(cell, sizes.projecting(embedding, hidden + 1)).parameters() <= bound) {
      hidden++;
    }
    return new CellShape(cell, sizes.projecting(embedding, hidden));
  }

  /** The number of weights. */
  public long parameters() {
    return weights().values().stream().mapToLong(FloatArray::size).sum();
  }

  /**
   * Draws the weights at the start of a training run. Matrices are uniform in [-range, range], and
   * biases are zero. A matrix's values depend only on its name and the seed.
   */
  public WeightSet initialWeights(CounterRandom random, float range) {
    return initialWeights(random, name -> range);
  }

  WeightSet initialWeights(CounterRandom random, Function<String, Float> ranges) {
    Map<String, FloatArray> arrays = new LinkedHashMap<>();
    weights()
        .forEach(
            (name, shape) -> {
              float[] values = new float[Math.toIntExact(FloatArray.size(shape))];
              if (shape.length > 1) {
                float range = ranges.apply(name);
                RandomGenerator draws = random.at(Purpose.INITIAL_WEIGHTS, name.hashCode());
                for (int i = 0; i < values.length; i++) {
                  values[i] = (2 * draws.nextFloat() - 1) * range;
                }
              }
              arrays.put(name, new FloatArray(shape, values));
            });
    return new WeightSet(arrays);
  }
}
