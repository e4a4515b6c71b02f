package org.actornas.controller.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.actornas.controller.finals.ClosingPhases;
import org.actornas.controller.policy.Baseline;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.StaleStep;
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
import org.actornas.runs.results.TrainingTally;

/**
 * What both schedules share: the epoch and its phase, the counters, the controller steps from which
 * the policy learns, and the size of the memory buffer.
 */
public final class SearchProgress {
  private final SearchSettings settings;
  private final boolean usesMemory;
  private final ControllerSteps.Rewards rewards;
  private final PolicyProgress policy;
  private final BestTrial best;

  private int epoch = 1;
  private Phase phase;
  private long nextTask;
  private long nextArchitecture;
  private int bufferSize;
  private EpochStatistics statistics = EpochStatistics.NONE;

  /**
   * @param usesMemory whether the strategy fills and reads the memory buffer
   */
  SearchProgress(
      SearchSettings settings, boolean usesMemory, ControllerSteps.Rewards rewards, Phase first) {
    this.settings = settings;
    this.usesMemory = usesMemory;
    this.rewards = rewards;
    this.policy = new PolicyProgress(settings, rewards);
    this.best = new BestTrial(rewards.objectives());
    this.phase = first;
  }

  // ---- sampling

  /** Asks the policy for the next architectures. */
  Next.Sample sample(Next.Purpose purpose, int count) {
    return new Next.Sample(purpose, nextArchitecture, count);
  }

  /** Counts new tasks, and the architectures that were sampled for them. */
  void planned(List<? extends Task> tasks, List<Architecture> sampled) {
    nextTask += tasks.size();
    nextArchitecture += sampled.size();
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
    planned(tasks, event.architectures());
    return Effects.ofTasks(tasks);
  }

  /**
   * Takes the rewards of a step.
   *
   * @param marking changes each trial before it is counted and recorded
   */
  Effects acceptReward(SearchEvent.RewardAccepted event, UnaryOperator<Trial> marking) {
    require(policy.isOpen(event.taskId()), event);
    List<Trial> history = policy.rewarded(epoch, event).stream().map(marking).toList();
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
    return policy.openTasks().stream().flatMap(task -> task.architectures().stream()).toList();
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
    return reconstructed() == 0 || policy.openTasks().isEmpty()
        ? Optional.empty()
        : Optional.of(new Next.Preparation(reconstructed(), policy.updatesInSearch()));
  }

  // ---- epochs and phases

  void enter(Phase next) {
    phase = next;
    policy.enterPhase();
  }

  /**
   * Changes the phase of a restored search, in which the policy's progress stays as it was saved.
   */
  void resumeIn(Phase restored) {
    phase = restored;
  }

  void beginNextEpoch(Phase first) {
    epoch++;
    statistics = EpochStatistics.NONE;
    enter(first);
  }

  /** Ends the search with the previous epoch, because this one has no trial. */
  void dropEpoch() {
    epoch--;
    enter(Phase.DONE);
  }

  void require(boolean possible, SearchEvent event) {
    if (!possible) {
      throw impossible(event);
    }
  }

  IllegalStateException impossible(SearchEvent event) {
    return new IllegalStateException(
        event.getClass().getSimpleName() + " can't happen now, in phase " + phase);
  }

  EpochSummary summary(TrainingTally training, Optional<Trial> bestSoFar) {
    return new EpochSummary(
        epoch,
        settings.shared().learningRate().at(epoch),
        training,
        statistics,
        new EpochSummary.Policy(
            policy.version(),
            baseline().rewards() == 0 ? Double.NaN : baseline().value(),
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

  /**
   * Returns the progress as it is shown to users.
   *
   * @param done how much of the phase's {@code total} is done
   */
  Standing standing(EpochSummary soFar, Spending spending, int lastEpoch, int done, int total) {
    List<Report.NamedNumber> metrics = new ArrayList<>(Metric.current(soFar));
    spending.use(runningTrials()).ifPresent(use -> metrics.addAll(use.metrics()));
    return new Standing(
        epoch,
        lastEpoch,
        phase.label(),
        done,
        total,
        soFar.training().loss(),
        usesMemory ? settings.memory().capacity() : 0,
        objectives(),
        metrics);
  }

  // ---- checkpoints

  SearchSnapshot snapshot(
      SharedTraining.Snapshot training,
      ClosingPhases.Snapshot finals,
      List<Map<Long, Double>> rungs) {
    return new SearchSnapshot(
        new SearchSnapshot.Point(epoch, phase, nextTask, nextArchitecture),
        bufferSize,
        statistics,
        SearchSnapshot.Phases.of(training, policy.snapshot(), finals),
        best.get(),
        rungs,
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
    best.restore(snapshot.best(), history);
  }

  // ---- the state

  PolicyProgress policy() {
    return policy;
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

  public Baseline baseline() {
    return policy.baseline();
  }

  /** The number of entries in the memory buffer. */
  public int bufferSize() {
    return bufferSize;
  }

  public long policyVersion() {
    return policy.version();
  }
}
