package org.actornas.languagemodel.cell;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.ops.Normalization;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;

/**
 * The sizes that determine every block of the shared weights.
 *
 * @param vocabulary the number of words (V)
 * @param embedding the size of a word's embedding (E). If it equals the hidden size, the softmax
 *     uses the embedding as its matrix
 * @param hidden the number of hidden units (H)
 * @param nodes the number of nodes in a cell (N)
 * @param nodeForm the function that a node computes. It determines whether the cell's matrices have
 *     2H or H columns
 * @param isLstm whether an LSTM takes the place of the cell. It has the blocks of a cell of one
 *     node, with 4H columns
 */
public record WeightsShape(
    int vocabulary,
    int embedding,
    int hidden,
    int nodes,
    NodeForm nodeForm,
    boolean isLstm,
    Extras extras) {
  /** What a model has beyond the equations of the paper. */
  public record Extras(
      Normalization normalization, boolean projected, boolean memory, Parts parts) {}

  /** The longest array that every JVM allows. */
  private static final int MAX_VALUES = Integer.MAX_VALUE - 8;

  public WeightsShape {
    if (vocabulary < 2 || embedding < 1 || hidden < 1 || nodes < 1) {
      throw new IllegalArgumentException(
          "not a shape: V=%d E=%d H=%d N=%d".formatted(vocabulary, embedding, hidden, nodes));
    }
    tooLarge(vocabulary, embedding, hidden, nodeForm)
        .ifPresent(
            problem -> {
              throw new IllegalArgumentException(problem);
            });
  }

  /** The sizes for cells. */
  public WeightsShape(int vocabulary, int embedding, int hidden, int nodes, NodeForm nodeForm) {
    this(
        vocabulary,
        embedding,
        hidden,
        nodes,
        nodeForm,
        false,
        new Extras(Normalization.NONE, false, false, Parts.NONE));
  }

  public Normalization normalization() {
    return extras.normalization();
  }

  /**
   * Whether a matrix [H, E] maps the output to the size of the embedding, which the softmax then
   * uses. Shared weights have no such matrix.
   */
  public boolean projected() {
    return extras.projected();
  }

  /**
   * Whether the highway of node 0 starts at that node's previous value, and not at the previous
   * output. The state then has both.
   */
  public boolean memory() {
    return extras.memory();
  }

  public WeightsShape with(Normalization other) {
    return copy(embedding, hidden, new Extras(other, projected(), memory(), parts()));
  }

  /** The parts of the model. Shared weights have those of any of their architectures. */
  public Parts parts() {
    return extras.parts();
  }

  public WeightsShape with(Parts other) {
    return copy(embedding, hidden, new Extras(normalization(), projected(), memory(), other));
  }

  public WeightsShape resized(int embedding, int hidden) {
    return copy(embedding, hidden, extras);
  }

  /** Returns the shape with an LSTM in place of the cell. */
  public WeightsShape asLstm() {
    return new WeightsShape(
        vocabulary,
        embedding,
        hidden,
        1,
        NodeForm.PLAIN,
        true,
        new Extras(Normalization.NONE, projected(), false, parts()));
  }

  /** The weights of the parts, in a fixed order. */
  public List<WeightSpec> partWeights() {
    return parts().sizes().keySet().stream()
        .flatMap(part -> PartModel.of(part).weights(this).stream())
        .toList();
  }

  /** Whether a block is a vector, not a matrix. */
  public boolean isBias(BlockName block) {
    return List.of(
                CellBlocks.SOFTMAX_BIAS,
                CellBlocks.INPUT_BIAS,
                CellBlocks.ofLstm(CellBlocks.INPUT_BIAS))
            .contains(block)
        || partWeights().stream()
            .anyMatch(
                one ->
                    one.role() == WeightSpec.Role.BIAS
                        && CellBlocks.ofPart(one.name()).equals(block));
  }

  /** Plain nodes have no highway, and so no memory. */
  public WeightsShape withMemory(boolean wanted) {
    return copy(
        embedding,
        hidden,
        new Extras(normalization(), projected(), wanted && nodeForm == NodeForm.HIGHWAY, parts()));
  }

  /** Returns the projected shape with other sizes. */
  public WeightsShape projecting(int otherEmbedding, int otherHidden) {
    return copy(otherEmbedding, otherHidden, new Extras(normalization(), true, memory(), parts()));
  }

  private WeightsShape copy(int otherEmbedding, int otherHidden, Extras other) {
    return new WeightsShape(
        vocabulary, otherEmbedding, otherHidden, nodes, nodeForm, isLstm, other);
  }

  /** The number of values that a stream carries from one time step to the next. */
  public int state() {
    return (isLstm || memory() ? 2 * hidden : hidden) + layerUnits();
  }

  /** The units of the {@link ResidualLayer}, R; 0 if there is none. */
  public int layerUnits() {
    return parts().size(PartKind.LAYER) == 0 ? 0 : (hidden + 2) / 3;
  }

  /** The size of the state that the architectures of shared weights pass to each other. */
  public int sharedState() {
    return parts().lstm() ? asLstm().state() : state();
  }

  /** Names the first block that would have more values than an array can hold, if there is one. */
  public static Optional<String> tooLarge(
      int vocabulary, int embedding, int hidden, NodeForm nodeForm) {
    long columns = (long) nodeForm.columns(1) * hidden;
    return tooLarge("embedding", "[V, E]", vocabulary, embedding)
        .or(() -> tooLarge("decoder", "[V, H]", vocabulary, hidden))
        .or(() -> tooLarge("input", "[E, C]", embedding, columns))
        .or(() -> tooLarge("recurrent", "[H, C]", hidden, columns));
  }

  private static Optional<String> tooLarge(String block, String form, long rows, long columns) {
    return rows * columns <= MAX_VALUES
        ? Optional.empty()
        : Optional.of(
            "block %s %s would have %d x %d values, more than %d"
                .formatted(block, form, rows, columns, MAX_VALUES));
  }

  /** Whether the softmax uses the embedding as its matrix. */
  public boolean tied() {
    return projected() || embedding == hidden;
  }

  /**
   * The column count C of a cell's matrices: 2H for highway nodes, H for plain nodes. In highway
   * nodes, the first H columns compute the activation's input u, and the last H compute the gate's
   * input c. See {@link NodeForm#HIGHWAY}.
   */
  public int cellColumns() {
    return isLstm ? 4 * hidden : nodeForm.columns(hidden);
  }

  /**
   * Every block and its size, in a fixed order: first the blocks that all cells use and those of
   * the parts, then the edges.
   */
  public Map<BlockName, BlockSize> blocks() {
    Map<BlockName, BlockSize> blocks = new LinkedHashMap<>();
    blocks.put(CellBlocks.EMBEDDING, new BlockSize(vocabulary, embedding));
    blocks.put(CellBlocks.SOFTMAX_BIAS, new BlockSize(1, vocabulary));
    if (!tied()) {
      blocks.put(CellBlocks.DECODER, new BlockSize(vocabulary, hidden));
    }
    blocks.put(CellBlocks.INPUT, new BlockSize(embedding, cellColumns()));
    blocks.put(CellBlocks.INPUT_BIAS, new BlockSize(1, cellColumns()));
    blocks.put(CellBlocks.RECURRENT, new BlockSize(hidden, cellColumns()));
    if (parts().lstm()) {
      blocks.put(CellBlocks.ofLstm(CellBlocks.INPUT), new BlockSize(embedding, 4 * hidden));
      blocks.put(CellBlocks.ofLstm(CellBlocks.INPUT_BIAS), new BlockSize(1, 4 * hidden));
      blocks.put(CellBlocks.ofLstm(CellBlocks.RECURRENT), new BlockSize(hidden, 4 * hidden));
    }
    for (WeightSpec one : partWeights()) {
      blocks.put(CellBlocks.ofPart(one.name()), new BlockSize(one.rows(), one.columns()));
    }
    edges().forEach(edge -> blocks.put(edge, new BlockSize(hidden, cellColumns())));
    return blocks;
  }

  /**
   * The matrices of all edges, ordered by the node that reads and then by the node that is read.
   */
  public List<BlockName> edges() {
    List<BlockName> edges = new ArrayList<>();
    for (int to = 1; to < nodes; to++) {
      for (int from = 0; from < to; from++) {
        edges.add(CellBlocks.edge(from, to));
      }
    }
    return edges;
  }

  /**
   * Returns the cell of N nodes that the shared graph computes for a model. With parts, a model may
   * have fewer nodes, and the further ones do not count.
   */
  public RecurrentCell computed(RecurrentCell cell) {
    if (parts().equals(Parts.NONE) ? cell.nodes() != nodes : cell.nodes() > nodes) {
      throw new IllegalArgumentException(
          "a cell of " + cell.nodes() + " nodes does not fit weights for " + nodes);
    }
    return cell.resized(nodes);
  }

  /** The blocks that these models read, in the order of {@link #blocks}. */
  public List<BlockName> touchedBy(Iterable<RecurrentCell> models) {
    Set<BlockName> unused = new HashSet<>(edges());
    for (RecurrentCell model : models) {
      RecurrentCell cell = computed(model);
      for (int node = 1; node < nodes; node++) {
        unused.remove(CellBlocks.edge(cell.parent(node), node));
      }
    }
    return blocks().keySet().stream().filter(block -> !unused.contains(block)).toList();
  }
}
