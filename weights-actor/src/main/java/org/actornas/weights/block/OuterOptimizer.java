package org.actornas.weights.block;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.OptimizerState;
import org.actornas.protocol.work.Outcome;

/** Collects the pushes of a round, and applies them in one step with momentum. Not thread-safe. */
final class OuterOptimizer {
  private final Map<BlockName, BlockValue> moments = new ConcurrentSkipListMap<>();
  private final Map<BlockName, RoundSum> sums = new ConcurrentHashMap<>();
  private final SortedMap<Long, Outcome.Trained> pushes = new TreeMap<>();
  private final RoundChanges changes = new RoundChanges();
  private OptimizerState.Trend trend;
  private boolean isCompressed;

  OuterOptimizer(OptimizerState saved) {
    saved.moments().forEach(moment -> moments.put(moment.name(), moment));
    this.trend = saved.trend();
  }

  /**
   * Adds a push to the round.
   *
   * @param scale returns the factor for a delta
   */
  void add(Push push, Function<BlockDelta, BlockSize> size, Function<BlockDelta, Float> scale) {
    // in parallel, because on one thread a gigabyte can take longer than a lease
    push.deltas().parallelStream()
        .forEach(
            delta -> {
              RoundSum sum =
                  sums.computeIfAbsent(delta.name(), name -> new RoundSum(size.apply(delta)));
              if (delta.compressed()) {
                sum.addCompressed(push.taskId(), delta.values(), scale.apply(delta));
              } else {
                sum.add(push.taskId(), delta.values(), scale.apply(delta));
              }
            });
    isCompressed |= push.source().compressed();
    pushes.put(push.taskId(), push.outcome());
  }

  /** Drops the momentum and the deltas of a block whose size has changed. */
  void forget(BlockName name) {
    moments.remove(name);
    sums.remove(name);
    changes.forget(name);
  }

  /** Returns the compressed changes from a version to the block; empty if there are none. */
  List<BlockDelta> changesSince(long version, BlockValue block) {
    return changes.since(version, block);
  }

  /** The outcomes of the round's pushes, by task. */
  SortedMap<Long, Outcome.Trained> pushes() {
    return Collections.unmodifiableSortedMap(pushes);
  }

  /**
   * Replaces the blocks that the round has changed, and begins the next round. The round must have
   * a push.
   */
  MergedRound merge(Map<BlockName, BlockValue> blocks) {
    double strength = trend.strength();
    trend =
        MomentumBackoff.after(
            trend,
            pushes.values().stream().mapToDouble(Outcome.Trained::loss).average().orElseThrow());
    boolean hasBraked = trend.strength() < strength;
    if (hasBraked) {
      moments.clear();
    }
    OuterRule rule =
        OuterRule.of(
            pushes.size(),
            pushes.values().stream().mapToInt(Outcome.Trained::minibatches).average().orElseThrow(),
            trend.strength());
    List.copyOf(sums.keySet()).parallelStream()
        .map(name -> step(Objects.requireNonNull(blocks.get(name)), rule))
        .toList()
        .forEach(block -> blocks.put(block.name(), block));
    MergedRound merged = new MergedRound(pushes.size(), rule, trend, hasBraked);
    pushes.clear();
    isCompressed = false;
    return merged;
  }

  private BlockValue step(BlockValue block, OuterRule rule) {
    RoundSum sum = Objects.requireNonNull(sums.remove(block.name()));
    float[] mean = sum.mean();
    BlockValue before = moments.get(block.name());
    float[] values =
        rule.step(block.values(), before == null ? new float[mean.length] : before.values(), mean);
    if (isCompressed) {
      changes.round(block, values, sum.columns());
    }
    moments.put(block.name(), new BlockValue(block.name(), block.version() + 1, mean));
    return new BlockValue(block.name(), block.version() + 1, values);
  }

  /** The state after the last merge. */
  OptimizerState snapshot() {
    return new OptimizerState(List.copyOf(moments.values()), trend);
  }
}
