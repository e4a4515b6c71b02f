package org.actornas.languagemodel.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.graph.CellVariables;
import org.actornas.languagemodel.graph.DeviceModel;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.languagemodel.optimizer.LazyAdam;
import org.actornas.languagemodel.optimizer.Optimizer;
import org.actornas.protocol.weights.BlockName;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The shared weights of the paper, with the moments of their optimizer. A step of training reads
 * and changes only the edge matrices that its cell uses.
 */
final class SharedVariables {
  private final WeightsShape shape;
  private final BlockVariables weights;
  private final List<BlockVariables> moments; // the two of Adam; none for SGD

  SharedVariables(DeviceModel model, WeightsShape shape, SharedOptimizer optimizer) {
    Map<BlockName, Shape> shapes = new LinkedHashMap<>();
    shape
        .blocks()
        .forEach(
            (block, size) ->
                shapes.put(
                    block,
                    shape.isBias(block)
                        ? Shape.of(size.columns())
                        : Shape.of(size.rows(), size.columns())));
    this.shape = shape;
    this.weights = new BlockVariables(model, "weights", shapes, shape.edges());
    this.moments =
        optimizer == SharedOptimizer.ADAM
            ? List.of(weights.like(model, "first"), weights.like(model, "second"))
            : List.of();
  }

  BlockVariables weights() {
    return weights;
  }

  /** Sets the weights and the moments to zero. */
  void clear() {
    weights.clear();
    moments.forEach(BlockVariables::clear);
  }

  /**
   * Returns the variables that a cell uses.
   *
   * @param ids those of the edges into nodes 1 to N-1
   */
  CellVariables of(Ops tf, List<Operand<TInt32>> ids) {
    return new FedCell(tf, ids, UnaryOperator.identity());
  }

  /** Returns the variables of a mixture, in which each node has the matrices of all its edges. */
  CellVariables ofMixture(Ops tf) {
    List<Operand<TInt32>> ids = new ArrayList<>();
    for (int node = 1; node < shape.nodes(); node++) {
      int first = CellBlocks.edgeId(0, node);
      ids.add(tf.constant(IntStream.range(first, first + node).toArray()));
    }
    return of(tf, ids);
  }

  /** Returns the variables that the LSTM uses. */
  CellVariables ofLstm(Ops tf) {
    return new FedCell(tf, List.of(), CellBlocks::ofLstm);
  }

  /** The matrices of all edges, [edges, H, C]. */
  Operand<TFloat32> allEdges(Ops tf) {
    return shape.nodes() == 1
        ? tf.zeros(tf.array(0, shape.hidden(), shape.cellColumns()), TFloat32.class)
        : tf.readVariableOp(weights.edges(), TFloat32.class);
  }

  private final class FedCell implements CellVariables {
    private final List<Operand<TInt32>> ids; // the edges into nodes 1 to N-1, scalars
    private final List<Operand<TFloat32>> matrices = new ArrayList<>(); // of these edges, [H, C]

    private final UnaryOperator<BlockName> own; // finds the blocks of node 0

    FedCell(Ops tf, List<Operand<TInt32>> ids, UnaryOperator<BlockName> own) {
      this.ids = ids;
      this.own = own;
      ids.forEach(id -> matrices.add(tf.resourceGather(weights.edges(), id, TFloat32.class)));
    }

    private Operand<TFloat32> value(BlockName block) {
      return weights.variable(block).value();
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
      if (!ids.isEmpty()) {
        optimizer.add(
            weights.edges(),
            IntStream.range(0, ids.size())
                .mapToObj(
                    i ->
                        new Optimizer.Slice(
                            ids.get(i), matrices.get(i), gradients.matrices().get(i + 1)))
                .toList(),
            moments.isEmpty()
                ? Optional.empty()
                : Optional.of(new LazyAdam(moments.get(0).edges(), moments.get(1).edges())));
      }
    }

    private void add(Optimizer optimizer, BlockName block, Operand<TFloat32> gradient) {
      if (moments.isEmpty()) {
        optimizer.add(weights.variable(block), gradient);
      } else {
        optimizer.add(
            weights.variable(block),
            gradient,
            new LazyAdam(
                moments.get(0).variable(block).handle(), moments.get(1).variable(block).handle()));
      }
    }
  }
}
