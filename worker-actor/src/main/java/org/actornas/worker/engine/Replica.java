package org.actornas.worker.engine;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.OpenSupernet;

/**
 * The blocks in a worker's model, with their versions. The replica discards any block that may
 * differ from the store's copy. The worker then pulls the block again when a task needs it.
 */
public final class Replica {

  private final Map<BlockName, BlockValue> held = new LinkedHashMap<>();

  /** The blocks that the store has confirmed at its version {@link #confirmedAt}. */
  private final Set<BlockName> confirmed = new HashSet<>();

  private long confirmedAt;

  /** Notes that some blocks equal the store's, which has this version. */
  public void confirm(List<BlockName> blocks, long storeVersion) {
    if (storeVersion != confirmedAt) {
      confirmed.clear();
      confirmedAt = storeVersion;
    }
    blocks.stream().filter(held::containsKey).forEach(confirmed::add);
  }

  /** Whether a pull of some blocks would be empty, if the store has this version. */
  public boolean isCurrent(List<BlockName> blocks, long storeVersion) {
    return storeVersion == confirmedAt && !blocks.isEmpty() && confirmed.containsAll(blocks);
  }

  /**
   * Returns the local version of each block, to send with a pull. The store then sends only the
   * blocks that have changed.
   */
  public Map<BlockName, Long> known(List<BlockName> needed) {
    Map<BlockName, Long> known = new LinkedHashMap<>();
    for (BlockName name : needed) {
      BlockValue block = held.get(name);
      known.put(name, block == null ? BlockValue.ABSENT : block.version());
    }
    if (needed.contains(OpenSupernet.EVERY_BLOCK)) {
      held.forEach((name, block) -> known.put(name, block.version()));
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
    if (needed.contains(OpenSupernet.EVERY_BLOCK)) {
      return List.copyOf(held.values());
    }
    List<BlockValue> values = new ArrayList<>();
    for (BlockName name : needed) {
      BlockValue block = held.get(name);
      if (block == null) {
        throw new IllegalStateException("block " + name + " was not pulled");
      }
      values.add(block);
    }
    return List.copyOf(values);
  }

  /**
   * Updates the replica after a push. It keeps the trained blocks that match the store, and
   * discards the others.
   *
   * @param training the result that was pushed
   * @param versions the new version of each block that equals the store's
   */
  public void advance(Engine.Training training, Map<BlockName, Long> versions) {
    confirmed.clear();
    training.deltas().forEach(delta -> held.remove(delta.name()));
    for (BlockValue block : training.advanced()) {
      Long version = versions.get(block.name());
      if (version == null) {
        held.remove(block.name());
      } else {
        held.put(block.name(), new BlockValue(block.name(), version, block.values()));
      }
    }
  }

  public void forget() {
    held.clear();
    confirmed.clear();
  }
}
