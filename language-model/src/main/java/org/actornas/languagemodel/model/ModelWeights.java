package org.actornas.languagemodel.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.ArchitectureInput;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.graph.CellVariables;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.languagemodel.optimizer.LazyAdam;
import org.actornas.languagemodel.optimizer.Optimizer;
import org.actornas.protocol.weights.BlockName;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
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
 * The shared weights as TensorFlow variables. Each block that is common to all cells has its own
 * variable. The edge matrices are stacked in a single variable of shape {@code [edges, H, C]},
 * where each matrix has H rows and C columns. A step of training reads and changes only the
 * matrices that its cell uses.
 */
final class ModelWeights {
  private final WeightsShape shape;
  private final List<ModelWeights> moments; // the two of Adam; none for SGD
  private final Map<BlockName, Variable> blocks = new LinkedHashMap<>();
  private final List<BlockName> edgeNames;
  private final Operand<? extends TType> edges; // [edges, H, C]
  private final Op edgesAsZeros;
  private final Operand<TInt32> edgeId;
  private final Variable edge; // reads and writes the edge matrix that edgeId selects

  /**
   * @param prefix sets the variables' names apart from those of other weights in the graph
   */
  ModelWeights(Ops tf, WeightsShape shape, String prefix) {
    this(tf, shape, prefix, SharedOptimizer.SGD);
  }

  ModelWeights(Ops tf, WeightsShape shape, String prefix, SharedOptimizer optimizer) {
    this.moments =
        optimizer == SharedOptimizer.ADAM
            ? List.of(
                new ModelWeights(tf, shape, prefix + "first/"),
                new ModelWeights(tf, shape, prefix + "second/"))
            : List.of();
    this.shape = shape;
    this.edgeNames = shape.edges();
    shape
        .blocks()
        .forEach(
            (block, size) -> {
              if (!edgeNames.contains(block)) {
                Shape dimensions =
                    shape.isBias(block)
                        ? Shape.of(size.columns())
                        : Shape.of(size.rows(), size.columns());
                blocks.put(block, Variable.create(tf, prefix + block.text(), dimensions));
              }
            });
    // Allocate one matrix even if the cell has no edges, because a variable cannot be empty.
    int edgeCount = Math.max(1, edgeNames.size());
    Shape size = Shape.of(edgeCount, shape.hidden(), shape.cellColumns());
    edges = tf.varHandleOp(TFloat32.class, size, VarHandleOp.sharedName(prefix + "edges"));
    edgesAsZeros = tf.assignVariableOp(edges, tf.fill(tf.constant(size), tf.constant(0f)));
    edgeId = tf.placeholder(TInt32.class, Placeholder.shape(Shape.of(1)));
    Placeholder<TFloat32> input = tf.placeholder(TFloat32.class);
    edge =
        new Variable(
            prefix + "edges",
            edges,
            Shape.of(1, shape.hidden(), shape.cellColumns()),
            tf.resourceGather(edges, edgeId, TFloat32.class),
            input,
            tf.resourceScatterUpdate(edges, edgeId, input));
  }

  /** Returns the variables that a cell uses. */
  CellVariables of(Ops tf, ArchitectureInput architecture) {
    return new FedCell(tf, architecture.edges(), UnaryOperator.identity());
  }

  /** Returns the variables of a mixture, in which each node has the matrices of all its edges. */
  CellVariables ofMixture(Ops tf) {
    List<Operand<TInt32>> ids = new ArrayList<>();
    for (int node = 1; node < shape.nodes(); node++) {
      int first = edgeNames.indexOf(CellBlocks.edge(0, node));
      ids.add(tf.constant(IntStream.range(first, first + node).toArray()));
    }
    return new FedCell(tf, ids, UnaryOperator.identity());
  }

  /** Returns the variables that the LSTM uses. */
  CellVariables ofLstm(Ops tf) {
    return new FedCell(tf, List.of(), CellBlocks::ofLstm);
  }

  /** The matrices of all edges, [edges, H, C]. */
  Operand<TFloat32> allEdges(Ops tf) {
    return tf.readVariableOp(edges, TFloat32.class);
  }

  private final class FedCell implements CellVariables {
    private final List<Operand<TInt32>> ids; // the edges into nodes 1 to N-1, scalars
    private final List<Operand<TFloat32>> matrices = new ArrayList<>(); // of these edges, [H, C]

    private final UnaryOperator<BlockName> own; // finds the blocks of node 0

    FedCell(Ops tf, List<Operand<TInt32>> ids, UnaryOperator<BlockName> own) {
      this.ids = ids;
      this.own = own;
      ids.forEach(id -> matrices.add(tf.resourceGather(edges, id, TFloat32.class)));
    }

    private Operand<TFloat32> value(BlockName block) {
      return variable(block).value();
    }

    @Override
    public CellWeights weights() {
      List<Operand<TFloat32>> byNode = new ArrayList<>();
      byNode.add(value(own.apply(CellBlocks.RECURRENT)));
      byNode.addAll(matrices);
      return new CellWeights(
          value(CellBlocks.EMBEDDING),
          value(CellBlocks.SOFTMAX_BIAS),
          value(shape.tied() ? CellBlocks.EMBEDDING : CellBlocks.DECODER),
          value(own.apply(CellBlocks.INPUT)),
          value(own.apply(CellBlocks.INPUT_BIAS)),
          byNode,
          shape.partWeights().stream()
              .map(WeightSpec::name)
              .collect(Collectors.toMap(name -> name, name -> value(CellBlocks.ofPart(name)))));
    }

    @Override
    public void addTo(Optimizer optimizer, CellWeights gradients) {
      if (!shape.tied()) {
        add(optimizer, CellBlocks.DECODER, gradients.decoder());
      }
      add(optimizer, CellBlocks.EMBEDDING, gradients.embedding());
      add(optimizer, CellBlocks.SOFTMAX_BIAS, gradients.softmaxBias());
      add(optimizer, own.apply(CellBlocks.INPUT), gradients.input());
      add(optimizer, own.apply(CellBlocks.INPUT_BIAS), gradients.inputBias());
      add(optimizer, own.apply(CellBlocks.RECURRENT), gradients.matrices().get(0));
      Set<String> names =
          shape.partWeights().stream().map(WeightSpec::name).collect(Collectors.toSet());
      gradients
          .further()
          .forEach(
              (name, gradient) -> {
                if (names.contains(name)) { // the weights of a mixture are no variable
                  add(optimizer, CellBlocks.ofPart(name), gradient);
                }
              });
      for (int i = 0; i < ids.size(); i++) {
        Operand<TFloat32> gradient = gradients.matrices().get(i + 1);
        if (moments.isEmpty()) {
          optimizer.add(edges, ids.get(i), matrices.get(i), gradient);
        } else {
          optimizer.add(
              edges,
              ids.get(i),
              matrices.get(i),
              gradient,
              new LazyAdam(moments.get(0).edges, moments.get(1).edges));
        }
      }
    }

    private void add(Optimizer optimizer, BlockName block, Operand<TFloat32> gradient) {
      if (moments.isEmpty()) {
        optimizer.add(variable(block), gradient);
      } else {
        optimizer.add(
            variable(block),
            gradient,
            new LazyAdam(
                moments.get(0).variable(block).handle(), moments.get(1).variable(block).handle()));
      }
    }
  }

  /** Stores a tensor in a block. A run must {@link #select} the block. */
  Op assign(Ops tf, BlockName block, Operand<TFloat32> value) {
    return edgeNames.contains(block)
        ? tf.resourceScatterUpdate(edges, edgeId, value)
        : tf.assignVariableOp(variable(block).handle(), value);
  }

  Variable variable(BlockName block) {
    Variable variable = edgeNames.contains(block) ? edge : blocks.get(block);
    if (variable == null) {
      throw new IllegalArgumentException("these weights have no block " + block);
    }
    return variable;
  }

  /**
   * Prepares a session run that reads or writes a block. If the block is an edge matrix, the run
   * gets the edge's id as an input, because all edges share one variable.
   */
  Feeds select(Feeds run, BlockName block) {
    int id = edgeNames.indexOf(block);
    return id < 0 ? run : run.vector(edgeId, new int[] {id});
  }

  /** Sets all weights to zero. Must be called before all other methods that take a session. */
  void initialize(Session session) {
    moments.forEach(moment -> moment.initialize(session));
    blocks.forEach(
        (name, block) -> write(session, name, new float[Math.toIntExact(block.shape().size())]));
    try (Feeds run = new Feeds(session).target(edgesAsZeros)) {
      run.run().close();
    }
  }

  /** The values of a block, row-major. */
  float[] read(Session session, BlockName block) {
    Variable variable = variable(block);
    try (Feeds run = select(new Feeds(session), block)) {
      return variable.read(run);
    }
  }

  /** Overwrites a block with {@code values}, given in row-major order. */
  void write(Session session, BlockName block, float[] values) {
    Variable variable = variable(block);
    if (values.length != variable.shape().size()) {
      throw new IllegalArgumentException(
          "%d values were given for block %s. It has %d."
              .formatted(values.length, block, variable.shape().size()));
    }
    try (Feeds run = select(new Feeds(session), block)) {
      variable.write(run, values);
    }
  }
}
