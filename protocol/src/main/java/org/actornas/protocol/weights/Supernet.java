package org.actornas.protocol.weights;

import java.util.List;
import java.util.Map;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.work.StreamCursor;

/**
 * A model whose weights all architectures share, as the store, the transfer and the controller see
 * it. All nodes of a search must get the same answers, from any thread.
 */
public interface Supernet {
  /** Every block and its size, in a fixed order. */
  Map<BlockName, BlockSize> blocks();

  /** The untrained values of every block, at version 0. */
  List<BlockValue> initialValues();

  /** The untrained values of one block. Override this if computing all blocks takes long. */
  default BlockValue initialValue(BlockName name) {
    return initialValues().stream()
        .filter(block -> block.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** The blocks that these architectures read, each once. */
  List<BlockName> touchedBy(List<Architecture> architectures);

  /**
   * Returns a new cursor with this id. Cursors should start far apart in the training data. The
   * first task of a cursor receives an empty carry.
   */
  StreamCursor start(int id);

  /** Whether the finalists begin with the shared weights, and not from scratch. */
  default boolean isInherited() {
    return false;
  }

  /** The largest size of a cursor's {@code carry}, in bytes. */
  long cursorBytes();

  /** The size of all blocks, in bytes. */
  default long bytes() {
    return Float.BYTES * blocks().values().stream().mapToLong(BlockSize::size).sum();
  }
}
