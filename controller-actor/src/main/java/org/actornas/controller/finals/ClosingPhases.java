package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.SearchSettings;

/**
 * What follows the last epoch: the {@link Derivation} of a result from the final candidates, the
 * {@link Retraining} of some of them, and the {@link FinalStage}. A phase with nothing to do is
 * left out.
 */
public final class ClosingPhases {
  private final SearchSettings.Candidates settings;
  private final boolean hasFixedWeights;
  private final Derivation derivation;

  private final Retraining retraining;
  private final Subject subject;
  private final FinalStage stage;

  public ClosingPhases(SearchSettings search, Subject subject, FinalStage stage) {
    this.stage = stage;
    this.subject = subject;
    this.settings = search.candidates();
    this.hasFixedWeights = search.hasFixedWeights();
    this.derivation = new Derivation(settings.raceSize());
    this.retraining = new Retraining(subject.objectives(), settings.retrained());
  }

  /** The phase of a search whose epochs are done. */
  public Phase phase() {
    if (settings.count() > 0 && !derivation.isDone()) {
      return Phase.DERIVATION;
    }
    if (!retraining.openTasks().isEmpty()) {
      return Phase.RETRAINING;
    }
    return openTasks().isEmpty() ? Phase.DONE : Phase.FINALS;
  }

  public boolean needsCandidates() {
    return phase() == Phase.DERIVATION && !derivation.isPlanned();
  }

  /**
   * Applies an event of these stages. Returns nothing if the event is not possible now.
   *
   * @param epoch the last epoch of the search
   * @param nextTask the number of the first task that the event plans
   */
  public Optional<Effects> apply(SearchEvent event, int epoch, long nextTask) {
    return switch (event) {
      case SearchEvent.CandidatesSampled sampled when needsCandidates() ->
          Optional.of(Effects.ofTasks(derivation.plan(sampled, nextTask)));
      case SearchEvent.CandidatesScored scored when derivation.isOpen(scored.taskId()) -> {
        List<Trial> lines = derivation.finish(epoch, scored);
        List<Task> tasks = new ArrayList<>();
        if (derivation.isDone()) {
          tasks.addAll(retraining.plan(scored(), nextTask));
          if (subject.finals().isPresent()) {
            stage.begin(different());
          }
          finals().ifPresent(begun -> tasks.addAll(begun.plan(nextTask + tasks.size())));
        }
        yield Optional.of(new Effects(tasks, lines, List.of()));
      }
      case SearchEvent.ModelTrained trained -> {
        if (retraining.finish(trained.task())) {
          yield Optional.of(Effects.ofHistory(List.of(trained.trial()), List.of()));
        }
        yield stage.isOpen(trained.task().id())
            ? Optional.of(stage.finish(trained, nextTask))
            : Optional.empty();
      }
      default -> Optional.empty();
    };
  }

  /** The final stage, once it has begun. */
  private Optional<FinalStage> finals() {
    return Optional.of(stage).filter(FinalStage::hasBegun);
  }

  /** With fixed weights, candidates with equal results are one model, of which the first enters. */
  private List<Trial> different() {
    Set<Object> seen = new HashSet<>();
    return hasFixedWeights
        ? scored().stream()
            .sorted(Comparator.comparingLong(Trial::step))
            .filter(one -> seen.add(List.of(one.reward(), one.result().numbers())))
            .toList()
        : scored();
  }

  public Optional<FinalStage.Position> position() {
    return finals().map(FinalStage::position);
  }

  public Optional<Trial> leader() {
    return stage.leader();
  }

  public StagesLeft left(int workers) {
    if (phase() != Phase.DERIVATION) {
      return new StagesLeft(
          0, 0, retraining.openTasks().size(), stage.hasBegun() ? stage.stepsLeft(workers) : 0);
    }
    int unscored = settings.count() - scored().size();
    return new StagesLeft(
        (unscored - 1) / settings.raceSize() + 1,
        (double) settings.passes() * unscored / settings.count(),
        settings.retrained(),
        subject.finals().isPresent() ? stage.stepsLeft(workers) : 0);
  }

  /** The number of models that train in this round of the finals; 0 outside them. */
  public int models() {
    return finals().map(FinalStage::models).orElse(0);
  }

  public Optional<TrainedModels> result() {
    return stage.result();
  }

  /** Says why a finished search has no winner although it should have finals. */
  public Optional<String> whyNoWinner() {
    if (subject.finals().isEmpty() || result().isPresent()) {
      return Optional.empty();
    }
    if (stage.hasBegun()) {
      return Optional.of("each training has diverged or failed, so there is no trained model");
    }
    return scored().stream().map(Trial::result).anyMatch(subject.objectives()::accepts)
        ? Optional.empty()
        : Optional.of(
            "no final candidate meets the constraints, so none is trained. Search with wider bounds or more epochs");
  }

  public List<Task> openTasks() {
    List<Task> open = new ArrayList<>(derivation.openTasks());
    open.addAll(retraining.openTasks());
    open.addAll(stage.openTasks());
    return open;
  }

  /** The scored candidates, in the order of the history. */
  public List<Trial> scored() {
    return derivation.scored();
  }

  /** The number of candidates in the current stage; in the finals, of minibatches. */
  public int total() {
    if (phase() == Phase.FINALS) {
      return stage.total();
    }
    return phase() == Phase.DERIVATION ? settings.count() : retraining.planned();
  }

  /** How many of the {@link #total} are done. */
  public int done() {
    if (phase() == Phase.FINALS) {
      return stage.done();
    }
    return phase() == Phase.DERIVATION ? scored().size() : total() - retraining.openTasks().size();
  }

  /** A snapshot of each stage. That of the finals is empty unless they have begun. */
  public record Snapshot(
      Derivation.Snapshot derivation,
      Retraining.Snapshot retraining,
      Optional<FinalStage.Snapshot> finals) {
    public static final Snapshot NONE = withCandidates(List.of());

    /** The stages of a search that has only scored these candidates. */
    public static Snapshot withCandidates(List<Trial> scored) {
      return new Snapshot(
          new Derivation.Snapshot(Optional.empty(), 0, scored),
          new Retraining.Snapshot(List.of(), 0),
          Optional.empty());
    }
  }

  public Snapshot snapshot() {
    return new Snapshot(
        derivation.snapshot(), retraining.snapshot(), finals().map(FinalStage::snapshot));
  }

  public void restore(Snapshot stages) {
    derivation.restore(stages.derivation());
    retraining.restore(stages.retraining());
    // Finals keep the plan with which they began, but can be turned off until the winner is
    // trained.
    stages
        .finals()
        .filter(
            saved ->
                subject.finals().isPresent()
                    || saved.open().stream().allMatch(task -> task.finalist().yardstick()))
        .ifPresent(stage::restore);
  }
}
