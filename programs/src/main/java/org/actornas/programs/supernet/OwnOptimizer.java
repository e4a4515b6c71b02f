package org.actornas.programs.supernet;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.work.Work;

/**
 * Gives each lease of a round an optimizer's state of its own. If all began with the moments of one
 * worker, all would repeat that worker's last gradients, and the mean would not cancel their noise.
 *
 * <p>In a compressed round the state stays with the worker. In any other, the store keeps one for
 * each cursor, so that the result does not depend on which worker gets a task.
 */
final class OwnOptimizer {
  static final String PREFIX = "optimizer:";
  private static final String OF_CURSOR = "nas:cursor-";

  /** Leaves room for the cursor in the 255 characters of a name. */
  private static final int LONGEST_NAME = 230;

  /** The program's blocks that differ from those of the same names in the store. */
  private final Map<BlockName, float[]> own = new TreeMap<>();

  /** Chooses the state with which a work begins. */
  void begin(Work.TrainShared work, Map<BlockName, float[]> stored) {
    if (!work.compressed()) {
      own.clear();
    }
    if (work.inRound() && !work.compressed()) {
      String prefix = prefixOf(work);
      stored.forEach(
          (name, block) -> {
            if (name.text().startsWith(prefix)) {
              own.put(new BlockName(name.text().substring(prefix.length())), block);
            }
          });
    }
  }

  /** Drops the state of a training that has failed, because it may not be finite. */
  void forget() {
    own.clear();
  }

  private static String prefixOf(Work.TrainShared work) {
    return OF_CURSOR + work.cursor().id() + ":";
  }

  /** Returns the blocks that the program should have. */
  Map<BlockName, float[]> among(Map<BlockName, float[]> stored) {
    Map<BlockName, float[]> blocks = new TreeMap<>(stored);
    blocks.keySet().removeIf(name -> name.text().startsWith(OF_CURSOR));
    blocks.putAll(own);
    return blocks;
  }

  /** Takes a changed block of state. Returns its name in the store; empty if it stays here. */
  Optional<BlockName> changed(Work.TrainShared work, BlockName name, float[] block) {
    String text = name.text();
    if (!work.inRound() || !text.startsWith(PREFIX) || text.length() > LONGEST_NAME) {
      return Optional.of(name);
    }
    own.put(name, block);
    return work.compressed() ? Optional.empty() : Optional.of(new BlockName(prefixOf(work) + text));
  }
}
