package org.actornas.languagemodel.report;

import java.util.stream.IntStream;
import org.actornas.languagemodel.form.RecurrentCell;

/**
 * Counts what two cells with the same number of nodes have in common. The paper's "common
 * activations" and "common connections" each have two interpretations, and this record counts both.
 *
 * <p>The paper's text compares cells node by node. The published code (georgeadam/menas, {@code
 * hidden_state_naive_similarity.py}) compares the cells' graphs edge by edge. These graphs have
 * extra vertices for the inputs x and h, the mean, and the output. An edge that occurs in both
 * graphs is a common connection. That edge also counts as a common activation if its target has the
 * same label in both graphs. Node 0 has two incoming edges, so its activation counts twice. If a
 * node feeds the mean in both cells, that edge counts as one common connection and one common
 * activation.
 *
 * @param activations the number of nodes that have the same activation in both cells
 * @param connections the number of nodes that have the same parent in both cells
 * @param activationsOnEdges the number of common activations, counted as the published code does
 * @param edges the number of common connections, counted as the published code does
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
