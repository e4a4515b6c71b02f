package org.actornas.weights.block;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.WeightsProtocol.Seed;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Int4Quantizer;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;

/**
 * The shared weights: the values of every block, the round that is under way, and the last pushes.
 * Pulls and snapshots do not see a round until it is merged. Not thread-safe.
 */
public final class SharedWeights {
  /** The size of each block; empty for an {@link OpenSupernet}. */
  private final Optional<Map<BlockName, BlockSize>> sizes;

  private final Map<BlockName, BlockValue> blocks;
  private final PushLedger ledger;
  private final OuterOptimizer optimizer;
  private final StalenessScaling scaling;

  /** The replacements that wait for the end of the round. */
  private final Map<BlockName, Replacement> waiting = new TreeMap<>();

  private record Replacement(long taskId, BlockValue block) {}

  private SharedWeights(
      Optional<Map<BlockName, BlockSize>> sizes,
      Map<BlockName, BlockValue> blocks,
      WeightsSnapshot saved,
      StalenessScaling scaling) {
    for (BlockValue moment : saved.optimizer().moments()) {
      BlockValue block = blocks.get(moment.name());
      if (block == null || block.values().length != moment.values().length) {
        throw new IllegalArgumentException(
            "the momentum of %s fits no block".formatted(moment.name()));
      }
    }
    this.sizes = sizes;
    this.blocks = blocks;
    this.ledger = new PushLedger(saved.version(), saved.lastPushes());
    this.optimizer = new OuterOptimizer(saved.optimizer());
    this.scaling = scaling;
  }

  /**
   * Creates the weights from saved or untrained values.
   *
   * @param sizes the size of each block
   * @param snapshot the weights, with a value for each block and for no other
   * @param scaling the rule for deltas that arrive late
   */
  public static SharedWeights of(
      Map<BlockName, BlockSize> sizes, WeightsSnapshot snapshot, StalenessScaling scaling) {
    Map<BlockName, BlockValue> values =
        new HashMap<>(
            snapshot.blocks().stream().collect(Collectors.toMap(BlockValue::name, block -> block)));
    Map<BlockName, BlockValue> blocks = new LinkedHashMap<>();
    sizes.forEach(
        (name, size) -> {
          BlockValue value = values.remove(name);
          if (value == null || value.values().length != size.size()) {
            throw new IllegalArgumentException(
                "the snapshot has no block %s of %d values".formatted(name, size.size()));
          }
          blocks.put(name, value);
        });
    if (!values.isEmpty()) {
      throw new IllegalArgumentException("the snapshot has unknown blocks: " + values.keySet());
    }
    return new SharedWeights(Optional.of(Map.copyOf(sizes)), blocks, snapshot, scaling);
  }

  /** Creates the weights of an {@link OpenSupernet}. The snapshot may have any blocks, or none. */
  public static SharedWeights open(WeightsSnapshot snapshot, StalenessScaling scaling) {
    Map<BlockName, BlockValue> blocks = new LinkedHashMap<>();
    snapshot.blocks().forEach(block -> blocks.put(block.name(), block));
    return new SharedWeights(Optional.empty(), blocks, snapshot, scaling);
  }

  /** Whether the store still waits for the initial values of a worker. */
  public boolean needsSeed() {
    return sizes.isEmpty() && blocks.isEmpty();
  }

  /** Takes the initial values, unless the store has some already. */
  public void seed(List<BlockValue> initial) {
    if (needsSeed()) {
      initial.forEach(block -> blocks.put(block.name(), block));
    }
  }

  /** How many pushes were applied. */
  public long version() {
    return ledger.version();
  }

  /** Why a seed must be rejected; empty if it is valid. */
  public Optional<String> faultOf(Seed seed) {
    return seed.blocks().stream().anyMatch(block -> block.name().equals(OpenSupernet.DESCRIPTION))
        ? Optional.empty()
        : Optional.of("the initial values have no block " + OpenSupernet.DESCRIPTION);
  }

  /** Why a pull must be rejected; empty if it can be answered. */
  public Optional<String> faultOf(Pull pull) {
    return pull.known().keySet().stream()
        .filter(name -> !blocks.containsKey(name) && !name.equals(OpenSupernet.EVERY_BLOCK))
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
    boolean needsAll = known.containsKey(OpenSupernet.EVERY_BLOCK);
    return blocks.values().stream()
        .filter(block -> needsAll || known.containsKey(block.name()))
        .filter(block -> known.getOrDefault(block.name(), BlockValue.ABSENT) != block.version())
        .toList();
  }

  /** Answers a pull that has passed {@linkplain #faultOf(Pull) validation}. */
  public Pulled pull(Pull pull) {
    List<BlockValue> whole = new ArrayList<>();
    List<BlockDelta> changes = new ArrayList<>();
    for (BlockValue block : changedSince(pull.known())) {
      long known = pull.known().getOrDefault(block.name(), BlockValue.ABSENT);
      List<BlockDelta> since =
          pull.takesChanges() ? optimizer.changesSince(known, block) : List.of();
      if (since.isEmpty()) {
        whole.add(block);
      }
      changes.addAll(since);
    }
    return new Pulled(
        pull.request(),
        whole,
        version(),
        pull.cursor().isPresent() ? cursor(pull.cursor().getAsInt()) : Optional.empty(),
        changes);
  }

  /** Returns a cursor after its latest push, which may still wait for the end of its round. */
  private Optional<StreamCursor> cursor(int id) {
    return Stream.concat(
            ledger.lastPushes().values().stream(), optimizer.pushes().values().stream())
        .map(Outcome.Trained::next)
        .filter(cursor -> cursor.id() == id)
        .reduce((earlier, later) -> later);
  }

  /** Why a push must be rejected; empty if it can be applied or is a duplicate. */
  public Optional<String> faultOf(Push push) {
    if (needsSeed()) {
      return Optional.of("the store has no blocks yet");
    }
    if (sizes.isPresent() && !push.replacements().isEmpty()) {
      return Optional.of("block %s has no delta".formatted(push.replacements().get(0).name()));
    }
    return push.deltas().stream()
        .flatMap(delta -> faultOf(delta, push.source().inRound()).stream())
        .findFirst();
  }

  private Optional<String> faultOf(BlockDelta delta, boolean isPacked) {
    BlockValue block = blocks.get(delta.name());
    if (block == null) {
      return Optional.of("there is no block " + delta.name());
    }
    int count = block.values().length;
    if (delta.compressed() && !(isPacked && delta.columns() == sizeOf(delta).rowLength())) {
      return Optional.of("a compressed delta does not fit block " + delta.name());
    }
    long length =
        delta.compressed()
            ? new Int4Quantizer(delta.columns()).packedLength(count)
            : isPacked ? Bfloat16.packedLength(count) : count;
    if (delta.values().length != length) {
      return Optional.of(
          "%d values for block %s of %d".formatted(delta.values().length, delta.name(), length));
    }
    if (sizeOf(delta).size() != block.values().length) {
      return Optional.of(
          "rows of %d values for block %s of %d"
              .formatted(delta.columns(), delta.name(), block.values().length));
    }
    return delta.baseVersion() > block.version()
        ? Optional.of(
            "a delta on version %d of block %s, which is at %d"
                .formatted(delta.baseVersion(), delta.name(), block.version()))
        : Optional.empty();
  }

  private BlockSize sizeOf(BlockDelta delta) {
    return sizes.isPresent()
        ? Objects.requireNonNull(sizes.get().get(delta.name()))
        : BlockSize.of(block(delta.name()).values().length, delta.columns());
  }

  /**
   * The outcome of a task that was pushed before. If its cursor has gone on, the controller has had
   * its result, and the push's own outcome stands in for the forgotten one.
   */
  private Optional<Outcome.Trained> earlier(Push push) {
    long task = push.taskId();
    return Optional.ofNullable(optimizer.pushes().get(task))
        .or(() -> ledger.outcomeOf(task))
        .or(() -> Optional.of(push.outcome()).filter(own -> ledger.isPast(task, own.next().id())));
  }

  /** The share of a valid delta that counts: 1, unless its block has changed since the pull. */
  public float scaleOf(BlockDelta delta) {
    return scaling.scale(block(delta.name()).version() - delta.baseVersion());
  }

  private BlockValue block(BlockName name) {
    return Objects.requireNonNull(blocks.get(name));
  }

  /**
   * Takes a push that has passed {@linkplain #faultOf validation}. A second push of the same task
   * changes nothing.
   */
  public Pushed push(Push push) {
    Optional<Outcome.Trained> first = earlier(push);
    if (first.isPresent()) {
      return new Pushed(push.request(), true, Map.of(), first.get(), version());
    }
    List<BlockValue> replacements = push.replacements().stream().filter(this::isCurrent).toList();
    if (push.source().inRound()) {
      optimizer.add(push, this::sizeOf, this::scaleOf);
      replacements.forEach(
          block ->
              waiting.merge(block.name(), new Replacement(push.taskId(), block), this::winner));
      return new Pushed(push.request(), false, Map.of(), push.outcome(), version());
    }
    Map<BlockName, Long> versions = new HashMap<>();
    push.deltas().stream()
        .filter(delta -> delta.baseVersion() == block(delta.name()).version())
        .forEach(delta -> versions.put(delta.name(), delta.baseVersion() + 1));
    Map<BlockName, BlockValue> sums =
        push.sums().stream().collect(Collectors.toMap(BlockValue::name, sum -> sum));
    // in parallel, because on one thread a gigabyte can take longer than a lease
    push.deltas().parallelStream()
        .map(delta -> added(delta, Optional.ofNullable(sums.get(delta.name()))))
        .toList()
        .forEach(block -> blocks.put(block.name(), block));
    for (BlockValue block : replacements) {
      replace(block);
      versions.put(block.name(), block.version() + 1);
    }
    ledger.record(push.taskId(), push.outcome());
    return new Pushed(push.request(), false, versions, push.outcome(), version());
  }

  /** Whether a replacement was made from the version that the store has. */
  private boolean isCurrent(BlockValue replacement) {
    BlockValue block = blocks.get(replacement.name());
    return replacement.version() == (block == null ? BlockValue.ABSENT : block.version());
  }

  /** The highest task wins, so that the result does not depend on the order of arrival. */
  private Replacement winner(Replacement earlier, Replacement later) {
    return earlier.taskId() > later.taskId() && isCurrent(earlier.block()) ? earlier : later;
  }

  private void replace(BlockValue block) {
    BlockValue before =
        blocks.put(block.name(), new BlockValue(block.name(), block.version() + 1, block.values()));
    if (before != null && before.values().length != block.values().length) {
      optimizer.forget(block.name());
    }
  }

  private BlockValue added(BlockDelta delta, Optional<BlockValue> sum) {
    BlockValue block = block(delta.name());
    return new BlockValue(
        block.name(),
        block.version() + 1,
        sum.filter(value -> value.version() == block.version())
            .map(BlockValue::values)
            .orElseGet(() -> delta.addedTo(block.values(), scaleOf(delta))));
  }

  /** Applies the pushes of the round; empty if there are none. */
  public Optional<MergedRound> mergeRound() {
    if (optimizer.pushes().isEmpty()) {
      return Optional.empty();
    }
    optimizer.pushes().forEach(ledger::record);
    for (Replacement replacement : waiting.values()) {
      if (isCurrent(replacement.block())) {
        replace(replacement.block());
      }
    }
    waiting.clear();
    return Optional.of(optimizer.merge(blocks));
  }

  /** The weights as they are now. Later pushes do not change the snapshot. */
  public WeightsSnapshot snapshot() {
    return new WeightsSnapshot(
        version(), List.copyOf(blocks.values()), ledger.lastPushes(), optimizer.snapshot());
  }
}
