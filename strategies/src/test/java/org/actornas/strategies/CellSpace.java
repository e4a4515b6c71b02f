package org.actornas.strategies;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Decision;

/** A space like that of recurrent cells: each node has an activation, and all but one a parent. */
public final class CellSpace {
  public static final int MAX_NODES = 64;

  private CellSpace() {}

  public static SearchSpace of(int nodes) {
    List<Decision> decisions = new ArrayList<>();
    for (int node = 0; node < nodes; node++) {
      if (node > 0) {
        List<Object> parents = IntStream.range(0, node).<Object>mapToObj(i -> "node " + i).toList();
        decisions.add(new Decision("prev_" + node, parents));
      }
      decisions.add(new Decision("act_" + node, List.of("tanh", "relu", "identity", "sigmoid")));
    }
    return new SearchSpace(decisions);
  }
}
