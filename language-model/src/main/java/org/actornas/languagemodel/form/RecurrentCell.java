package org.actornas.languagemodel.form;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * An architecture that is a recurrent cell. It has N nodes. The decisions select an activation for
 * each node. For every node except the first, they also select a parent: the earlier node that
 * provides its input.
 *
 * <p>The 2N-1 decisions have the same order as in ENAS: {@code act_0, prev_1, act_1, ...,
 * prev_{N-1}, act_{N-1}}. Node 0 reads the input and the previous state.
 *
 * @param architecture the decisions of the cell alone; those of one node if the model has no cell
 * @param output the nodes whose mean is the cell's output
 * @param parts what the language model has around the cell
 */
public record RecurrentCell(Architecture architecture, CellOutput output, Parts parts) {
  /** The maximum number of nodes. */
  public static final int MAX_NODES = 64;

  /**
   * Checks the decisions.
   *
   * @throws InvalidArchitectureException if a decision is wrong. The message names the first wrong
   *     decision and the allowed values
   */
  public RecurrentCell {
    int size = architecture.size();
    if (size % 2 == 0 || size > 2 * MAX_NODES - 1) {
      throw new InvalidArchitectureException(
          "a cell of N nodes has 2N-1 decisions (1 to %d, odd), but %d were given"
              .formatted(2 * MAX_NODES - 1, size));
    }
    int layer = parts.size(PartKind.LAYER);
    if (layer > 0 && (!parts.lstm() || size != 2 * layer - 1)) {
      throw new InvalidArchitectureException(
          "a layer follows an LSTM, and has the decisions of its nodes, as in 'lstm + layer 0 0 1'");
    }
    for (int step = 0; step < size; step++) {
      int choices = choices(step);
      if (architecture.decision(step) >= choices) {
        throw new InvalidArchitectureException(
            "decision %d (%s of node %d) is %d: expected 0 to %d"
                .formatted(
                    step,
                    isActivation(step) ? "activation" : "parent",
                    nodeOf(step),
                    architecture.decision(step),
                    choices - 1));
      }
    }
  }

  /** A cell without parts. */
  public RecurrentCell(Architecture architecture, CellOutput output) {
    this(architecture, output, Parts.NONE);
  }

  /** An LSTM with some parts. */
  public static RecurrentCell lstm(Parts parts) {
    return new RecurrentCell(Architecture.of(0), CellOutput.LEAVES, parts.withLstm());
  }

  /** Returns this LSTM with a cell as its residual layer. */
  public RecurrentCell withLayer(Architecture cell) {
    return new RecurrentCell(
        cell, CellOutput.LEAVES, parts.with(PartKind.LAYER, nodeOf(cell.size())));
  }

  /** Makes a cell from its 2N-1 decisions. Its output is the mean of its leaves. */
  public static RecurrentCell of(int... decisions) {
    return new RecurrentCell(Architecture.of(decisions), CellOutput.LEAVES);
  }

  /** Reads a cell from the text of its decisions. Its output is the mean of its leaves. */
  public static RecurrentCell parse(String text) {
    return new RecurrentCell(Architecture.parse(text), CellOutput.LEAVES);
  }

  /**
   * The search space of all cells with N nodes.
   *
   * @param nodes the number of nodes N, from 1 to {@link #MAX_NODES}
   */
  public static SearchSpace space(int nodes) {
    if (nodes < 1 || nodes > MAX_NODES) {
      throw new IllegalArgumentException("nodes must be 1 to " + MAX_NODES + ", but is " + nodes);
    }
    List<SearchSpace.Decision> decisions = new ArrayList<>();
    for (int step = 0; step < 2 * nodes - 1; step++) {
      boolean isActivation = isActivation(step);
      decisions.add(
          new SearchSpace.Decision(
              (isActivation ? "act_" : "prev_") + nodeOf(step),
              IntStream.range(0, choices(step))
                  .<Object>mapToObj(
                      value -> isActivation ? Activation.of(value).label() : "node " + value)
                  .toList()));
    }
    return new SearchSpace(decisions);
  }

  /** Whether the decision at a step selects an activation rather than a parent. */
  public static boolean isActivation(int step) {
    return step % 2 == 0;
  }

  /** The node that the decision at a step belongs to. */
  public static int nodeOf(int step) {
    return (step + 1) / 2;
  }

  private static int choices(int step) {
    return isActivation(step) ? Activation.COUNT : nodeOf(step);
  }

  /** N, the number of nodes. */
  public int nodes() {
    return (architecture.size() + 1) / 2;
  }

  /** The activation of a node. Nodes have the numbers 0 to N-1. */
  public Activation activation(int node) {
    return Activation.of(architecture.decision(2 * node));
  }

  /** The earlier node that a node reads. Node 0 has none. */
  public int parent(int node) {
    if (node < 1) {
      throw new IndexOutOfBoundsException(
          "node 0 reads the input and the previous state, not a node");
    }
    return architecture.decision(2 * node - 1);
  }

  /** The nodes that no node reads, in ascending order. */
  public int[] leaves() {
    boolean[] read = new boolean[nodes()];
    for (int node = 1; node < nodes(); node++) {
      read[parent(node)] = true;
    }
    return IntStream.range(0, nodes()).filter(node -> !read[node]).toArray();
  }

  /** The nodes whose mean is the cell's output, in ascending order. */
  public int[] averaged() {
    return output == CellOutput.ALL && nodes() > 1
        ? IntStream.range(1, nodes()).toArray()
        : leaves();
  }

  /** Returns the cell of this many nodes, without parts. Further nodes have the decisions 0. */
  public RecurrentCell resized(int nodes) {
    return new RecurrentCell(
        Architecture.of(Arrays.copyOf(architecture.decisions(), 2 * nodes - 1)), output);
  }

  /** Describes the model for people, as in "an LSTM that copies from its last 400 tokens". */
  public String description() {
    return (parts.lstm() ? "an LSTM" : "a cell of " + nodes() + (nodes() == 1 ? " node" : " nodes"))
        + parts.phrases();
  }

  /** The decisions, separated by spaces, or {@code lstm}. Any parts follow. */
  @Override
  public String toString() {
    return (parts.lstm() ? Parts.LSTM : architecture.text())
        + parts.with(PartKind.LAYER, 0).suffix()
        + (parts.size(PartKind.LAYER) > 0 ? " + layer " + architecture.text() : "");
  }
}
