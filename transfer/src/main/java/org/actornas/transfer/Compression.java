package org.actornas.transfer;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Int4Quantizer;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.weights.Supernet;

/**
 * Translates between a worker, which knows only whole blocks, and the network. It keeps the last
 * version of each block, so that the store need send only the changes since. Untrained blocks do
 * not travel at all, because every node can compute them. The kept arrays are those of the worker's
 * replica. Not thread-safe.
 */
public final class Compression {
  private final Supernet supernet;
  private final Map<BlockName, BlockSize> sizes;
  private final Map<BlockName, BlockValue> kept = new LinkedHashMap<>();

  /**
   * @param supernet supplies the sizes and the untrained values of the blocks that it knows
   */
  public Compression(Supernet supernet) {
    this.supernet = supernet;
    this.sizes = supernet.blocks();
  }

  /** Returns the pull that travels in place of the worker's. */
  public Pull sent(Pull pull) {
    Map<BlockName, Long> known = new HashMap<>(pull.known());
    known.replaceAll(
        (name, version) -> version == BlockValue.ABSENT && sizes.containsKey(name) ? 0 : version);
    needed(pull).forEach(block -> known.put(block.name(), block.version()));
    return new Pull(pull.request(), known, pull.cursor(), true, pull.replyTo());
  }

  private List<BlockValue> needed(Pull pull) {
    boolean needsAll = pull.known().containsKey(OpenSupernet.EVERY_BLOCK);
    return kept.values().stream()
        .filter(block -> needsAll || pull.known().containsKey(block.name()))
        .toList();
  }

  /** Returns the answer to the worker's pull, with the store's blocks bit for bit. */
  public Pulled received(Pull pull, Pulled pulled) {
    pulled.changed().forEach(this::keep);
    pull.known().keySet().parallelStream()
        .filter(name -> sizes.containsKey(name) && !kept.containsKey(name))
        .map(supernet::initialValue)
        .toList()
        .forEach(this::keep);
    pulled.changes().stream()
        .collect(Collectors.groupingBy(BlockDelta::name))
        .values()
        .parallelStream()
        .map(this::changed)
        .toList()
        .forEach(this::keep);
    List<BlockValue> changed =
        needed(pull).stream()
            .filter(
                block ->
                    pull.known().getOrDefault(block.name(), BlockValue.ABSENT) != block.version())
            .toList();
    return new Pulled(pulled.request(), changed, pulled.storeVersion(), pulled.cursor());
  }

  private void keep(BlockValue block) {
    kept.put(block.name(), block);
  }

  private BlockValue changed(List<BlockDelta> changes) {
    BlockValue base = kept(changes.get(0));
    float[] values = base.values().clone();
    for (BlockDelta change : changes) {
      Int4Quantizer format = new Int4Quantizer(change.columns());
      for (int row = 0; row < values.length / change.columns(); row++) {
        format.addRow(change.values(), row, 1, values);
      }
    }
    return new BlockValue(base.name(), base.version() + changes.size(), values);
  }

  private BlockValue kept(BlockDelta delta) {
    return Objects.requireNonNull(kept.get(delta.name()), "a block was never pulled");
  }

  /** Returns the push that travels in place of the worker's. */
  public Push sent(Push push) {
    if (!push.source().compressed()) {
      return push;
    }
    List<BlockDelta> deltas = push.deltas().parallelStream().map(this::compressed).toList();
    return new Push(
        push.request(), push.source(), deltas, push.sums(), push.outcome(), push.replyTo());
  }

  private BlockDelta compressed(BlockDelta delta) {
    int count = kept(delta).values().length;
    int columns =
        Optional.ofNullable(sizes.get(delta.name()))
            .orElseGet(() -> BlockSize.of(count, delta.columns()))
            .rowLength();
    Int4Quantizer format = new Int4Quantizer(columns);
    float[] packed = new float[Math.toIntExact(format.packedLength(count))];
    float[] values = new float[columns];
    for (int row = 0; row < count / columns; row++) {
      Bfloat16.unpack(delta.values(), row * columns, values);
      format.packRow(values, packed, row);
    }
    return new BlockDelta(delta.name(), delta.baseVersion(), packed, columns, true);
  }

  /** Keeps the blocks that the store has taken from a push. */
  public void received(Push push, Pushed pushed) {
    for (BlockValue block : push.sums()) {
      Long version = pushed.versions().get(block.name());
      if (version != null) {
        keep(new BlockValue(block.name(), version, block.values()));
      }
    }
  }
}
