package org.actornas.worker.cell;

import java.util.List;
import org.actornas.protocol.architecture.RecurrentCell;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/** The architecture of a cell in its graph: the parent and the activation of each node. */
public sealed interface Wiring permits ArchitectureInput, FixedArchitecture {

  /** The number of nodes, N. */
  int nodes();

  /**
   * Partitions the nodes into groups. The nodes of a group read the same value, so they share a
   * matrix product. The first group is node 0, which reads h_{t-1}. Each other group reads a node
   * of an earlier group.
   */
  List<List<Integer>> groups();

  /** Passes the tensors of the architecture to a loop. */
  void in(TimeLoop loop);

  Values values(TimeLoop.Step step);

  /**
   * Returns the gradients at the beginning of the backward pass of a time step. They are {@code dv
   * = dm / n} for the n averaged nodes, and zero for all other nodes.
   *
   * @param dMean gradient of the mean, [B, H]
   */
  Gradients gradients(TimeLoop.Step step, Operand<TFloat32> dMean);

  /** The values of the nodes in one time step, [B, H] each. */
  interface Values {
    /** {@code act(u)} of a node. */
    Operand<TFloat32> activated(int node, Operand<TFloat32> u);

    void add(int node, Operand<TFloat32> value);

    /** Returns the value of a group's parent. Undefined for the first group. */
    Operand<TFloat32> parent(int group);

    /** {@code m = 1/n sum of v_j} over the n nodes of {@link RecurrentCell#averaged}. */
    Operand<TFloat32> mean();
  }

  /** The gradients of the nodes' values in one time step, [B, H] each. */
  interface Gradients {
    /** {@code du = dy act'(u)} of a node, where {@code y = act(u)}. */
    Operand<TFloat32> activation(int node, Operand<TFloat32> y, Operand<TFloat32> dy);

    /**
     * The gradient of a node's value. It is complete when all later groups have added their
     * gradients.
     */
    Operand<TFloat32> value(int node);

    /**
     * Adds the gradients of a group to that of its parent.
     *
     * @param through gradient that reaches the parent through the weight matrix
     * @param past gradients through the highway, one for each node of the group; none for plain
     *     nodes
     */
    void addToParent(int group, Operand<TFloat32> through, List<Operand<TFloat32>> past);
  }
}
