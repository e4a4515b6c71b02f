package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.StartingPoint;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.SearchSettings;

/**
 * What follows the last epoch: the {@link Derivation} of a result from the final candidates, the
 * {@link Retraining} of some of them, and the {@link Finals}. A stage with nothing to do is left
 * out.
 */
public final class FinalStages {
  private final SearchSettings.Candidates settings;
  private final boolean hasFixedWeights;
  private final Derivation derivation;
  private final FinalsPace pace;
  private final Retraining retraining;
  private final Subject subject;
  private Optional<Finals> finals = Optional.empty();

  public FinalStages(SearchSettings search, Subject subject, FinalsPace pace) {
    this.pace = pace;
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
    if (event instanceof SearchEvent.CandidatesSampled sampled && needsCandidates()) {
      return Optional.of(Effects.ofTasks(derivation.plan(sampled, nextTask)));
    } else if (event instanceof SearchEvent.CandidatesScored scored
        && derivation.isOpen(scored.taskId())) {
      List<Trial> lines = derivation.finish(epoch, scored);
      List<Task> tasks = new ArrayList<>();
      if (derivation.isDone()) {
        tasks.addAll(retraining.plan(scored(), nextTask));
        finals =
            subject
                .finals()
                .flatMap(
                    plan ->
                        Finals.among(
                            different(),
                            entrants(),
                            subject.finalsRules().yardstick().map(StartingPoint::architecture),
                            subject.objectives(),
                            plan,
                            pace));
        finals.ifPresent(begun -> tasks.addAll(begun.plan(nextTask + tasks.size())));
      }
      return Optional.of(new Effects(tasks, lines, List.of()));
    } else if (event instanceof SearchEvent.ModelTrained trained) {
      if (retraining.finish(trained.task())) {
        return Optional.of(Effects.ofHistory(List.of(trained.trial()), List.of()));
      }
      return finals
          .filter(begun -> begun.isOpen(trained.task().id()))
          .map(
              begun ->
                  begun.finish(trained, nextTask, subject.resultRules().failureIsDivergence()));
    }
    return Optional.empty();
  }

  /**
   * The architectures that enter whatever their rank is. Only one model can keep the shared
   * weights.
   */
  private List<Architecture> entrants() {
    return pace.variants().selection().continuation().isPresent()
        ? List.of()
        : subject.startWith().stream().map(StartingPoint::trained).toList();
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

  public Optional<Finals.Position> position() {
    return finals.map(Finals::position);
  }

  public Optional<Trial> leader() {
    return finals.flatMap(Finals::leader);
  }

  public StagesLeft left() {
    if (phase() != Phase.DERIVATION) {
      return new StagesLeft(
          0, 0, retraining.openTasks().size(), finals.map(Finals::roundsLeft).orElse(List.of()));
    }
    int unscored = settings.count() - scored().size();
    return new StagesLeft(
        (unscored - 1) / settings.raceSize() + 1,
        (double) settings.passes() * unscored / settings.count(),
        settings.retrained(),
        subject
            .finals()
            .map(plan -> StagesLeft.rounds(plan.trying(pace.variants()), 0))
            .orElse(List.of()));
  }

  /** The number of models that train in this round of the finals; 0 outside them. */
  public int models() {
    return finals.map(Finals::models).orElse(0);
  }

  public Optional<Finals.Result> result() {
    return finals.flatMap(Finals::result);
  }

  /** Says why a finished search has no winner although it should have finals. */
  public Optional<String> whyNoWinner() {
    if (subject.finals().isEmpty() || result().isPresent()) {
      return Optional.empty();
    }
    if (finals.isPresent()) {
      return Optional.of("each finalist has diverged or failed, so there is no trained model");
    }
    return scored().stream().map(Trial::result).anyMatch(subject.objectives()::accepts)
        ? Optional.empty()
        : Optional.of(
            "no final candidate meets the constraints, so none is trained. Search with wider bounds or more epochs");
  }

  public List<Task> openTasks() {
    List<Task> open = new ArrayList<>(derivation.openTasks());
    open.addAll(retraining.openTasks());
    finals.ifPresent(begun -> open.addAll(begun.openTasks()));
    return open;
  }

  /** The scored candidates, in the order of the history. */
  public List<Trial> scored() {
    return derivation.scored();
  }

  /** The number of candidates in the current stage; in the finals, of minibatches. */
  public int total() {
    if (phase() == Phase.FINALS) {
      return finals.orElseThrow().total();
    }
    return phase() == Phase.DERIVATION ? settings.count() : retraining.planned();
  }

  /** How many of the {@link #total} are done. */
  public int done() {
    if (phase() == Phase.FINALS) {
      return finals.orElseThrow().done();
    }
    return phase() == Phase.DERIVATION ? scored().size() : total() - retraining.openTasks().size();
  }

  /** A snapshot of each stage. That of the finals is empty unless they have begun. */
  public record Snapshot(
      Derivation.Snapshot derivation,
      Retraining.Snapshot retraining,
      Optional<Finals.Snapshot> finals) {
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
    return new Snapshot(derivation.snapshot(), retraining.snapshot(), finals.map(Finals::snapshot));
  }

  public void restore(Snapshot stages) {
    derivation.restore(stages.derivation());
    retraining.restore(stages.retraining());
    // Finals keep the plan with which they began, but can be turned off until the winner is
    // trained.
    finals =
        stages
            .finals()
            .filter(
                saved ->
                    subject.finals().isPresent()
                        || saved.open().stream().allMatch(task -> task.finalist().yardstick()))
            .map(saved -> new Finals(subject.objectives(), pace, saved));
  }
}
