package org.actornas.languagemodel.training.lease;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.OpenModels;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.Work;

/** A worker's open models, and the trainings whose state they still have. Not thread-safe. */
public final class KeptModels implements AutoCloseable {

  private final OpenModels open;
  private final Map<OpenModels.Kind, Kept> kept = new HashMap<>();

  /**
   * @param state the name under which the lease's holder has saved the training
   * @param work this worker's part in that lease
   */
  record Kept(String state, Work.TrainModel work, Trainer trainer) {

    /** An assistant has read other streams than the holder, and may have moments of its own. */
    boolean suits(Work.TrainModel next) {
      return !work.assists()
          || (next.assists()
              && next.team()
                  .map(DataParallel::period)
                  .equals(work.team().map(DataParallel::period)));
    }
  }

  KeptModels(int most) {
    this.open = new OpenModels(most);
  }

  OpenModels open() {
    return open;
  }

  /** Returns what the model has that a trainer has just borrowed, and forgets it. */
  Optional<Kept> take(Trainer borrower) {
    Optional<Kept> own = Optional.ofNullable(kept.remove(borrower.kind()));
    kept.keySet().removeIf(kind -> !open.has(kind));
    return own;
  }

  /** Returns an open model of a shape that has weights. The caller must not change them. */
  Optional<CellModel> trained(CellShape shape) {
    return kept.values().stream()
        .map(Kept::trainer)
        .filter(trainer -> trainer.shape().equals(shape) && open.has(trainer.kind()))
        .map(Trainer::model)
        .findFirst();
  }

  /** Notes a trainer that has given its model back. */
  void put(Kept training) {
    if (open.has(training.trainer().kind())) {
      kept.put(training.trainer().kind(), training);
    }
  }

  @Override
  public void close() {
    open.close();
  }
}
