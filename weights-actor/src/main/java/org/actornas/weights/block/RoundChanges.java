package org.actornas.weights.block;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Int4Quantizer;

/**
 * Rounds the change that a round makes to a block to 4 bits, so that workers can repeat it bit for
 * bit. The rounding error is added to the block's next change. A checkpoint has the rounded
 * weights, and drops the last error. Different blocks may be changed at the same time.
 */
final class RoundChanges {
  /** The changes that are kept of each block. Together they are half as large as the block. */
  private static final int KEPT = 4;

  private final Map<BlockName, float[]> errors = new ConcurrentHashMap<>();
  private final Map<BlockName, List<BlockDelta>> recent = new ConcurrentHashMap<>();

  /** Overwrites the next values of a block with its present ones plus the rounded change. */
  void round(BlockValue block, float[] next, int columns) {
    float[] now = block.values();
    float[] error = errors.computeIfAbsent(block.name(), name -> new float[now.length]);
    Int4Quantizer format = new Int4Quantizer(columns);
    float[] packed = new float[Math.toIntExact(format.packedLength(now.length))];
    float[] change = new float[columns];
    for (int row = 0, from = 0; from < now.length; row++, from += columns) {
      for (int i = from; i < from + columns; i++) {
        error[i] += next[i] - now[i];
      }
      System.arraycopy(error, from, change, 0, columns);
      format.packRow(change, packed, row);
      System.arraycopy(now, from, next, from, columns);
      format.addRow(packed, row, 1, next);
      for (int i = from; i < from + columns; i++) {
        error[i] -= next[i] - now[i];
      }
    }
    BlockDelta made = new BlockDelta(block.name(), block.version(), packed, columns, true);
    recent.put(
        block.name(),
        Stream.concat(from(block.name(), block.version() - KEPT + 1), Stream.of(made)).toList());
  }

  private Stream<BlockDelta> from(BlockName name, long version) {
    return recent.getOrDefault(name, List.of()).stream()
        .filter(change -> change.baseVersion() >= version);
  }

  /** Returns all changes from a version to the block; empty if one of them is not kept. */
  List<BlockDelta> since(long version, BlockValue block) {
    List<BlockDelta> changes = from(block.name(), version).toList();
    return changes.size() == block.version() - version ? changes : List.of();
  }

  void forget(BlockName name) {
    errors.remove(name);
    recent.remove(name);
  }
}
