package org.actornas.languagemodel.training.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.ResidualLayer;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.ArchitectureJson;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * One cell and the names and sizes of its weights. The shapes below use the symbols defined in
 * {@link org.actornas.languagemodel.cell}.
 *
 * @param sizes the model's dimensions and its node form (highway or plain)
 * @param hasAllEdges whether the residual layer has the matrices of every wiring, as shared weights
 *     do
 */
public record CellShape(RecurrentCell cell, WeightsShape sizes, boolean hasAllEdges) {
  /** The embedding matrix, [V, E]. */
  public static final String EMBEDDING = "embedding";

  /** The softmax bias, [V]. */
  public static final String SOFTMAX_BIAS = "softmax_bias";

  /** The decoder matrix, [V, H]; exists only if the weights are not tied. */
  public static final String DECODER = "decoder";

  /** The matrix P, [H, E]; exists only in a projected shape. */
  static final String PROJECTION = CellWeights.PROJECTION;

  /** The matrix W_x of the input projection, [E, C]. */
  static final String INPUT = "w_input";

  /** The bias b of the input projection, [C]. */
  static final String INPUT_BIAS = "b_input";

  public CellShape(RecurrentCell cell, WeightsShape sizes) {
    this(cell, sizes, false);
  }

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

  /**
   * All weights, in the order of the file weights.npz. The matrices outside the recurrence need
   * large values, and large steps do them no harm.
   */
  public List<WeightSpec> specs() {
    List<WeightSpec> specs = new ArrayList<>();
    specs.add(WeightSpec.words(EMBEDDING, sizes.vocabulary(), sizes.embedding(), 3));
    specs.add(WeightSpec.bias(SOFTMAX_BIAS, sizes.vocabulary()));
    if (!sizes.tied()) {
      specs.add(WeightSpec.words(DECODER, sizes.vocabulary(), sizes.hidden(), 3));
    }
    specs.add(WeightSpec.matrix(INPUT, sizes.embedding(), sizes.cellColumns(), 2));
    specs.add(WeightSpec.bias(INPUT_BIAS, sizes.cellColumns()));
    for (int node = 0; node < sizes.nodes(); node++) {
      specs.add(WeightSpec.matrix(matrix(node), sizes.hidden(), sizes.cellColumns(), 1));
    }
    specs.addAll(furtherWeights());
    return specs;
  }

  private List<WeightSpec> furtherWeights() {
    List<WeightSpec> specs = new ArrayList<>();
    if (sizes.projected()) {
      specs.add(WeightSpec.matrix(PROJECTION, sizes.hidden(), sizes.embedding(), 3));
    }
    specs.addAll(partWeights());
    return specs;
  }

  public List<WeightSpec> partWeights() {
    return sizes.partWeights().stream()
        .filter(one -> hasAllEdges || !ResidualLayer.isUnused(one.name(), cell))
        .toList();
  }

  WeightSpec spec(String name) {
    return specs().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
  }

  /** The names and dimensions of all weights, in the order of the file weights.npz. */
  public Map<String, int[]> weights() {
    Map<String, int[]> weights = new LinkedHashMap<>();
    specs().forEach(one -> weights.put(one.name(), one.dimensions()));
    return weights;
  }

  /** Returns the shape of a model without a memory, from the dimensions of its weights. */
  public static CellShape of(ArchitectureJson model, Function<String, Optional<int[]>> dimensions) {
    RecurrentCell cell = model.architecture();
    int[] embedding = dimensions.apply(EMBEDDING).orElseThrow();
    int hidden = dimensions.apply(matrix(0)).orElseThrow()[0];
    WeightsShape sizes =
        new WeightsShape(embedding[0], embedding[1], hidden, cell.nodes(), model.nodeForm())
            .with(cell.parts());
    if (dimensions.apply(PROJECTION).isPresent()) {
      sizes = sizes.projecting(embedding[1], hidden);
    }
    return new CellShape(cell, cell.parts().lstm() ? sizes.asLstm() : sizes);
  }

  /** Adds the weights to a graph, as constants with their names. */
  public CellWeights constants(Ops tf, WeightSet weights) {
    Map<String, Operand<TFloat32>> constants = new HashMap<>();
    weights
        .arrays()
        .forEach(
            (name, array) ->
                constants.put(
                    name,
                    tf.withName(name)
                        .constant(array.tensorShape(), DataBuffers.of(array.values()))));
    return tensors(name -> Objects.requireNonNull(constants.get(name), name));
  }

  /** Looks up the tensor of each weight by name. */
  public CellWeights tensors(Function<String, Operand<TFloat32>> byName) {
    return new CellWeights(
        byName.apply(EMBEDDING),
        byName.apply(SOFTMAX_BIAS),
        byName.apply(sizes.tied() ? EMBEDDING : DECODER),
        byName.apply(INPUT),
        byName.apply(INPUT_BIAS),
        IntStream.range(0, sizes.nodes()).mapToObj(node -> byName.apply(matrix(node))).toList(),
        furtherWeights().stream()
            .map(WeightSpec::name)
            .collect(Collectors.toMap(name -> name, byName)));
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

  /** Collects the values of all weights. */
  public WeightSet collect(Function<WeightSpec, float[]> values) {
    Map<String, FloatArray> arrays = new LinkedHashMap<>();
    specs()
        .forEach(
            one -> arrays.put(one.name(), new FloatArray(one.dimensions(), values.apply(one))));
    return new WeightSet(arrays);
  }

  public WeightSet zeros() {
    return collect(one -> new float[one.rows() * one.columns()]);
  }

  /** The number of weights. */
  public long parameters() {
    return specs().stream().mapToLong(one -> (long) one.rows() * one.columns()).sum();
  }

  /**
   * Draws the weights at the start of a training run. Matrices are uniform in [-range, range], and
   * biases are zero. A matrix's values depend only on its name and the seed.
   */
  public WeightSet initialWeights(CounterRandom random, float range) {
    return initialWeights(random, one -> range);
  }

  WeightSet initialWeights(CounterRandom random, Function<WeightSpec, Float> ranges) {
    Map<String, FloatArray> arrays = new LinkedHashMap<>();
    for (WeightSpec one : specs()) {
      float[] values = new float[Math.multiplyExact(one.rows(), one.columns())];
      if (one.role() != WeightSpec.Role.BIAS) {
        float range = ranges.apply(one);
        RandomGenerator draws = random.at(Purpose.INITIAL_WEIGHTS, one.name().hashCode());
        for (int i = 0; i < values.length; i++) {
          values[i] = (2 * draws.nextFloat() - 1) * range;
        }
      }
      arrays.put(one.name(), new FloatArray(one.dimensions(), values));
    }
    return new WeightSet(arrays);
  }
}
