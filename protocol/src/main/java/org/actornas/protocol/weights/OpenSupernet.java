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
    return List.of();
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
