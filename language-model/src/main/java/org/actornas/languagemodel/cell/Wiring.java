package org.actornas.languagemodel.cell;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.scan.TimeStep;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/** Supplies each node's parent and activation to the TensorFlow graph. */
public sealed interface Wiring permits ArchitectureInput, CellsInput, FixedArchitecture {

  /** The number of nodes, N. */
  int nodes();

  /**
   * Partitions the nodes into groups. The nodes of a group have the same input, so one matrix
   * multiplication serves them all. The first group contains only node 0, whose input is the
   * previous hidden state. Every later group takes its input from a node in an earlier group. By
   * default, each node is a group, because the parents are unknown when the graph is built.
   */
  default List<List<Integer>> groups() {
    return IntStream.range(0, nodes()).mapToObj(List::of).toList();
  }

  /**
   * Returns the parents that a node may have, each with a scalar: 1 if the node reads it, or else
   * 0.
   */
  Map<Integer, Operand<TFloat32>> parents(Ops tf, int node);

  /** Returns the node values of one time step, which are empty at first. */
  Values values(TimeStep loop);

  /**
   * Returns the initial node gradients for backpropagating through one time step. The cell's output
   * is the mean of n nodes, so each of those starts with {@code dMean / n}. All other nodes start
   * with zero.
   *
   * @param dMean the gradient of the cell's output before norm clipping, [H, B]
   */
  Gradients gradients(TimeStep loop, Operand<TFloat32> dMean);

  /** The values of the nodes in one time step, [H, B] each. */
  interface Values {
    /** Applies a node's activation function to {@code u}. */
    Operand<TFloat32> activated(int node, Operand<TFloat32> u);

    /** Stores a node's value. Add the nodes in the order of {@link Wiring#groups}. */
    void add(int node, Operand<TFloat32> value);

    /** Returns the value of a group's parent. Undefined for the first group. */
    Operand<TFloat32> parent(int group);

    /** Returns the mean value of the nodes listed by {@link RecurrentCell#averaged}. */
    Operand<TFloat32> mean();
  }

  /** The gradients of the nodes' values in one time step, [H, B] each. */
  interface Gradients {
    /**
     * Backpropagates through a node's activation function. Returns {@code du = dy act'(u)}, where
     * {@code y = act(u)}.
     */
    Operand<TFloat32> activation(int node, Operand<TFloat32> y, Operand<TFloat32> dy);

    /**
     * The gradient of a node's value. It is complete when all later groups have added their
     * gradients.
     */
    Operand<TFloat32> value(int node);

    /**
     * Adds a group's contribution to the gradient of its parent node.
     *
     * @param through the gradient that reaches the parent through the weight matrix
     * @param viaHighway the gradients that reach the parent through the highway connections, one
     *     per node of the group. The list is empty for plain nodes
     */
    void addToParent(int group, Operand<TFloat32> through, List<Operand<TFloat32>> viaHighway);
  }
}
