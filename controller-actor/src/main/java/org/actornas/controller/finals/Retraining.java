package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Stage;
import org.actornas.controller.task.Task;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;

/**
 * Trains some candidates from scratch, at the end of a search that belongs to a study. The results
 * show whether the shared weights rank cells reliably, and whether the controller's cells are
 * better than random ones.
 */
public final class Retraining implements Stage {
  private final Objectives objectives;
  private final int count;
  private final List<Chosen> open = new ArrayList<>();
  private int planned;

  /** A candidate and the number of its task. */
  public record Chosen(long id, Trial candidate) {
    public Task.ModelTraining task() {
      return new Task.ModelTraining(
          id, Finalist.entering(candidate, false, Optional.empty()), 0, 0);
    }
  }

  public Retraining(Objectives objectives, int count) {
    this.objectives = objectives;
    this.count = count;
  }

  @Override
  public Phase firstPhase() {
    return Phase.RETRAINING;
  }

  /** Chooses the candidates to train from scratch, and creates a task for each. */
  @Override
  public List<Task.ModelTraining> begin(List<Trial> scored, long first) {
    for (Trial candidate : choose(objectives.rank(scored), count)) {
      open.add(new Chosen(first + open.size(), candidate));
    }
    planned = open.size();
    return openTasks();
  }

  /**
   * Chooses at most {@code count} candidates: the best, the worst, and others evenly spaced between
   * them in the ranking. Leaves out those without a finite value.
   */
  static List<Trial> choose(Ranking scored, int count) {
    List<Trial> ranked = scored.best(Integer.MAX_VALUE).stream().map(Ranking.Entry::trial).toList();
    if (ranked.size() <= count) {
      return ranked;
    }
    List<Trial> chosen = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int rank = count == 1 ? 0 : (int) ((long) i * (ranked.size() - 1) / (count - 1));
      chosen.add(ranked.get(rank));
    }
    return List.copyOf(chosen);
  }

  @Override
  public Optional<Effects> apply(SearchEvent event, int epoch, long firstTask) {
    return event instanceof SearchEvent.ModelTrained trained
            && open.removeIf(one -> one.id() == trained.task().id())
        ? Optional.of(Effects.ofHistory(List.of(trained.trial()), List.of()))
        : Optional.empty();
  }

  /** The final stage needs none of these results, so it runs beside them. */
  @Override
  public boolean holdsUpNext() {
    return false;
  }

  @Override
  public List<Task.ModelTraining> openTasks() {
    return open.stream().map(Chosen::task).toList();
  }

  @Override
  public Count count() {
    return new Count(planned - open.size(), planned);
  }

  /** The most candidates that are trained. */
  public int wanted() {
    return count;
  }

  /**
   * A snapshot of the retraining.
   *
   * @param open the tasks that are not done
   * @param planned the total number of tasks
   */
  public record Snapshot(List<Chosen> open, int planned) {}

  public Snapshot snapshot() {
    return new Snapshot(List.copyOf(open), planned);
  }

  public void restore(Snapshot snapshot) {
    open.addAll(snapshot.open());
    planned = snapshot.planned();
  }
}
