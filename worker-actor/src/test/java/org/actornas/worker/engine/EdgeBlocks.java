package org.actornas.worker.engine;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;

/** The blocks of a graph of three nodes. Decisions 1 and 3 are the parents of nodes 1 and 2. */
public final class EdgeBlocks {
  public static final BlockName INPUT = new BlockName("input");

  private EdgeBlocks() {}

  public static BlockName edge(int from, int to) {
    return new BlockName("edge-" + from + "-" + to);
  }

  public static Map<BlockName, BlockSize> blocks() {
    Map<BlockName, BlockSize> blocks = new LinkedHashMap<>();
    Stream.of(INPUT, edge(0, 1), edge(0, 2), edge(1, 2))
        .forEach(name -> blocks.put(name, new BlockSize(2, 4)));
    return blocks;
  }

  public static List<BlockName> touchedBy(List<Architecture> graphs) {
    return graphs.stream()
        .flatMap(graph -> Stream.of(INPUT, edge(graph.decision(1), 1), edge(graph.decision(3), 2)))
        .distinct()
        .toList();
  }
}
