package org.actornas.worker.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;

/**
 * The blocks in a worker's model, with their versions. The replica discards any block that may
 * differ from the store's copy. The worker then pulls the block again when a task needs it.
 */
public final class Replica {
  /**
   * The placeholder version of a block that is not in the replica. The store always sends such a
   * block.
   */
  private static final long NONE = -1;

  private final Map<BlockName, BlockValue> held = new HashMap<>();

  /**
   * Returns the local version of each block, to send with a pull. The store then sends only the
   * blocks that have changed.
   */
  public Map<BlockName, Long> known(List<BlockName> needed) {
    Map<BlockName, Long> known = new LinkedHashMap<>();
    for (BlockName name : needed) {
      BlockValue block = held.get(name);
      known.put(name, block == null ? NONE : block.version());
    }
    return known;
  }

  /** Adds blocks that the store has sent. */
  public void install(List<BlockValue> changed) {
    changed.forEach(block -> held.put(block.name(), block));
  }

  /**
   * Returns the local copies of the given blocks.
   *
   * @throws IllegalStateException if a block is not in the replica
   */
  public List<BlockValue> values(List<BlockName> needed) {
    List<BlockValue> values = new ArrayList<>();
    for (BlockName name : needed) {
      BlockValue block = held.get(name);
      if (block == null) {
        throw new IllegalStateException("block " + name + " was not pulled");
      }
      values.add(block);
    }
    return values;
  }

  /**
   * Updates the replica after a push. A local block still matches the store if no other push
   * changed the block first and the store applied the whole delta. The replica discards all other
   * pushed blocks.
   *
   * @param versions the store's versions of the blocks after the push; empty if the store ignored
   *     the push
   * @param scales the share of each delta that the store has applied, 1 for the whole delta
   * @param advanced the pushed blocks, with trained values but the old version numbers
   */
  public void advance(
      Map<BlockName, Long> versions, Map<BlockName, Float> scales, List<BlockValue> advanced) {
    for (BlockValue block : advanced) {
      long version = versions.getOrDefault(block.name(), NONE);
      float scale = scales.getOrDefault(block.name(), 0f);
      if (version == block.version() + 1 && scale == 1f) {
        held.put(block.name(), new BlockValue(block.name(), version, block.values()));
      } else {
        held.remove(block.name());
      }
    }
  }

  public void forget() {
    held.clear();
  }
}
