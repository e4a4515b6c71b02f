package org.actornas.search.migration.journal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.weights.block.StalenessScaling;

/**
 * One block of the shared weights: its values, its version, and the workers that changed it last.
 * Immutable.
 *
 * <p>If several workers change the block, the state also contains some earlier versions. The store
 * needs them to {@linkplain #take merge} a delta that is based on an earlier version.
 *
 * @param touchedBy the workers that produced the most recent versions, one per version, newest
 *     first
 * @param recent the block's earlier versions, newest first
 */
record BlockState(
    BlockSize size, BlockValue value, List<String> touchedBy, List<BlockValue> recent) {
  /** The maximum length of {@code touchedBy}. */
  private static final int MEMORY = 256;

  /**
   * A worker counts as active if it appears among this many of the newest entries in {@code
   * touchedBy}. The number of active workers determines the length of {@code recent}.
   */
  private static final int RECENT_WORKERS = 64;

  private static final int MAX_RECENT = 16;

  /** The maximum size of {@code recent} in bytes. A single version may exceed this limit. */
  private static final int RECENT_BYTES = 16 << 20;

  /**
   * The result of applying a delta.
   *
   * @param block the next version of the block
   * @param share the fraction of the delta that was applied
   */
  record Taken(BlockState block, float share) {}

  BlockState {
    touchedBy = List.copyOf(touchedBy);
    recent = List.copyOf(recent);
  }

  /** A block without earlier versions. */
  static BlockState initial(BlockSize size, BlockValue value) {
    return new BlockState(size, value, List.of(), List.of());
  }

  /**
   * Applies a delta. A delta based on the current version is simply added. If the base version is
   * still in {@code recent}, the delta is {@linkplain AdaptiveSum merged} with the later changes.
   * Merging avoids counting overlapping updates twice. Any older delta is {@linkplain
   * StalenessScaling scaled}, and divided among the workers that have changed the block since.
   */
  Taken take(BlockDelta delta, String workerId, StalenessScaling scaling) {
    int staleness = (int) Math.min(value.version() - delta.baseVersion(), Integer.MAX_VALUE);
    if (staleness > 0 && staleness <= recent.size()) {
      return merge(delta, recent.get(staleness - 1).values(), workerId);
    }
    Set<String> since = new HashSet<>(touchedBy.subList(0, Math.min(staleness, touchedBy.size())));
    float scale = Math.min(scaling.scale(staleness), (float) (1.0 / Math.max(1, since.size())));
    return new Taken(next(delta.addedTo(value.values(), scale), workerId), scale);
  }

  private Taken merge(BlockDelta delta, float[] base, String workerId) {
    AdaptiveSum sum = AdaptiveSum.of(size, base, value.values(), delta.values());
    return new Taken(next(sum.values(), workerId), sum.share());
  }

  private BlockState next(float[] values, String workerId) {
    List<String> touched = new ArrayList<>(MEMORY);
    touched.add(workerId);
    touched.addAll(touchedBy.subList(0, Math.min(touchedBy.size(), MEMORY - 1)));
    int known = Math.min(recent.size() + 1, versionsToKnow(touched));
    List<BlockValue> versions = new ArrayList<>();
    if (known > 0) {
      versions.add(value);
      versions.addAll(recent.subList(0, known - 1));
    }
    return new BlockState(
        size, new BlockValue(value.name(), value.version() + 1, values), touched, versions);
  }

  /**
   * Returns how many old versions to remember. Up to two versions per worker are needed, because
   * each of the other workers may push twice while one worker computes. With only one worker, no
   * old versions are needed, because that worker is always up to date.
   */
  private int versionsToKnow(List<String> touched) {
    int workers =
        new HashSet<>(touched.subList(0, Math.min(touched.size(), RECENT_WORKERS))).size();
    int fit = RECENT_BYTES / (Float.BYTES * Math.max(1, value.values().length));
    return workers == 1 ? 0 : Math.min(2 * workers, Math.max(1, Math.min(MAX_RECENT, fit)));
  }
}
