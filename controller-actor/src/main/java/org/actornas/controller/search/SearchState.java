package org.actornas.controller.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.actornas.controller.policy.Baseline;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report.NamedNumber;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.Effort;
import org.actornas.runs.results.EpochStatistics;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.Metric;

/**
 * The state of a search: its phase, its open tasks and what comes next. Each event changes the
 * state. The {@code alternating} {@linkplain Schedule schedule} (section 3 of the paper) has these
 * phases:
 *
 * <pre>
 *   SHARED ------> CONTROLLER ------> MEMORY ------> EPOCH_END ---> SHARED of the next epoch
 *   train S        C steps of         store cells     record the     or, after the last epoch,
 *   minibatches    the policy                         epoch          DERIVATION ---> DONE
 * </pre>
 *
 * In the schedule {@code overlapped}, the phase OVERLAPPED replaces SHARED and CONTROLLER. After m
 * of the epoch's S minibatches, the policy may have sampled at most {@code 1 + C m / S} controller
 * steps. The training of the next epoch is planned early, so that workers do not run out of tasks.
 * The phases RETRAINING and FINALS may follow DERIVATION.
 *
 * <p>The state has no clock and no randomness: the same sequence of events always produces the same
 * state. A state that is restored from a {@linkplain #snapshot snapshot} equals the original. Not
 * thread-safe.
 */
public final class SearchState {
  private final SearchSettings settings;
  private final Objectives objectives;
  private final boolean usesMemory;

  private int epoch = 1;
  private Phase phase;
  private long nextTask;
  private long nextArchitecture;
  private int bufferSize;
  private EpochStatistics statistics = EpochStatistics.NONE;
  private final SharedTraining training;
  private final PolicyProgress policy;
  private final FinalStages finals;
  private final SuccessiveHalving halving = new SuccessiveHalving();
  private final Coverage coverage;
  private final BestTrial best;
  private final Spending spending;
  private final Confirmations confirmations;
  private final FinalsPace pace;

  /**
   * Creates the state of a new search.
   *
   * @param settings the schedule
   * @param usesMemory whether the strategy fills and reads the memory buffer
   * @param rewardEntropyWeight the weight of a cell's entropy in its reward
   */
  public SearchState(
      SearchSettings settings,
      boolean usesMemory,
      float rewardEntropyWeight,
      ControllerSettings.Subject subject,
      Optional<ControllerSettings.Distinct> distinct) {
    this.coverage =
        new Coverage(
            distinct,
            Stream.concat(subject.startWith().stream(), subject.finalsRules().yardstick().stream())
                .toList(),
            settings);
    this.confirmations = new Confirmations(settings.budget().confirmations(), subject.objectives());
    this.spending = new Spending(settings, subject.objectives(), subject.finals().isPresent());
    this.pace =
        new FinalsPace(settings, subject.finalsRules().limits(), subject.finalsRules().variants());
    this.settings = settings;
    this.objectives = subject.objectives();
    this.usesMemory = usesMemory;
    this.training = new SharedTraining(settings, new CursorPool(subject.starts()));
    this.policy =
        new PolicyProgress(
            settings,
            new ControllerSteps.Rewards(
                objectives,
                rewardEntropyWeight,
                coverage.repeats(),
                subject.hasUsersModel(),
                halving));
    this.finals = new FinalStages(settings, subject, pace);
    this.best = new BestTrial(objectives);
    this.phase = firstPhase();
  }

  private Phase firstPhase() {
    if (settings.shared().minibatches() == 0) {
      return Phase.CONTROLLER;
    }
    return settings.asynchrony().isOverlapped() ? Phase.OVERLAPPED : Phase.SHARED;
  }

  /** Returns what the controller does next. The call does not change the state. */
  public Next next() {
    return switch (phase) {
      case SHARED -> trainingIsDue() ? drawTraining() : new Next.Wait();
      case CONTROLLER -> nextControllerStep();
      case OVERLAPPED -> trainingIsDue() ? drawTraining() : nextControllerStep();
      case MEMORY -> draw(Next.Purpose.MEMORY, settings.memory().wanted(epoch, bufferSize));
      case EPOCH_END -> new Next.EndEpoch(summary());
      case DERIVATION ->
          finals.needsCandidates()
              ? draw(Next.Purpose.CANDIDATES, settings.candidates().count())
              : new Next.Wait();
      case RETRAINING, FINALS -> new Next.Wait();
      case DONE -> new Next.Finish();
    };
  }

  private Next drawTraining() {
    return draw(Next.Purpose.TRAINING, settings.shared().minibatches());
  }

  private Next draw(Next.Purpose purpose, int count) {
    return new Next.Sample(purpose, nextArchitecture, count);
  }

  /** Whether it is time to sample more cells for shared training. */
  private boolean trainingIsDue() {
    boolean aheadIsDue = phase == Phase.OVERLAPPED && !isPlannedAhead() && training.runsShort();
    return !training.isPlanned() || aheadIsDue;
  }

  private boolean isPlannedAhead() {
    return training.isPlannedAhead() || isLastEpoch();
  }

  /** Shared weights finish each epoch whose training is planned. */
  private boolean isLastEpoch() {
    if (!settings.usesSharedWeights()) {
      return epoch >= settings.mostEpochs() || isExhausted();
    }
    int steps =
        phase == Phase.OVERLAPPED ? settings.controller().steps() - policy.sampledInPhase() : 0;
    return epoch >= settings.mostEpochs()
        || (!training.isPlannedAhead() && spending.endsWith(epoch, steps));
  }

  /**
   * Decides whether the policy samples or updates next. In the alternating schedule, the order of
   * these actions must not depend on the speed of the workers. So a step is sampled as soon as
   * {@link Asynchrony#maxLag} allows it. In the overlapped schedule, the policy first learns from
   * all rewards that have arrived.
   */
  private Next nextControllerStep() {
    Optional<Next.Update> update = dueUpdate();
    if (update.isPresent() && (settings.asynchrony().isOverlapped() || !stepIsDue())) {
      return update.get();
    }
    if (stepIsDue() && isConfirming()) {
      Optional<Architecture> again = confirmations.next(runningOnce());
      return again.isEmpty()
          ? update.map(Next.class::cast).orElseGet(Next.Wait::new)
          : new Next.Sample(Next.Purpose.STEP, nextArchitecture, 1, again);
    }
    return stepIsDue()
        ? draw(
            Next.Purpose.STEP,
            spending.allowed(policy.stepsToSample() * settings.controller().architecturesPerStep()))
        : new Next.Wait();
  }

  /** Returns the next update if its rewards have arrived. */
  private Optional<Next.Update> dueUpdate() {
    return policy
        .ready()
        .map(ready -> new Next.Update(ready.results(), reconstructed(), policy.updatesInSearch()));
  }

  /** The number of remembered architectures that the next update reconstructs. */
  private int reconstructed() {
    return usesMemory ? settings.memory().reconstructed(epoch, bufferSize) : 0;
  }

  /** Returns the part of the next update that can run before the rewards arrive. */
  Optional<Next.Preparation> preparation() {
    return reconstructed() == 0 || policy.openTasks().isEmpty()
        ? Optional.empty()
        : Optional.of(new Next.Preparation(reconstructed(), policy.updatesInSearch()));
  }

  private boolean stepIsDue() {
    return !isClosed()
        && policy.stepIsDue(epoch, phase == Phase.CONTROLLER ? Long.MAX_VALUE : stepsPaced());
  }

  /**
   * Returns the number of controller steps that are due so far in this epoch. After m of the
   * epoch's S minibatches, {@code C m / S} of its C steps are due.
   */
  private long stepsPaced() {
    return (long) settings.controller().steps()
        * training.tally().minibatches()
        / settings.shared().minibatches();
  }

  /**
   * Applies an event to the state.
   *
   * @throws IllegalStateException if the event is not possible in this state
   */
  public Effects apply(SearchEvent event) {
    if (event instanceof SearchEvent.TrainingSampled sampled) {
      return planTraining(sampled);
    } else if (event instanceof SearchEvent.TrainingDone done) {
      return finishTraining(done);
    } else if (event instanceof SearchEvent.StepSampled sampled) {
      return planStep(sampled);
    } else if (event instanceof SearchEvent.RewardAccepted accepted) {
      return acceptReward(accepted);
    } else if (event instanceof SearchEvent.PolicyUpdated updated) {
      return finishUpdate(updated);
    } else if (event instanceof SearchEvent.MemoryStored stored) {
      return finishMemory(stored);
    } else if (event instanceof SearchEvent.EpochEnded ended) {
      return endEpoch(ended);
    }
    return advanceFinalStages(event);
  }

  private Effects planTraining(SearchEvent.TrainingSampled event) {
    require(phase == firstPhase() && trainingIsDue(), event);
    List<Task.Training> tasks = training.plan(event, nextTask, policy.version());
    planned(tasks, event.architectures());
    endStepsIfDone();
    return Effects.ofTasks(tasks);
  }

  private void planned(List<? extends Task> tasks, List<Architecture> cells) {
    nextTask += tasks.size();
    nextArchitecture += cells.size();
  }

  private Effects finishTraining(SearchEvent.TrainingDone event) {
    require(training.isOpen(event.taskId()), event);
    training.finish(event);
    if (phase == Phase.SHARED && training.isDone()) {
      enter(Phase.CONTROLLER);
    }
    endStepsIfDone();
    return Effects.NONE;
  }

  private Effects planStep(SearchEvent.StepSampled event) {
    require(phase == Phase.CONTROLLER || phase == Phase.OVERLAPPED, event);
    require(stepIsDue(), event);
    coverage.tried(event.architectures());
    spending.started(event.architectures().size());
    List<Task> tasks = new ArrayList<>();
    for (SearchEvent.StepSampled step : event.split(settings.controller().architecturesPerStep())) {
      tasks.add(policy.drawn(nextTask + tasks.size(), coverage.repeated(step)));
    }
    planned(tasks, event.architectures());
    return Effects.ofTasks(tasks);
  }

  private Effects acceptReward(SearchEvent.RewardAccepted event) {
    require(policy.isOpen(event.taskId()), event);
    List<Trial> history =
        policy.rewarded(epoch, event).stream()
            .map(line -> confirmations.isRival(line.architecture()) ? line.asConfirmation() : line)
            .toList();
    history.forEach(confirmations::add);
    spending.ended(history);
    for (Trial line : history) {
      statistics = statistics.evaluated(line, objectives);
      best.add(line);
    }
    return Effects.ofHistory(history, giveUpStale());
  }

  private List<StaleStep> giveUpStale() {
    List<StaleStep> stale = policy.dropStale();
    statistics = statistics.dropped(stale.size());
    return stale;
  }

  private Effects finishUpdate(SearchEvent.PolicyUpdated event) {
    Optional<ControllerSteps.Ready> ready = policy.ready(event.steps());
    require(ready.isPresent(), event);
    policy.updated(ready.get(), event.update().applied());
    statistics =
        statistics.updated(event.update(), ready.get().staleness(), event.importanceWeight());
    List<StaleStep> stale = giveUpStale();
    endStepsIfDone();
    return Effects.ofHistory(List.of(), stale);
  }

  /**
   * Ends the phase if the policy has made all its updates. In the overlapped schedule, this epoch's
   * shared training must also be done, and the next epoch's must be planned.
   */
  private void endStepsIfDone() {
    boolean othersDone =
        phase == Phase.CONTROLLER
            || (phase == Phase.OVERLAPPED && training.isDone() && isPlannedAhead());
    if (othersDone && (policy.updatesInPhase() == settings.controller().steps() || isExhausted())) {
      boolean stores = usesMemory && settings.memory().wanted(epoch, bufferSize) > 0;
      enter(stores ? Phase.MEMORY : Phase.EPOCH_END);
    }
  }

  /** Whether no further trial may start, because the search space or the budget is used up. */
  private boolean isClosed() {
    return isConfirming()
        ? confirmations.areAllStarted(spending, runningOnce(), triesNoMore())
        : triesNoMore();
  }

  /** Whether a step may still start that was due before the strategy was asked. */
  boolean admits(Next.Sample step) {
    return !isClosed() && step.confirmed().isPresent() == isConfirming();
  }

  private boolean isConfirming() {
    return confirmations.haveTurn(spending, runningOnce(), triesNoMore());
  }

  /** Confirmations never run beside other trials. */
  boolean runsConfirmations() {
    return runningOnce().stream().anyMatch(confirmations::isRival);
  }

  private List<Architecture> runningOnce() {
    return policy.openTasks().stream().map(task -> task.architectures().get(0)).toList();
  }

  private boolean triesNoMore() {
    return coverage.isComplete() || spending.allowed(1) <= 0;
  }

  private boolean isExhausted() {
    return isClosed() && policy.isIdle();
  }

  /**
   * Checks the budget, and ends the epoch if it is reached and no trial is running.
   *
   * @param spent the cost of the whole search
   */
  Optional<Budget.Part> reviewBudget(Effort spent, int workers) {
    pace.review(spent, workers, nextArchitecture);
    confirmations.shareAmong(workers);
    spending.review(spent.time(), best.get(), objectives);
    if (settings.usesSharedWeights()) {
      endStepsIfDone();
      return spending
          .reached()
          .filter(part -> part != Budget.Part.TIME); // the finals have the rest
    }
    if (phase == Phase.CONTROLLER && isExhausted()) {
      if (epoch > 1 && policy.updatesInPhase() == 0) { // an empty epoch is not recorded
        epoch--;
        enter(finals.phase());
      } else {
        endStepsIfDone();
      }
    }
    return spending.reached();
  }

  /** The trials that are running or that the budget still allows, up to a limit. */
  int trialsLeft(int most) {
    long ofEpochs = settings.mostTrials() - (epoch - 1) * settings.trialsPerEpoch();
    long allowed = runningTrials() + (isClosed() ? 0L : spending.allowed(most));
    return (int) Math.min(most, Math.min(ofEpochs, allowed));
  }

  int runningTrials() {
    return running().size() / coverage.repeats();
  }

  /** The architectures of the controller steps that have no result yet. */
  List<Architecture> running() {
    return policy.openTasks().stream().flatMap(task -> task.architectures().stream()).toList();
  }

  Coverage coverage() {
    return coverage;
  }

  private Effects finishMemory(SearchEvent.MemoryStored event) {
    require(phase == Phase.MEMORY, event);
    nextArchitecture += event.sampled();
    bufferSize = event.size();
    enter(Phase.EPOCH_END);
    return Effects.NONE;
  }

  private Effects endEpoch(SearchEvent.EpochEnded event) {
    require(phase == Phase.EPOCH_END, event);
    if (isLastEpoch()) { // keep the last epoch's metrics for the status
      enter(finals.phase());
    } else {
      beginNextEpoch();
    }
    return Effects.NONE;
  }

  private void beginNextEpoch() {
    epoch++;
    training.beginEpoch();
    statistics = EpochStatistics.NONE;
    enter(firstPhase());
  }

  private EpochSummary summary() {
    return new EpochSummary(
        epoch,
        settings.shared().learningRate().at(epoch),
        training.tally(),
        statistics,
        new EpochSummary.Policy(
            policy.version(),
            baseline().rewards() == 0 ? Double.NaN : baseline().value(),
            bufferSize),
        objectives,
        best());
  }

  private Effects advanceFinalStages(SearchEvent event) {
    require(epochsDone() == epoch, event);
    Optional<Effects> effects = finals.apply(event, epoch, nextTask);
    require(effects.isPresent(), event);
    planned(
        effects.get().tasks(),
        event instanceof SearchEvent.CandidatesSampled sampled
            ? sampled.architectures()
            : List.of());
    enter(finals.phase());
    return effects.get();
  }

  /**
   * Returns the work for an open task. Each lease of the task computes the same. The first lease of
   * a training task assigns a free cursor to the task.
   *
   * @param inRound whether the store merges the result of training with the others of a round
   * @param compressed whether that round spares the network
   */
  public Work workFor(Task task, boolean inRound, boolean compressed) {
    if (task instanceof Task.Training train) {
      return new Work.TrainShared(
          train.architectures(),
          training.cursorOf(train),
          train.learningRate(),
          train.firstStep(),
          inRound,
          compressed);
    } else if (task instanceof Task.Evaluation evaluation) {
      return new Work.Evaluate(evaluation.architectures(), evaluation.step());
    } else if (task instanceof Task.ScratchTraining leg) {
      return leg.work();
    }
    return new Work.Score(task.architectures());
  }

  /** The training tasks that are not done, in the order of planning. */
  Stream<Task.Training> openTraining() {
    return training.open();
  }

  /** Sets the number of controller steps that one policy update learns from. At first it is 1. */
  void learnFrom(int steps) {
    policy.learnFrom(steps);
  }

  SuccessiveHalving earlyStopping() {
    return halving;
  }

  /** Returns a copy of the state. */
  public SearchSnapshot snapshot() {
    return new SearchSnapshot(
        new SearchSnapshot.Point(epoch, phase, nextTask, nextArchitecture),
        bufferSize,
        statistics,
        finals.snapshot(training.snapshot(), policy.snapshot()),
        best.get(),
        halving.snapshot(),
        Effort.NONE);
  }

  /**
   * Restores a snapshot into this newly created state. If the saved search had finished and more
   * epochs are now configured, the next epoch begins.
   *
   * @param history the lines that a program's evaluations had recorded up to the snapshot
   */
  public void restore(SearchSnapshot snapshot, List<Trial> history) {
    epoch = snapshot.point().epoch();
    phase = snapshot.point().phase();
    nextTask = snapshot.point().nextTask();
    nextArchitecture = snapshot.point().nextArchitecture();
    bufferSize = snapshot.bufferSize();
    statistics = snapshot.statistics();
    training.restore(snapshot.phases().training());
    policy.restore(snapshot.phases().policy(), history);
    List<Trial> lasting = settings.usesSharedWeights() ? List.of() : history;
    coverage.restore(objectives, lasting, running());
    best.restore(snapshot.best(), lasting);
    halving.restore(snapshot.rungs());
    lasting.forEach(confirmations::add);
    spending.ended(lasting);
    spending.started(
        settings.usesSharedWeights()
            ? snapshot.trials(settings)
            : BudgetUse.trialsIn(lasting, coverage.repeats()) + runningTrials());
    spending.review(snapshot.effort().time(), best.get(), objectives);
    if (epochsDone() == epoch
        && snapshot.allowsAnotherEpoch(settings, objectives)
        && !isExhausted()) {
      beginNextEpoch();
    } else {
      finals.restore(snapshot.phases());
      phase = phase == Phase.FINALS ? finals.phase() : phase;
    }
  }

  private void enter(Phase next) {
    phase = next;
    policy.enterPhase();
  }

  private void require(boolean possible, SearchEvent event) {
    if (!possible) {
      throw new IllegalStateException(
          event.getClass().getSimpleName() + " can't happen now, in phase " + phase);
    }
  }

  /** The current epoch, from 1. */
  public int epoch() {
    return epoch;
  }

  Objectives objectives() {
    return objectives;
  }

  public Phase phase() {
    return phase;
  }

  /** The number of epochs that are done. */
  public int epochsDone() {
    return phase.compareTo(Phase.DERIVATION) >= 0 ? epoch : epoch - 1;
  }

  /** The tasks that are not done, in the order of planning. */
  public List<Task> openTasks() {
    List<Task> open = new ArrayList<>(training.open().toList());
    open.addAll(policy.openTasks());
    open.addAll(finals.openTasks());
    open.sort(Comparator.comparingLong(Task::id));
    return open;
  }

  /**
   * The number of training tasks that are done. The weight store has applied the push of each of
   * them.
   */
  public long trainingTasksDone() {
    return training.tasksDone();
  }

  public Baseline baseline() {
    return policy.baseline();
  }

  /** The number of entries in the memory buffer. */
  public int bufferSize() {
    return bufferSize;
  }

  /** The number of policy updates, dropped ones included. */
  public long updatesInSearch() {
    return policy.updatesInSearch();
  }

  public long policyVersion() {
    return policy.version();
  }

  /** The scored candidates, in the order of the history. */
  public List<Trial> scored() {
    return finals.scored();
  }

  Optional<String> whyNoWinner() {
    return finals.whyNoWinner();
  }

  Optional<Finals.Position> finalsPosition() {
    return finals.position();
  }

  /** The number of models that train in this round of the finals. */
  int modelsInFinals() {
    return finals.models();
  }

  /** Tells the plan of the finals how many workers each model gets, by the number of models. */
  void divideFinals(IntUnaryOperator workersPerModel) {
    pace.divideBy(workersPerModel);
  }

  Optional<Finals.Result> finalsResult() {
    return finals.result();
  }

  /** The best final candidate, or the {@link BestTrial} until one has been scored. */
  public Optional<Trial> best() {
    return finals.scored().stream().min(objectives.bestFirst()).or(best::get);
  }

  /** The progress of the search, as shown to users. */
  public Standing standing() {
    return switch (phase) {
      case SHARED -> standing(training.tally().minibatches(), settings.shared().minibatches());
      case CONTROLLER -> standing(policy.updatesInPhase(), stepsOfEpoch());
      case OVERLAPPED ->
          standing(
              training.tally().minibatches() + policy.updatesInPhase(),
              settings.shared().minibatches() + settings.controller().steps());
      case DERIVATION, RETRAINING, FINALS -> standing(finals.done(), finals.total());
      case MEMORY, EPOCH_END, DONE -> standing(1, 1);
    };
  }

  /** The number of controller steps in this epoch, which the budget may shorten. */
  private int stepsOfEpoch() {
    double further =
        (double) spending.allowed(Integer.MAX_VALUE) / settings.controller().architecturesPerStep();
    return (int)
        Math.min(settings.controller().steps(), policy.sampledInPhase() + Math.ceil(further));
  }

  private Standing standing(int done, int total) {
    List<NamedNumber> metrics = new ArrayList<>(Metric.current(summary()));
    spending.use(runningTrials()).ifPresent(use -> metrics.addAll(use.metrics()));
    long learned = phase == Phase.CONTROLLER ? 0 : settings.controller().steps();
    return new Standing(
        epoch,
        settings.usesSharedWeights() && epochsDone() == epoch
            ? epoch
            : spending.lastEpoch(epoch, learned + policy.sampledInPhase()),
        phase.label(),
        done,
        total,
        training.tally().loss(),
        usesMemory ? settings.memory().capacity() : 0,
        objectives,
        metrics);
  }
}
