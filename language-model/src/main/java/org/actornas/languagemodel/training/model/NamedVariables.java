package org.actornas.languagemodel.training.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.actornas.languagemodel.graph.DeviceModel;
import org.actornas.languagemodel.model.BlockVariables;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.protocol.weights.BlockName;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.types.TFloat32;

/** The weights of one model as variables, under the names of its {@link CellShape}. */
public final class NamedVariables {
  private final CellShape shape;

  private final BlockVariables blocks;

  /**
   * @param name sets these variables apart from the other sets of the model
   */
  public NamedVariables(DeviceModel model, CellShape shape, String name) {
    Map<BlockName, Shape> shapes = new LinkedHashMap<>();
    shape
        .weights()
        .forEach(
            (weights, size) ->
                shapes.put(CellBlocks.ofPart(weights), FloatArray.tensorShape(size)));
    this.shape = shape;

    this.blocks = new BlockVariables(model, name, shapes, List.of());
  }

  public BlockVariables blocks() {
    return blocks;
  }

  public Variable get(String name) {
    return blocks.variable(CellBlocks.ofPart(name));
  }

  CellWeights weights() {
    return shape.tensors(name -> get(name).value());
  }

  Map<String, Operand<TFloat32>> byName(CellWeights gradients) {
    Map<String, Operand<TFloat32>> named = new LinkedHashMap<>();
    named.put(CellShape.SOFTMAX_BIAS, gradients.softmaxBias());
    if (!shape.sizes().tied()) {
      named.put(CellShape.DECODER, gradients.decoder());
    }
    named.put(CellShape.EMBEDDING, gradients.embedding());
    named.put(CellShape.INPUT, gradients.input());
    named.put(CellShape.INPUT_BIAS, gradients.inputBias());
    // The order is the same for all cells, so that they can share a compiled program.
    for (int node = 0; node < shape.sizes().nodes(); node++) {
      named.put(CellShape.matrix(node), gradients.matrices().get(node));
    }

    named.putAll(gradients.further());
    return named;
  }

  public WeightSet read() {
    Map<BlockName, float[]> values = blocks.readAll();
    return shape.collect(one -> Objects.requireNonNull(values.get(CellBlocks.ofPart(one.name()))));
  }

  public void write(WeightSet weights) {
    weights.requireShape(shape);
    blocks.write(
        shape.weights().keySet().stream()
            .collect(Collectors.toMap(CellBlocks::ofPart, name -> weights.get(name).values())));
  }
}
