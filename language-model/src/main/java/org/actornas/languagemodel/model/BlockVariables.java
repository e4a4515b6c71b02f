package org.actornas.languagemodel.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.actornas.languagemodel.graph.DeviceModel;
import org.actornas.protocol.weights.BlockName;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.op.core.VarHandleOp;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * A set of weights as TensorFlow variables, one for each block. Only the edge matrices of shared
 * weights are stacked in a single variable, [edges, H, C], so that a step can choose among them.
 */
public final class BlockVariables {
  private final Session session;
  private final Map<BlockName, Shape> shapes;
  private final List<BlockName> edgeNames;
  private final Map<BlockName, Variable> own = new LinkedHashMap<>();
  private final Optional<Edges> edges;
  private final List<Op> clearing = new ArrayList<>();

  /**
   * @param one reads and writes the matrix that {@code id} selects
   */
  private record Edges(Operand<TInt32> id, Variable one) {}

  /**
   * Adds the variables. They have no values until they are written or {@linkplain #clear cleared}.
   *
   * @param name sets them apart from the other sets of the model
   * @param edgeNames the blocks to stack, in the order of their ids
   */
  public BlockVariables(
      DeviceModel model, String name, Map<BlockName, Shape> shapes, List<BlockName> edgeNames) {
    Ops tf = model.scope().named(name).tf();
    this.session = model.session();
    this.shapes = shapes;
    this.edgeNames = edgeNames;
    shapes.forEach(
        (block, shape) -> {
          if (!edgeNames.contains(block)) {
            own.put(block, Variable.create(tf, name + "/" + block.text(), shape));
          }
        });
    own.values().forEach(one -> clearing.add(zeros(tf, one.handle(), one.shape())));
    this.edges =
        edgeNames.stream()
            .findFirst()
            .map(shapes::get)
            .map(matrix -> stack(tf, name + "/edges", matrix));
  }

  private Edges stack(Ops tf, String name, Shape matrix) {
    Shape size = matrix.prepend(edgeNames.size());
    VarHandleOp handle = tf.varHandleOp(TFloat32.class, size, VarHandleOp.sharedName(name));
    clearing.add(zeros(tf, handle, size));
    Operand<TInt32> id = tf.placeholder(TInt32.class, Placeholder.shape(Shape.of(1)));
    Operand<TFloat32> input = tf.placeholder(TFloat32.class);
    return new Edges(
        id,
        new Variable(
            name,
            handle,
            matrix.prepend(1),
            tf.resourceGather(handle, id, TFloat32.class),
            input,
            tf.resourceScatterUpdate(handle, id, input)));
  }

  private static Op zeros(Ops tf, Operand<? extends TType> handle, Shape shape) {
    return tf.assignVariableOp(handle, tf.fill(tf.constant(shape), tf.constant(0f)));
  }

  /** Adds another set of the same blocks. */
  public BlockVariables like(DeviceModel model, String name) {
    return new BlockVariables(model, name, shapes, edgeNames);
  }

  Set<BlockName> names() {
    return shapes.keySet();
  }

  /** Returns the variable of a block. For an edge, a run must {@link #select} the block. */
  public Variable variable(BlockName block) {
    Variable variable = edgeNames.contains(block) ? edges.orElseThrow().one() : own.get(block);
    if (variable == null) {
      throw new IllegalArgumentException("these weights have no block " + block);
    }
    return variable;
  }

  /** The handle of the matrices of all edges. */
  Operand<? extends TType> edges() {
    return edges.orElseThrow().one().handle();
  }

  /** Stores a tensor in a block. A run must {@link #select} the block. */
  Op assign(Ops tf, BlockName block, Operand<TFloat32> value) {
    return edgeNames.contains(block)
        ? tf.resourceScatterUpdate(edges(), edges.orElseThrow().id(), value)
        : tf.assignVariableOp(variable(block).handle(), value);
  }

  /** Prepares a run that reads or writes a block. For an edge, the run gets its id. */
  Feeds select(Feeds run, BlockName block) {
    int id = edgeNames.indexOf(block);
    return id < 0 ? run : run.vector(edges.orElseThrow().id(), new int[] {id});
  }

  /** Sets all values to zero. */
  public void clear() {
    try (Feeds run = new Feeds(session)) {
      clearing.forEach(run::target);
      run.run().close();
    }
  }

  /** Returns the values of a block, row-major. */
  public float[] read(BlockName block) {
    try (Feeds run = select(new Feeds(session), block)) {
      return variable(block).read(run);
    }
  }

  /** Reads all blocks but the edges in one run, because each new run takes long to plan. */
  public Map<BlockName, float[]> readAll() {
    try (Feeds run = new Feeds(session)) {
      own.values().forEach(variable -> run.fetch(variable.value()));
      try (Result result = run.run()) {
        Map<BlockName, float[]> values = new LinkedHashMap<>();
        own.keySet().forEach(block -> values.put(block, Feeds.array(result, values.size())));
        return values;
      }
    }
  }

  /**
   * Overwrites some blocks with values in row-major order.
   *
   * @throws IllegalArgumentException if a block does not exist or its array has the wrong size
   */
  public void write(Map<BlockName, float[]> blocks) {
    if (blocks.keySet().containsAll(own.keySet())) {
      writeTogether(List.copyOf(own.keySet()), blocks);
      blocks.keySet().stream()
          .filter(block -> !own.containsKey(block))
          .forEach(block -> writeTogether(List.of(block), blocks));
    } else { // each other combination would need a plan of its own
      blocks.keySet().forEach(block -> writeTogether(List.of(block), blocks));
    }
  }

  private void writeTogether(List<BlockName> written, Map<BlockName, float[]> blocks) {
    try (Feeds run = new Feeds(session)) {
      for (BlockName block : written) {
        Variable variable = variable(block);
        float[] values = Objects.requireNonNull(blocks.get(block));
        if (values.length != variable.shape().size()) {
          throw new IllegalArgumentException(
              "%d values were given for block %s. It has %d."
                  .formatted(values.length, block, variable.shape().size()));
        }
        select(run, block)
            .array(variable.input(), variable.shape(), values)
            .target(variable.assignment());
      }
      run.run().close();
    }
  }
}
