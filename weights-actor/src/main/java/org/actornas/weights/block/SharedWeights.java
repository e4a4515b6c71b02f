package org.actornas.weights.block;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Outcome;

/** The shared weights: the current state of every block, and the last pushes. Not thread-safe. */
public final class SharedWeights {
  private final Map<BlockName, BlockState> blocks;
  private final PushLedger ledger;
  private final StalenessScaling scaling;

  private SharedWeights(
      Map<BlockName, BlockState> blocks, PushLedger ledger, StalenessScaling scaling) {
    this.blocks = blocks;
    this.ledger = ledger;
    this.scaling = scaling;
  }

  /**
   * Creates the weights from saved or untrained values.
   *
   * @param sizes the size of each block
   * @param snapshot the weights, with a value for each block and for no other
   * @param scaling the rule for scaling deltas that are too stale to merge
   */
  public static SharedWeights of(
      Map<BlockName, BlockSize> sizes, WeightsSnapshot snapshot, StalenessScaling scaling) {
    Map<BlockName, BlockValue> values =
        new HashMap<>(
            snapshot.blocks().stream().collect(Collectors.toMap(BlockValue::name, block -> block)));
    Map<BlockName, BlockState> blocks = new LinkedHashMap<>();
    sizes.forEach(
        (name, size) -> {
          BlockValue value = values.remove(name);
          if (value == null || value.values().length != size.size()) {
            throw new IllegalArgumentException(
                "the snapshot has no block %s of %d values".formatted(name, size.size()));
          }
          blocks.put(name, BlockState.initial(size, value));
        });
    if (!values.isEmpty()) {
      throw new IllegalArgumentException("the snapshot has unknown blocks: " + values.keySet());
    }
    return new SharedWeights(
        blocks, new PushLedger(snapshot.version(), snapshot.lastPushes()), scaling);
  }

  /** How many pushes were applied. */
  public long version() {
    return ledger.version();
  }

  /** Why a pull must be rejected; empty if it can be answered. */
  public Optional<String> faultOf(Pull pull) {
    return pull.known().keySet().stream()
        .filter(name -> !blocks.containsKey(name))
        .sorted()
        .findFirst()
        .map(name -> "there is no block " + name);
  }

  /**
   * Returns the requested blocks whose copy on the worker is missing or outdated, in a fixed order.
   *
   * @param known the blocks that the worker needs, each with the version that it has
   */
  public List<BlockValue> changedSince(Map<BlockName, Long> known) {
    return blocks.values().stream()
        .map(BlockState::value)
        .filter(block -> known.getOrDefault(block.name(), block.version()) != block.version())
        .toList();
  }

  /** Why a push must be rejected; empty if it can be applied or is a duplicate. */
  public Optional<String> faultOf(Push push) {
    if (ledger.outcomeOf(push.taskId()).isPresent()) {
      return Optional.empty();
    }
    if (ledger.isPast(push.taskId(), push.outcome().next().id())) {
      return Optional.of("a later task of the same cursor was pushed before");
    }
    return push.deltas().stream().flatMap(delta -> faultOf(delta).stream()).findFirst();
  }

  private Optional<String> faultOf(BlockDelta delta) {
    BlockState block = blocks.get(delta.name());
    return block == null ? Optional.of("there is no block " + delta.name()) : block.faultOf(delta);
  }

  /**
   * Applies a push that has passed {@linkplain #faultOf validation}. A second push of the same task
   * changes nothing.
   */
  public Pushed push(Push push) {
    Optional<Outcome.Trained> first = ledger.outcomeOf(push.taskId());
    if (first.isPresent()) {
      return new Pushed(push.request(), true, Map.of(), Map.of(), first.get(), version());
    }
    Map<BlockName, BlockValue> sums =
        push.sums().stream().collect(Collectors.toMap(BlockValue::name, sum -> sum));
    // apply the deltas in parallel, because on one thread a gigabyte can take longer than a lease
    List<BlockState.Taken> taken =
        push.deltas().parallelStream()
            .map(delta -> take(push, delta, Optional.ofNullable(sums.get(delta.name()))))
            .toList();
    Map<BlockName, Long> versions = new LinkedHashMap<>();
    Map<BlockName, Float> shares = new LinkedHashMap<>();
    for (BlockState.Taken next : taken) {
      BlockValue value = next.block().value();
      blocks.put(value.name(), next.block());
      versions.put(value.name(), value.version());
      shares.put(value.name(), next.share());
    }
    ledger.record(push.taskId(), push.outcome());
    return new Pushed(push.request(), false, versions, shares, push.outcome(), version());
  }

  private BlockState.Taken take(Push push, BlockDelta delta, Optional<BlockValue> sum) {
    BlockState block = Objects.requireNonNull(blocks.get(delta.name()));
    return sum.filter(value -> value.version() == block.value().version())
        .map(value -> block.replace(value.values(), push.workerId()))
        .orElseGet(() -> block.take(delta, push.workerId(), scaling));
  }

  /** The weights as they are now. Later pushes do not change the snapshot. */
  public WeightsSnapshot snapshot() {
    return new WeightsSnapshot(
        version(), blocks.values().stream().map(BlockState::value).toList(), ledger.lastPushes());
  }
}
