package org.actornas.controller.schedule;

import java.util.List;
import java.util.Optional;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;

/**
 * The best result of the controller steps. If all trials can be compared, it is the best
 * architecture of the search, with the mean of its repeats, and empty while all have failed.
 * Otherwise it is the best trial of the latest epoch that has one.
 */
final class BestTrial {
  private final Objectives objectives;
  private final Ranking ranking;
  private Optional<Trial> best = Optional.empty();

  BestTrial(Objectives objectives) {
    this.objectives = objectives;
    this.ranking = new Ranking(objectives);
  }

  void add(Trial trial) {
    if (objectives.comparesAllTrials()) {
      var _ = ranking.add(trial);
      best = ranking.best().map(Ranking.Entry::trial);
    } else if (best.filter(earlier -> earlier.epoch() == trial.epoch()).isEmpty()
        || objectives.bestFirst().compare(trial, best.get()) < 0) {
      best = Optional.of(trial);
    }
  }

  Optional<Trial> get() {
    return best;
  }

  /**
   * @param history the trials so far. They count only if all can be compared
   */
  void restore(Optional<Trial> saved, List<Trial> history) {
    best = saved;
    if (objectives.comparesAllTrials()) {
      history.forEach(this::add);
    }
  }
}
