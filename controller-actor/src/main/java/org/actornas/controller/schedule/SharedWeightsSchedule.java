package org.actornas.controller.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.actornas.controller.finals.ClosingPhases;
import org.actornas.controller.finals.FeasibleTrials;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.finals.StageBudget;
import org.actornas.controller.finals.StagesLeft;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.StartingPoint;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.Effort;
import org.actornas.runs.results.EpochSummary;

/**
 * The loop of the paper (Adam and Lorraine, 2019). Each epoch trains the shared weights and then
 * the policy, as ENAS does, and lets the memory buffer store architectures (section 3.3).
 *
 * <pre>
 *   SHARED ------> CONTROLLER ------> MEMORY ------> EPOCH_END ---> SHARED of the next epoch
 *   train S        C steps of         store cells     record the     or, after the last epoch,
 *   minibatches    the policy                         epoch          DERIVATION, RETRAINING, FINALS
 * </pre>
 *
 * With the {@linkplain Schedule setting} {@code overlapped}, the phase OVERLAPPED replaces SHARED
 * and CONTROLLER. After m of the epoch's S minibatches, the policy may have sampled at most {@code
 * 1 + C m / S} controller steps. The training of the next epoch is planned early, so that workers
 * do not run out of tasks.
 *
 * <p>An epoch has no phase SHARED if the weights are trained already, or if its trials are {@link
 * ShortTrainings}.
 */
public final class SharedWeightsSchedule implements SearchSchedule {

  private final SearchSettings settings;
  private final Subject subject;
  private final ScheduleLog log;
  private final SearchProgress progress;
  private final PolicyProgress policy;
  private final SharedTraining training;
  private final StageBudget stageBudget;
  private final FinalStage finalStage;
  private final ClosingPhases closing;
  private final Spending spending;
  private final ColdStart coldStart;
  private final FeasibleTrials feasible;
  private final Optional<ShortTrainings> ownWeights;

  /** Creates the schedule of a new search whose trials may repeat an architecture. */
  public SharedWeightsSchedule(
      SearchSettings settings,
      boolean usesMemory,
      float rewardEntropyWeight,
      Subject subject,
      ScheduleLog log) {
    this(settings, usesMemory, rewardEntropyWeight, subject, Optional.empty(), log);
  }

  /**
   * Creates the schedule of a new search.
   *
   * @param usesMemory whether the strategy fills and reads the memory buffer
   * @param rewardEntropyWeight the weight of a cell's entropy in its reward
   */
  public SharedWeightsSchedule(
      SearchSettings settings,
      boolean usesMemory,
      float rewardEntropyWeight,
      Subject subject,
      Optional<Distinct> distinct,
      ScheduleLog log) {
    this.settings = settings;
    this.ownWeights =
        settings.trainsTrials()
            ? Optional.of(new ShortTrainings(subject, distinct))
            : Optional.empty();
    this.subject = subject;
    this.log = log;
    boolean drift = !subject.resultRules().hasKnownScale();
    this.progress =
        new SearchProgress(
            settings,
            usesMemory,
            new ControllerSteps.Rewards(
                subject.objectives(), rewardEntropyWeight, 1, drift, task -> List.of()),
            firstPhase());
    this.policy = progress.policy();
    this.training = new SharedTraining(settings, new CursorPool(subject.starts()));
    this.feasible =
        new FeasibleTrials(
            subject.objectives(),
            subject.finalsRules().limits().front().bounds(),
            settings.trainsTrials());
    this.stageBudget = new StageBudget(settings);
    this.finalStage = new FinalStage(subject, stageBudget);
    this.closing = new ClosingPhases(settings, subject, finalStage);
    this.spending =
        new Spending(settings, subject.objectives(), finalStage.terms().percentForEpochs());
    // the later phases give up at most an eighth of their time
    this.coldStart =
        new ColdStart(
            settings
                .budget()
                .time()
                .multipliedBy(100L - finalStage.terms().percentForEpochs())
                .dividedBy(800));
  }

  @Override
  public Next next(BooleanSupplier lacksTasks) {
    if (progress.awaitsFirstMemory()) {
      return progress.sampleForMemory();
    }
    return switch (phase()) {
      case SHARED -> trainingIsDue() ? sampleTraining() : new Next.Wait();
      case CONTROLLER ->
          !samplesOnDemand() || lacksTasks.getAsBoolean()
              ? nextControllerStep()
              : progress.dueUpdate().orElseGet(Next.Wait::new);
      case OVERLAPPED -> trainingIsDue() ? sampleTraining() : nextControllerStep();
      case MEMORY -> progress.sampleForMemory();
      case EPOCH_END -> new Next.EndEpoch(summary());
      case DERIVATION -> closing.needsCandidates() ? sampleCandidates() : new Next.Wait();
      case RETRAINING, FINALS -> new Next.Wait();
      case DONE -> new Next.Finish();
    };
  }

  @Override
  public Effects apply(SearchEvent event) {
    return switch (event) {
      case SearchEvent.TrainingSampled sampled -> planTraining(sampled);
      case SearchEvent.TrainingDone done -> finishTraining(done);
      case SearchEvent.StepSampled sampled -> planSteps(sampled);
      case SearchEvent.RewardAccepted accepted -> {
        Effects effects = progress.acceptReward(accepted, UnaryOperator.identity());
        feasible.add(effects.history());
        spending.ended(effects.history());
        ownWeights.ifPresent(own -> own.ended(effects.history()));
        yield effects;
      }
      case SearchEvent.PolicyUpdated updated -> finishUpdate(updated);
      case SearchEvent.MemoryStored stored -> progress.finishMemory(stored);
      case SearchEvent.EpochEnded ended -> endEpoch(ended);
      default -> advanceClosing(event);
    };
  }

  // ---- 1. The policy samples a cell for each minibatch, and workers train the shared weights.

  private Phase firstPhase() {
    if (settings.hasFixedWeights()) {
      return Phase.CONTROLLER;
    }
    return settings.asynchrony().isOverlapped() ? Phase.OVERLAPPED : Phase.SHARED;
  }

  private boolean trainingIsDue() {
    boolean aheadIsDue = phase() == Phase.OVERLAPPED && !isPlannedAhead() && training.runsShort();
    return !training.isPlanned() || aheadIsDue;
  }

  private boolean isPlannedAhead() {
    return training.isPlannedAhead() || isLastEpoch();
  }

  private Next sampleTraining() {
    return progress.sample(Next.Purpose.TRAINING, settings.shared().minibatches());
  }

  private Effects planTraining(SearchEvent.TrainingSampled event) {
    progress.require(phase() == firstPhase() && trainingIsDue(), event);
    List<Task.Training> tasks = training.plan(event, progress.nextTask(), policy.version());
    progress.planned(tasks, event.architectures());
    endStepsIfDone();
    return Effects.ofTasks(tasks);
  }

  private Effects finishTraining(SearchEvent.TrainingDone event) {
    progress.require(training.isOpen(event.taskId()), event);
    training.finish(event);
    if (phase() == Phase.SHARED && training.isDone()) {
      progress.enter(Phase.CONTROLLER);
    }
    endStepsIfDone();
    return Effects.NONE;
  }

  // ---- 2. Workers evaluate sampled cells, and the policy learns from their rewards. Each update
  // (SearchProgress.dueUpdate) also asks the memory buffer for cells. Enas.learn minimizes both
  // losses.

  /**
   * Decides whether the policy samples or updates next. In the alternating schedule, the order of
   * these actions must not depend on the speed of the workers. So a step is sampled as soon as
   * {@link Asynchrony#maxLag} allows it. In the overlapped schedule, the policy first learns from
   * all rewards that have arrived.
   */
  private Next nextControllerStep() {
    Optional<Next> update = progress.dueUpdate();
    if (update.isPresent() && (settings.asynchrony().isOverlapped() || !stepIsDue())) {
      return update.get();
    }
    int cells = policy.stepsToSample() * settings.controller().architecturesPerStep();
    return stepIsDue() ? progress.sample(Next.Purpose.STEP, allowed(cells)) : new Next.Wait();
  }

  /** Whether a step is sampled only for an idle worker, so that it has the latest policy. */
  private boolean samplesOnDemand() {
    return settings.hasFixedWeights() && settings.asynchrony().isOverlapped();
  }

  private boolean stepIsDue() {
    return allowed(1) > 0
        && policy.sampledInPhase() < settings.controller().steps()
        && policy.lag() <= settings.asynchrony().maxLag()
        && (phase() == Phase.CONTROLLER
            || (phase() == Phase.OVERLAPPED && policy.sampledInPhase() <= stepsPaced()));
  }

  /** After m of the epoch's S minibatches, {@code C m / S} of its C steps are due. */
  private long stepsPaced() {
    return (long) settings.controller().steps()
        * training.tally().minibatches()
        / settings.shared().minibatches();
  }

  @Override
  public boolean admits(Next.Sample sample) {
    return sample.purpose() == Next.Purpose.TRAINING ? trainingIsDue() : stepIsDue();
  }

  private Effects planSteps(SearchEvent.StepSampled event) {
    progress.require(stepIsDue(), event);
    spending.started(event.architectures().size());
    ownWeights.ifPresent(own -> own.started(event.architectures()));
    return progress.planSteps(event);
  }

  private Effects finishUpdate(SearchEvent.PolicyUpdated event) {
    Effects effects = progress.finishUpdate(event);
    endStepsIfDone();
    return effects;
  }

  // ---- 3. The memory buffer stores cells of the trained policy (SearchProgress.sampleForMemory),
  // and
  // the epoch ends.

  /**
   * Ends the phase if the policy has made all its updates. In the overlapped schedule, this epoch's
   * shared training must also be done, and the next epoch's must be planned.
   */
  private void endStepsIfDone() {
    boolean othersDone =
        phase() == Phase.CONTROLLER
            || (phase() == Phase.OVERLAPPED && training.isDone() && isPlannedAhead());
    if (othersDone && (progress.hasLearnedAllSteps() || isExhausted())) {
      progress.endSteps();
    }
  }

  private Effects endEpoch(SearchEvent.EpochEnded event) {
    progress.require(phase() == Phase.EPOCH_END, event);
    if (isLastEpoch()) { // keep the last epoch's metrics for the status
      if (epoch() < settings.epochs() && spending.reached().equals(Optional.of(Budget.Part.TIME))) {
        log.epochsShortened(epoch(), settings.epochs(), finalStage.terms().percentForEpochs());
      }
      progress.enter(closing.phase());
    } else {
      beginNextEpoch();
    }
    return Effects.NONE;
  }

  private void beginNextEpoch() {
    training.beginEpoch();
    progress.beginNextEpoch(firstPhase());
  }

  /** Whatever the budget says, each epoch whose training is planned is finished. */
  private boolean isLastEpoch() {
    long unsampled =
        phase() == Phase.OVERLAPPED ? settings.controller().steps() - policy.sampledInPhase() : 0;
    boolean isSpent =
        spending.reached().isPresent()
            || isClosed()
            || spending.evaluationsLeft()
                <= unsampled * settings.controller().architecturesPerStep()
            || (epoch() >= settings.epochs() && !settings.budget().replacesEpochs());
    return epoch() >= settings.mostEpochs() || (!training.isPlannedAhead() && isSpent);
  }

  // ---- 4. The policy samples the final candidates. Workers score them, and the final stage
  // trains the result.

  private Next sampleCandidates() {
    int count = ownWeights.isPresent() ? bestTrained().size() : 0;
    return progress.sample(
        Next.Purpose.CANDIDATES, count > 0 ? count : settings.candidates().count());
  }

  /** A further proposal would need a training, and a rejected one cannot compete. */
  private List<Architecture> bestTrained() {
    int most = settings.candidates().count();
    List<Architecture> named = StartingPoint.architecturesOf(subject.named(), most);
    return Stream.concat(named.stream(), feasible.best(Math.max(1, most - named.size())).stream())
        .distinct()
        .limit(most)
        .toList();
  }

  /**
   * Untrained weights say nothing about the user's architectures, so these are final candidates.
   * With fixed weights, they are also the first trials.
   */
  @Override
  public Next.Guidance guidance(Next.Sample sample) {
    if (sample.purpose() == Next.Purpose.CANDIDATES && ownWeights.isPresent()) {
      return Next.Guidance.beginningWith(bestTrained());
    }
    if (sample.purpose() == Next.Purpose.CANDIDATES) {
      List<Architecture> given =
          Stream.concat(
                  finalStage.terms().required().stream(),
                  StartingPoint.architecturesOf(subject.named(), sample.count()).stream())
              .distinct()
              .limit(sample.count())
              .toList();
      // While the weights train, the order of the trials is only a hint, so several get a place.
      int places = settings.hasFixedWeights() ? 1 : (sample.count() - given.size() + 1) / 2;
      return new Next.Guidance(given, List.of(), Optional.empty(), feasible.best(places));
    }
    if (sample.purpose() == Next.Purpose.STEP && ownWeights.isPresent()) {
      return ownWeights.get().guidance(sample.count(), progress.running());
    }
    boolean leads = sample.purpose() == Next.Purpose.STEP && settings.hasFixedWeights();
    return Next.Guidance.beginningWith(
        subject.named().stream()
            .skip(sample.firstCounter())
            .limit(leads ? sample.count() : 0)
            .map(StartingPoint::architecture)
            .toList());
  }

  @Override
  public Optional<Outcome> knownOutcome(Task task) {
    return ownWeights.flatMap(own -> own.knownOutcome(task));
  }

  private Effects advanceClosing(SearchEvent event) {
    progress.require(!progress.hasEpochsLeft(), event);
    Optional<FinalStage.Position> round = closing.position(); // the event may end it
    Effects effects =
        closing
            .apply(event, epoch(), progress.nextTask())
            .orElseThrow(() -> progress.impossible(event));
    progress.planned(
        effects.tasks(),
        event instanceof SearchEvent.CandidatesSampled sampled
            ? sampled.architectures()
            : List.of());
    progress.enter(closing.phase());
    Objective objective = subject.objectives().main();
    if (event instanceof SearchEvent.CandidatesScored scored) {
      effects.history().forEach(line -> log.candidate(scored.taskId(), line, objective));
    } else if (event instanceof SearchEvent.ModelTrained trained) {
      if (trained.task().stage() == Phase.RETRAINING) {
        log.candidate(trained.task().id(), trained.trial(), objective);
      } else {
        log.finalist(
            trained, round.orElseThrow(), objective, subject.resultRules().failureIsDivergence());
      }
    }
    return effects;
  }

  /** Only the task fails, because failing the search would discard its result. */
  @Override
  public Optional<Report> reportOfAbandoned(Task task, String reason) {
    if (!(task instanceof Task.ModelTraining leg)) {
      return Optional.empty();
    }
    Objective objective = subject.objectives().main();
    return leg.stage() == Phase.RETRAINING
        ? Optional.of(objective.report(objective.worst(), 0))
        : Optional.of(Report.failed(reason)).filter(any -> leg.finalist().isDispensable());
  }

  /** The best final candidate, or the {@link BestTrial} until one has been scored. */
  @Override
  public Optional<Trial> best() {
    return scored().stream().min(subject.objectives().bestFirst()).or(progress::best);
  }

  @Override
  public SearchEnd finished() {
    Optional<Trial> best = best().filter(subject.objectives()::succeeded);
    if (best.isPresent()) {
      closing.whyNoWinner().ifPresent(log::winnerMissing);
      return new SearchEnd.Completed(best.get(), scored(), closing.result());
    }
    String failure =
        scored().stream()
            .map(trial -> trial.result().failure())
            .filter(text -> !text.isEmpty())
            .findFirst()
            .map(text -> text.replaceFirst("\\.?$", ". "))
            .orElse("");
    return new SearchEnd.Failed(
        "the search diverged: none of its %d final candidates has a finite %s. %s%s"
            .formatted(
                scored().size(),
                subject.objectives().main().name(),
                failure,
                subject.resultRules().ifDiverged().sentence()));
  }

  @Override
  public SearchEnd stopped(String reason) {
    return new SearchEnd.Stopped(reason, best().filter(subject.objectives()::succeeded), scored());
  }

  // ---- the budget

  @Override
  public Optional<Budget.Part> reviewBudget(Effort spent, int workers) {
    // not all samples, because those for the memory buffer take no time
    stageBudget.review(
        spent, workers, ownWeights.map(ShortTrainings::trained).orElse(spending.trials()));
    boolean isWarmingUp = epoch() == 1 && phase() == Phase.SHARED;
    spending.review(spent.time(), coldStart.without(spent, isWarmingUp), progress.best());
    endStepsIfDone();
    return spending.reached().filter(part -> part != Budget.Part.TIME); // the finals have the rest
  }

  /** How many of some further cells may be evaluated. */
  private int allowed(int wanted) {
    return isClosed() ? 0 : (int) Math.min(wanted, spending.evaluationsLeft());
  }

  private boolean isClosed() {
    return settings.hasTrainedWeights()
        ? endsOnlyEpoch()
        : ownWeights.filter(own -> own.isClosed(spending.reached().isPresent())).isPresent();
  }

  /** No later epoch could be left out instead. */
  private boolean endsOnlyEpoch() {
    return settings.epochs() == 1
        && phase() == Phase.CONTROLLER
        && policy.sampledInPhase() > 0
        && spending.reached().filter(part -> part != Budget.Part.TARGET).isPresent();
  }

  private boolean isExhausted() {
    return allowed(1) <= 0 && policy.isIdle();
  }

  // ---- what the workers need

  @Override
  public List<Task> openTasks() {
    List<Task> open = new ArrayList<>(training.open().toList());
    open.addAll(policy.openTasks());
    open.addAll(closing.openTasks());
    open.sort(Comparator.comparingLong(Task::id));
    return open;
  }

  /** The training tasks that are not done, in the order of planning. */
  public Stream<Task.Training> openTraining() {
    return training.open();
  }

  /**
   * Returns the work for an open task. Each lease of the task computes the same. The first lease of
   * a training task assigns a free cursor to the task.
   *
   * @param inRound whether the store merges the result of training with the others of a round
   * @param compressed whether that round spares the network
   */
  public Work workFor(Task task, boolean inRound, boolean compressed) {
    return switch (task) {
      case Task.Training train ->
          new Work.TrainShared(
              train.architectures(),
              training.cursorOf(train),
              train.learningRate(),
              train.firstStep(),
              inRound,
              compressed);
      case Task.Evaluation evaluation -> evaluation.work();
      case Task.ModelTraining leg -> leg.work().knowing(finalStage.costsOf(leg.finalist()));
      default -> new Work.Score(task.architectures());
    };
  }

  /** The number of training tasks that are done. The store has applied the push of each of them. */
  @Override
  public long weightsVersion() {
    return training.tasksDone();
  }

  /** Sets the number of controller steps that one policy update learns from. At first it is 1. */
  public void learnFrom(int steps) {
    policy.learnFrom(steps);
  }

  public StagesLeft stagesLeft(int workers) {
    return closing.left(workers);
  }

  @Override
  public Optional<FinalStage.Position> round() {
    return closing.position().filter(any -> phase() == Phase.FINALS);
  }

  /** The number of models that train in this round of the finals. */
  public int modelsInFinals() {
    return closing.models();
  }

  /** Tells the plan of the finals about their teams; see {@link StageBudget#divideBy}. */
  public void divideFinals(
      IntUnaryOperator workersPerModel, IntSupplier period, ToIntFunction<Finalist> shortestLease) {
    stageBudget.divideBy(workersPerModel, period);
    stageBudget.lengthenBy(shortestLease);
  }

  /** See {@link FinalStage#isOverdue}. */
  public boolean isOverdue(Task.ModelTraining task, long minibatches) {
    return finalStage.isOverdue(task, minibatches);
  }

  // ---- the state

  @Override
  public SearchProgress progress() {
    return progress;
  }

  /** The scored candidates, in the order of the history. */
  public List<Trial> scored() {
    return closing.scored();
  }

  private EpochSummary summary() {
    return progress.summary(training.tally(), closing.leader().or(this::best));
  }

  @Override
  public Standing standing() {
    int minibatches = training.tally().minibatches();
    return switch (phase()) {
      case SHARED -> standing(minibatches, settings.shared().minibatches());
      case CONTROLLER ->
          standing(policy.updatesInPhase(), progress.stepsOfEpoch(allowed(Integer.MAX_VALUE)));
      case OVERLAPPED ->
          standing(
              minibatches + policy.updatesInPhase(),
              settings.shared().minibatches() + settings.controller().steps());
      case DERIVATION, RETRAINING, FINALS -> standing(closing.done(), closing.total());
      case MEMORY, EPOCH_END, DONE -> standing(1, 1);
    };
  }

  private Standing standing(int done, int total) {
    boolean goesOn = progress.hasEpochsLeft() && !isLastEpoch();
    int lastEpoch = goesOn ? Math.max(epoch(), settings.epochs()) : epoch();
    return progress.standing(summary(), spending, lastEpoch, done, total);
  }

  @Override
  public SearchSnapshot snapshot() {
    return progress.snapshot(training.snapshot(), closing.snapshot(), List.of());
  }

  @Override
  public void restore(SearchSnapshot snapshot, List<Trial> history) {
    progress.restore(snapshot, history);
    feasible.add(history);
    ownWeights.ifPresent(own -> own.restore(history, progress.running()));
    training.restore(snapshot.phases().training());
    spending.started(snapshot.trials(settings));
    spending.ended(history.stream().filter(line -> line.stage() == Phase.CONTROLLER).toList());
    spending.review(snapshot.effort().time(), progress.best());
    if (!progress.hasEpochsLeft()
        && snapshot.allowsAnotherEpoch(settings, subject)
        && !isExhausted()) {
      beginNextEpoch();
      return;
    }
    closing.restore(snapshot.phases().closing());
    if (phase() == Phase.FINALS) { // the resumed search may have turned them off
      progress.resumeIn(closing.phase());
    }
  }
}
