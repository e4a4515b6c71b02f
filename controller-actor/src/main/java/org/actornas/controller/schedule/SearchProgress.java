package org.actornas.controller.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.actornas.controller.finals.Derivation;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.finals.Retraining;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Stage;
import org.actornas.controller.task.StaleStep;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.Effort;
import org.actornas.runs.results.EpochStatistics;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.Metric;
import org.actornas.strategies.proposal.Distinct;

/**
 * The state of the epochs: the epoch and its phase, the counters, the shared training, the
 * controller steps from which the policy learns, and the size of the memory buffer.
 */
public final class SearchProgress {
  private final SearchSettings settings;
  private final boolean usesMemory;
  private final ControllerSteps.Rewards rewards;
  private final PolicyProgress policy;
  private final SharedTraining training;
  private final SuccessiveHalving halving = new SuccessiveHalving();
  private final BestTrial best;

  private int epoch = 1;
  private Phase phase = Phase.CONTROLLER;
  private long nextTask;
  private long nextArchitecture;
  private int bufferSize;
  private EpochStatistics statistics = EpochStatistics.NONE;

  SearchProgress(
      SearchSettings search,
      boolean usesMemory,
      float rewardEntropyWeight,
      Subject subject,
      Optional<Distinct> distinct) {
    boolean byProgram = !search.usesSharedWeights();
    int repeats = byProgram ? distinct.map(Distinct::repeats).orElse(1) : 1;
    boolean drift = !byProgram && !subject.resultRules().hasKnownScale();
    this.settings = byProgram ? search.byProgram() : search;
    this.usesMemory = usesMemory;
    this.rewards =
        new ControllerSteps.Rewards(
            subject.objectives(), rewardEntropyWeight, repeats, drift, halving::rewardsOf);
    this.policy = new PolicyProgress(settings, rewards);
    this.training = new SharedTraining(settings, new CursorPool(subject.starts()), this::epoch);
    this.best = new BestTrial(subject.objectives());
  }

  // ---- sampling

  /** Asks the policy for the next architectures. */
  Next.Sample sample(Next.Purpose purpose, int count) {
    return new Next.Sample(purpose, nextArchitecture, count);
  }

  /** Counts new tasks. */
  void planned(List<? extends Task> tasks) {
    nextTask += tasks.size();
  }

  /** Counts the architectures that an event has sampled for tasks. */
  void sampled(SearchEvent event) {
    nextArchitecture +=
        switch (event) {
          case SearchEvent.TrainingSampled cells -> cells.architectures().size();
          case SearchEvent.StepSampled steps -> steps.architectures().size();
          case SearchEvent.CandidatesSampled candidates -> candidates.architectures().size();
          default -> 0;
        };
  }

  long nextTask() {
    return nextTask;
  }

  long nextArchitecture() {
    return nextArchitecture;
  }

  // ---- controller steps

  /** Plans a task for each step that was sampled. */
  Effects planSteps(SearchEvent.StepSampled event) {
    List<Task> tasks = new ArrayList<>();
    for (SearchEvent.StepSampled step : event.split(settings.controller().architecturesPerStep())) {
      tasks.add(policy.drawn(nextTask + tasks.size(), step.repeated(rewards.repeats())));
    }

    return Effects.ofTasks(tasks);
  }

  /**
   * Takes the rewards of a step.
   *
   * @param marking changes each trial before it is counted and recorded
   */
  Effects acceptReward(SearchEvent.RewardAccepted event, UnaryOperator<Trial> marking) {
    require(policy.steps().isOpen(event.taskId()), event);
    List<Trial> history = policy.steps().rewarded(epoch, event).stream().map(marking).toList();
    for (Trial line : history) {
      statistics = statistics.evaluated(line, objectives());
      best.add(line);
    }
    return Effects.ofHistory(history, dropStale());
  }

  /** Returns the next update of the policy if its rewards have arrived. */
  Optional<Next> dueUpdate() {
    return policy
        .ready()
        .map(ready -> new Next.Update(ready.results(), reconstructed(), policy.updatesInSearch()));
  }

  Effects finishUpdate(SearchEvent.PolicyUpdated event) {
    Optional<ControllerSteps.Ready> ready = policy.ready(event.steps());
    require(ready.isPresent(), event);
    policy.updated(ready.get(), event.update().applied());
    statistics =
        statistics.updated(event.update(), ready.get().staleness(), event.importanceWeight());
    return Effects.ofHistory(List.of(), dropStale());
  }

  private List<StaleStep> dropStale() {
    List<StaleStep> stale = policy.dropStale();
    statistics = statistics.dropped(stale.size());
    return stale;
  }

  /** Whether the policy has learned from as many steps as an epoch has. */
  boolean hasLearnedAllSteps() {
    return policy.updatesInPhase() == settings.controller().steps();
  }

  /** Ends the controller steps of the epoch. */
  void endSteps() {
    boolean stores = usesMemory && settings.memory().wanted(epoch, bufferSize) > 0;
    enter(stores ? Phase.MEMORY : Phase.EPOCH_END);
  }

  /** The architectures of the controller steps that have no result yet. */
  List<Architecture> running() {
    return policy.steps().openTasks().stream()
        .flatMap(task -> task.architectures().stream())
        .toList();
  }

  /** The number of trials that have no result yet. */
  public int runningTrials() {
    return running().size() / rewards.repeats();
  }

  // ---- the memory buffer

  /** Whether the buffer must be filled before the first epoch begins. */
  boolean awaitsFirstMemory() {
    return usesMemory && settings.memory().firstEpoch() == 0 && bufferSize == 0;
  }

  /** Asks the policy for the architectures that the buffer stores at the end of this epoch. */
  Next sampleForMemory() {
    return sample(Next.Purpose.MEMORY, settings.memory().wanted(epoch, bufferSize));
  }

  /** The epoch after which the next architectures are stored; 0 before the first one. */
  public int epochOfMemory() {
    return awaitsFirstMemory() ? 0 : epoch;
  }

  Effects finishMemory(SearchEvent.MemoryStored event) {
    if (awaitsFirstMemory()) {
      bufferSize = event.size();
      return Effects.NONE;
    }
    require(phase == Phase.MEMORY, event);
    nextArchitecture += event.sampled();
    bufferSize = event.size();
    enter(Phase.EPOCH_END);
    return Effects.NONE;
  }

  /** The number of remembered architectures that the next update reconstructs. */
  private int reconstructed() {
    return usesMemory ? settings.memory().reconstructed(epoch, bufferSize) : 0;
  }

  /** Returns the part of the next update that can run before the rewards arrive. */
  public Optional<Next.Preparation> preparation() {
    return reconstructed() == 0 || policy.steps().openTasks().isEmpty()
        ? Optional.empty()
        : Optional.of(new Next.Preparation(reconstructed(), policy.updatesInSearch()));
  }

  // ---- epochs and phases

  void enter(Phase next) {
    phase = next;
    policy.enterPhase();
  }

  /** Changes the phase for another stage. The policy's progress stays as it is. */
  void continueIn(Phase next) {
    phase = next;
  }

  void beginNextEpoch(Phase first) {
    epoch++;
    training.beginEpoch();
    statistics = EpochStatistics.NONE;
    enter(first);
  }

  /** Ends the search with the previous epoch, because this one has no trial. */
  void dropEpoch() {
    epoch--;
    enter(Phase.DONE);
  }

  private void require(boolean possible, SearchEvent event) {
    if (!possible) {
      throw impossible(event);
    }
  }

  IllegalStateException impossible(SearchEvent event) {
    return new IllegalStateException(
        event.getClass().getSimpleName() + " can't happen now, in phase " + phase);
  }

  EpochSummary summary(Optional<Trial> bestSoFar) {
    return new EpochSummary(
        epoch,
        settings.shared().learningRate().at(epoch),
        training.tally(),
        statistics,
        new EpochSummary.Policy(
            policy.version(),
            policy.baseline().rewards() == 0 ? Double.NaN : policy.baseline().value(),
            bufferSize),
        objectives(),
        bestSoFar);
  }

  /**
   * The number of controller steps in this epoch, if at most this many further trials may start.
   */
  int stepsOfEpoch(int furtherTrials) {
    double further = (double) furtherTrials / settings.controller().architecturesPerStep();
    return (int)
        Math.min(settings.controller().steps(), policy.sampledInPhase() + Math.ceil(further));
  }

  /** Returns the progress as it is shown to users. */
  Standing standing(EpochSummary soFar, Spending spending, int lastEpoch, Stage.Count count) {
    List<Report.NamedNumber> metrics = new ArrayList<>(Metric.current(soFar));
    spending.use(runningTrials()).ifPresent(use -> metrics.addAll(use.metrics()));
    return new Standing(
        epoch,
        lastEpoch,
        phase.label(),
        count.done(),
        count.total(),
        soFar.training().loss(),
        usesMemory ? settings.memory().capacity() : 0,
        objectives(),
        metrics);
  }

  // ---- checkpoints

  SearchSnapshot snapshot(
      Derivation.Snapshot derivation,
      Retraining.Snapshot retraining,
      Optional<FinalStage.Snapshot> finals) {
    return new SearchSnapshot(
        new SearchSnapshot.Point(epoch, phase, nextTask, nextArchitecture),
        bufferSize,
        statistics,
        new SearchSnapshot.Phases(
            training.snapshot(), policy.snapshot(), derivation, retraining, finals),
        best.get(),
        halving.snapshot(),
        Effort.NONE);
  }

  void restore(SearchSnapshot snapshot, List<Trial> history) {
    epoch = snapshot.point().epoch();
    phase = snapshot.point().phase();
    nextTask = snapshot.point().nextTask();
    nextArchitecture = snapshot.point().nextArchitecture();
    bufferSize = snapshot.bufferSize();
    statistics = snapshot.statistics();
    policy.restore(snapshot.phases().policy(), history);
    training.restore(snapshot.phases().training());
    halving.restore(snapshot.rungs());
    best.restore(snapshot.best(), history);
  }

  // ---- the state

  SearchSettings settings() {
    return settings;
  }

  public PolicyProgress policy() {
    return policy;
  }

  SharedTraining training() {
    return training;
  }

  SuccessiveHalving halving() {
    return halving;
  }

  /** How often a step evaluates each of its architectures. */
  int repeats() {
    return rewards.repeats();
  }

  /** The training tasks that are not done, in the order of planning. */
  public Stream<Task.Training> openTraining() {
    return training.open();
  }

  /** The {@link BestTrial} of the controller steps. */
  Optional<Trial> best() {
    return best.get();
  }

  public Objectives objectives() {
    return rewards.objectives();
  }

  /** The current epoch, from 1. */
  public int epoch() {
    return epoch;
  }

  public Phase phase() {
    return phase;
  }

  /** Whether the last epoch has yet to end. */
  public boolean hasEpochsLeft() {
    return phase.compareTo(Phase.DERIVATION) < 0;
  }

  public int epochsDone() {
    return hasEpochsLeft() ? epoch - 1 : epoch;
  }

  /** The number of entries in the memory buffer. */
  public int bufferSize() {
    return bufferSize;
  }
}
