package org.actornas.protocol.weights;

import java.util.List;
import java.util.Map;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.work.StreamCursor;

/**
 * A supernet whose blocks only the workers' engines know. The store begins empty, and takes the
 * initial values of the first worker. The number of a step selects its data, so cursors never move.
 */
public final class OpenSupernet implements Supernet {

  /** Stands for all blocks of the store, among the blocks that a task needs or a pull names. */
  public static final BlockName EVERY_BLOCK = new BlockName("nas:*");

  /** The block against which an engine checks itself. The initial values must include it. */
  public static final BlockName DESCRIPTION = new BlockName("nas:description");

  @Override
  public Map<BlockName, BlockSize> blocks() {
    return Map.of();
  }

  @Override
  public List<BlockValue> initialValues() {
    return List.of();
  }

  @Override
  public List<BlockName> touchedBy(List<Architecture> architectures) {
    return List.of(EVERY_BLOCK);
  }

  @Override
  public StreamCursor start(int id) {
    return new StreamCursor(id, 0, new float[0]);
  }

  @Override
  public long cursorBytes() {
    return 0;
  }
}
