package org.actornas.languagemodel.cell;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.scan.TimeStep;
import org.actornas.tensorflow.Feeds;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * K cells that a compiled graph scores side by side, so that each kernel serves all of them. Each
 * cell has B of the K B streams. They have no gradients.
 */
public final class CellsInput implements Wiring {
  private final int nodes; // N, at least 2
  private final Operand<TInt32> activations; // [N, K B]
  private final Operand<TInt32> parents; // [N-1, K B]
  private final Operand<TFloat32> shares; // [N, K B]
  private final Operand<TInt32> edgeIds; // [N-1, K]
  private final List<Operand<TInt32>> edges;

  public CellsInput(Ops tf, int nodes, int cells) {
    this.nodes = nodes;
    this.activations = tf.placeholder(TInt32.class);
    this.parents = tf.placeholder(TInt32.class);
    this.shares = tf.placeholder(TFloat32.class);
    this.edgeIds = tf.placeholder(TInt32.class, Placeholder.shape(Shape.of(nodes - 1, cells)));
    this.edges = List.copyOf(tf.unstack(edgeIds, nodes - 1L).output());
  }

  /**
   * Feeds K cells.
   *
   * @param depth the number of their first nodes that count
   * @param streams B
   */
  public Feeds feed(Feeds feeds, List<RecurrentCell> cells, int depth, int streams) {
    int columns = cells.size() * streams;
    int[] activationsOf = new int[nodes * columns];
    int[] parentsOf = new int[(nodes - 1) * columns];
    float[] sharesOf = new float[nodes * columns];
    int[] ids = new int[(nodes - 1) * cells.size()];
    for (int k = 0; k < cells.size(); k++) {
      RecurrentCell cell = cells.get(k);
      float[] own = ArchitectureInput.shares(cell, depth);
      for (int node = 0; node < nodes; node++) {
        int from = node * columns + k * streams;
        Arrays.fill(activationsOf, from, from + streams, cell.activation(node).decision());
        Arrays.fill(sharesOf, from, from + streams, own[node]);
        if (node > 0) {
          Arrays.fill(parentsOf, from - columns, from - columns + streams, cell.parent(node));
          ids[(node - 1) * cells.size() + k] = CellBlocks.edgeId(cell.parent(node), node);
        }
      }
    }
    return feeds
        .array(activations, Shape.of(nodes, columns), activationsOf)
        .array(parents, Shape.of(nodes - 1, columns), parentsOf)
        .array(shares, Shape.of(nodes, columns), sharesOf)
        .array(edgeIds, edgeIds.shape(), ids);
  }

  /** Returns the ids of the edges into nodes 1 to N-1, [K] each. */
  public List<Operand<TInt32>> edges() {
    return edges;
  }

  @Override
  public int nodes() {
    return nodes;
  }

  @Override
  public Map<Integer, Operand<TFloat32>> parents(Ops tf, int node) {
    throw new UnsupportedOperationException("several cells cannot be a residual layer");
  }

  @Override
  public Values values(TimeStep loop) {
    return SelectedNodes.in(loop, nodes, activations, parents, shares).values();
  }

  @Override
  public Gradients gradients(TimeStep loop, Operand<TFloat32> dMean) {
    throw new UnsupportedOperationException("several cells are only scored");
  }
}
