package org.actornas.controller.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;

/**
 * What follows the last epoch: the {@link Derivation} of a result from the final candidates, and
 * then the {@link Retraining} of some of them. A stage with nothing to do is left out.
 */
final class FinalStages {
  private final SearchSettings.Candidates settings;
  private final Derivation derivation;
  private final Retraining retraining;

  FinalStages(SearchSettings.Candidates settings, Objectives objectives) {
    this.settings = settings;
    this.derivation = new Derivation(settings.raceSize());
    this.retraining = new Retraining(objectives, settings.retrained());
  }

  /** The phase of a search whose epochs are done. */
  Phase phase() {
    if (settings.count() > 0 && !derivation.isDone()) {
      return Phase.DERIVATION;
    }
    return retraining.openTasks().isEmpty() ? Phase.DONE : Phase.RETRAINING;
  }

  boolean needsCandidates() {
    return phase() == Phase.DERIVATION && !derivation.isPlanned();
  }

  /**
   * Applies an event of these stages. Returns nothing if the event is not possible now.
   *
   * @param epoch the last epoch of the search
   * @param nextTask the number of the first task that the event plans
   */
  Optional<Effects> apply(SearchEvent event, int epoch, long nextTask) {
    if (event instanceof SearchEvent.CandidatesSampled sampled && needsCandidates()) {
      return Optional.of(Effects.ofTasks(derivation.plan(sampled, nextTask)));
    } else if (event instanceof SearchEvent.CandidatesScored scored
        && derivation.isOpen(scored.taskId())) {
      List<Trial> lines = derivation.finish(epoch, scored);
      List<Task> tasks =
          derivation.isDone()
              ? List.copyOf(retraining.plan(derivation.scored(), nextTask))
              : List.of();
      return Optional.of(new Effects(tasks, lines, List.of()));
    } else if (event instanceof SearchEvent.CandidateRetrained trained
        && retraining.isOpen(trained.taskId())) {
      return Optional.of(Effects.ofHistory(List.of(retraining.finish(trained)), List.of()));
    }
    return Optional.empty();
  }

  List<Task> openTasks() {
    List<Task> open = new ArrayList<>(derivation.openTasks());
    open.addAll(retraining.openTasks());
    return open;
  }

  /** The scored candidates, in the order of the history. */
  List<Trial> scored() {
    return derivation.scored();
  }

  /** The number of candidates in the current stage. */
  int total() {
    return phase() == Phase.DERIVATION ? settings.count() : retraining.planned();
  }

  /** How many candidates of the current stage are done. */
  int done() {
    return phase() == Phase.DERIVATION ? scored().size() : total() - retraining.openTasks().size();
  }

  /** Adds these stages to the snapshots of the other phases. */
  SearchSnapshot.Phases snapshot(SharedTraining.Snapshot training, PolicyProgress.Snapshot policy) {
    return new SearchSnapshot.Phases(
        training, policy, derivation.snapshot(), retraining.snapshot());
  }

  void restore(SearchSnapshot.Phases phases) {
    derivation.restore(phases.derivation());
    retraining.restore(phases.retraining());
  }
}
