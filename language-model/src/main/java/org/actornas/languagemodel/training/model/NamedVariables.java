package org.actornas.languagemodel.training.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.actornas.languagemodel.cell.Wiring;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/** All weights of one cell as TensorFlow variables. */
public final class NamedVariables {
  private final CellShape shape;
  private final Wiring wiring;
  private final Map<String, Variable> variables = new LinkedHashMap<>();

  /**
   * @param prefix a prefix for all variable names, so that a graph can have several sets of
   *     variables
   */
  public NamedVariables(Ops tf, CellShape shape, Wiring wiring, String prefix) {
    this.shape = shape;
    this.wiring = wiring;
    shape
        .weights()
        .forEach(
            (name, size) ->
                variables.put(
                    name, Variable.create(tf, prefix + "/" + name, FloatArray.tensorShape(size))));
  }

  Variable get(String name) {
    return Objects.requireNonNull(variables.get(name), name);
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
    for (List<Integer> group : shape.sizes().isLstm() ? List.of(List.of(0)) : wiring.groups()) {
      for (int node : group) {
        named.put(CellShape.matrix(node), gradients.matrices().get(node));
      }
    }

    named.putAll(gradients.further());
    return named;
  }

  /** Reads all variables in one run, because each new run takes long to plan. */
  public WeightSet read(Session session) {
    try (Feeds run = new Feeds(session)) {
      variables.values().forEach(variable -> run.fetch(variable.value()));
      try (Result result = run.run()) {
        Map<String, FloatArray> arrays = new LinkedHashMap<>();
        shape
            .weights()
            .forEach(
                (name, size) ->
                    arrays.put(name, new FloatArray(size, Feeds.array(result, arrays.size()))));
        return new WeightSet(arrays);
      }
    }
  }

  public void write(Session session, WeightSet weights) {
    weights.requireShape(shape);
    try (Feeds run = new Feeds(session)) {
      variables.forEach(
          (name, variable) ->
              run.array(variable.input(), variable.shape(), weights.get(name).values())
                  .target(variable.assignment()));
      run.run().close();
    }
  }
}
