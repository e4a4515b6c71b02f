package org.actornas.languagemodel.training.model;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.actornas.languagemodel.dropout.Regularization;

/**
 * Keeps a worker's latest models open between leases. Building a graph takes long, and on a GPU
 * each session loads its kernels again. Not thread-safe.
 */
public final class OpenModels implements AutoCloseable {
  private final int most;
  private final Map<Kind, CellModel> idle = new LinkedHashMap<>();

  /** The settings in which the graphs of one search differ. */
  public record Kind(
      CellShape shape, Regularization regularization, TrainingMethod method, boolean isBrief) {}

  /**
   * @param most the number of models to keep, including the one that is lent
   */
  public OpenModels(int most) {
    this.most = most;
  }

  /** Lends a model, with any weights and moments that its last borrower has left. */
  public CellModel take(Kind kind, Supplier<CellModel> builder) {
    CellModel open = idle.remove(kind);
    closeAllBut(Math.max(0, most - 1));
    return Objects.requireNonNullElseGet(open, builder);
  }

  public boolean has(Kind kind) {
    return idle.containsKey(kind);
  }

  public void giveBack(Kind kind, CellModel model) {
    idle.put(kind, model);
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
