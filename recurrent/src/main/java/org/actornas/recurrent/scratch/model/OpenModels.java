package org.actornas.recurrent.scratch.model;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Keeps a worker's latest models open between leases, because building a graph takes long. Not
 * thread-safe.
 */
public final class OpenModels implements AutoCloseable {
  private final int most;
  private final Map<CellShape, CellModel> idle = new LinkedHashMap<>();

  /**
   * @param most the number of models to keep. They may differ only in their shapes
   */
  public OpenModels(int most) {
    this.most = most;
  }

  /** Lends a model, whose weights and moments are undefined. */
  public CellModel take(CellShape shape, Supplier<CellModel> builder) {
    return Objects.requireNonNullElseGet(idle.remove(shape), builder);
  }

  public void giveBack(CellModel model) {
    idle.put(model.shape(), model);
    closeAllBut(most);
  }

  private void closeAllBut(int kept) {
    for (Iterator<CellModel> oldest = idle.values().iterator();
        idle.size() > kept;
        oldest.remove()) {
      oldest.next().close();
    }
  }

  @Override
  public void close() {
    closeAllBut(0);
  }
}
