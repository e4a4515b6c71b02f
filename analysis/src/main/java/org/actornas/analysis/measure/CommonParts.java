package org.actornas.analysis.measure;

import java.util.stream.IntStream;
import org.actornas.protocol.architecture.RecurrentCell;

/**
 * Counts what two cells with the same number of nodes have in common. The paper's "common
 * activations" and "common connections" can be understood in two ways, so each has two numbers.
 *
 * <p>The paper's text compares cells node by node. The published code (georgeadam/menas, {@code
 * hidden_state_naive_similarity.py}) compares the edges of graphs that include the inputs x and h,
 * the mean of nodes, and the output. It counts an edge if both graphs have it. It counts an
 * activation for each common edge whose target has the same label in both graphs. Node 0 has two
 * incoming edges, so it counts twice. A node that both cells average adds to both counts.
 *
 * @param activations the number of nodes that have the same activation in both cells, 0 to N
 * @param connections the number of nodes that read the same node in both cells, 0 to N-1
 * @param activationsOnEdges common activations, counted as the published code does
 * @param edges common connections, counted as the published code does
 */
record CommonParts(int activations, int connections, int activationsOnEdges, int edges) {
  private static final int INPUT_EDGES = 2;
  private static final int OUTPUT_EDGES = 1;

  static CommonParts of(RecurrentCell a, RecurrentCell b) {
    if (a.nodes() != b.nodes()) {
      throw new IllegalArgumentException(
          "The cells have %d and %d nodes. Both must have the same number."
              .formatted(a.nodes(), b.nodes()));
    }
    boolean sameRoot = a.activation(0) == b.activation(0);
    int activations = sameRoot ? 1 : 0;
    int connections = 0;
    int activationsOnConnections = 0;
    for (int node = 1; node < a.nodes(); node++) {
      boolean sameActivation = a.activation(node) == b.activation(node);
      boolean sameParent = a.parent(node) == b.parent(node);
      activations += sameActivation ? 1 : 0;
      connections += sameParent ? 1 : 0;
      activationsOnConnections += sameActivation && sameParent ? 1 : 0;
    }
    int[] averaged = b.averaged();
    int commonAveraged =
        (int)
            IntStream.of(a.averaged())
                .filter(node -> IntStream.of(averaged).anyMatch(other -> other == node))
                .count();
    return new CommonParts(
        activations,
        connections,
        (sameRoot ? INPUT_EDGES : 0) + activationsOnConnections + commonAveraged + OUTPUT_EDGES,
        INPUT_EDGES + connections + commonAveraged + OUTPUT_EDGES);
  }
}
