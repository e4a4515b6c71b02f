package org.actornas.controller.finals;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.ToIntFunction;
import org.actornas.controller.task.Finalist;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.work.DataParallel;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.Effort;

/** The time and the workers that a {@link FinalStage} has. Times are in seconds. */
public final class StageBudget {
  /** The last round takes at most this share of the budget. */
  private static final double LAST_ROUND = 0.15;

  /** The time to start the program and to write the result, which no phase counts. */
  private static final double START_AND_END = 5;

  /** A training that is late may take this share of the budget to lower its learning rate. */
  private static final double GRACE = 0.05;

  /** A trial takes about as long as this many steps of training. */
  private static final double STEPS_PER_TRIAL = 2;

  private static final double SHORTEST_STEP = 1e-6;

  /**
   * A round may wait for a lost worker or for a restart, so the median pace of this many counts.
   */
  private static final int PACES = 3;

  private final SearchSettings settings;
  private final Queue<Double> latestPaces = new ArrayDeque<>();

  /** The seconds that the average worker has waited for the compiler, by phase. */
  private final Map<Phase, Double> compiling = new EnumMap<>(Phase.class);

  /** The same for each lease of a model, by the time of the search at its end. */
  private final NavigableMap<Double, Double> compilingOfModels = new TreeMap<>();

  private Effort effort = Effort.NONE;
  private int workers = 1;
  private long architectures;
  private IntUnaryOperator workersPerModel = models -> 1;
  private IntSupplier period = () -> DataParallel.SHORTEST_PERIOD;

  private ToIntFunction<Finalist> shortestLease = model -> 0;

  public StageBudget(SearchSettings settings) {
    this.settings = settings;
  }

  /**
   * Tells the plan about the teams.
   *
   * @param workersPerModel the workers that each model gets, by the number of models
   * @param period the steps between two of their averages
   * @param shortestLease the fewest minibatches that are worth a lease of a model
   */
  public void divideBy(
      IntUnaryOperator workersPerModel, IntSupplier period, ToIntFunction<Finalist> shortestLease) {
    this.shortestLease = shortestLease;
    this.period = period;
    this.workersPerModel = workersPerModel;
  }

  int shortestLease(Finalist model) {
    return shortestLease.applyAsInt(model);
  }

  /**
   * Notes the cost of the search so far, and the workers that are present.
   *
   * @param sampled the number of trials that the search has begun, without those that cost no time
   */
  public void review(Effort spent, int present, long sampled) {
    architectures = sampled;
    effort = spent;
    workers = Math.max(1, present);
  }

  /**
   * Notes a worker's wait for the compiler, which takes from the budget but is no part of a pace.
   */
  public void compiled(Duration wait, Phase phase) {
    if (wait.isPositive()) {
      double seconds = wait.toMillis() / 1e3 / workers;
      compiling.merge(phase, seconds, Double::sum);
      if (phase == Phase.FINALS) {
        compilingOfModels.merge(spent(), seconds, Double::sum);
      }
    }
  }

  int candidates() {
    return settings.candidates().count();
  }

  boolean hasFixedWeights() {
    return settings.hasFixedWeights();
  }

  boolean hasTrainedWeights() {
    return settings.hasTrainedWeights();
  }

  boolean trainsTrials() {
    return settings.trainsTrials();
  }

  int workers() {
    return workers;
  }

  /** A team gets more minibatches, so that its leases last about as long as one worker's. */
  int leaseOfTeam(StageRound round) {
    return (int)
        (round.plan().lease() / DataParallel.cost(workersPerModel.applyAsInt(round.models())));
  }

  /** The steps of the busiest worker until the models of a round have so many minibatches. */
  double stepsUntil(long goal, StageRound round, int available) {
    List<Long> lacking = round.behind(goal).stream().map(one -> goal - one.done()).toList();
    return steps(lacking, round.models(), available);
  }

  /** The steps of the busiest worker for some minibatches of each model of a round. */
  double stepsForEach(long minibatches, StageRound round, int available) {
    return steps(Collections.nCopies(round.models(), minibatches), round.models(), available);
  }

  /**
   * The steps of the busiest worker while some models train.
   *
   * @param minibatches what each of them lacks
   * @param models the models among which the workers are divided, including those that are done
   */
  double steps(List<Long> minibatches, int models, int available) {
    LongSummaryStatistics lengths =
        minibatches.stream().mapToLong(Long::longValue).summaryStatistics();
    double inTurns = Math.ceil((double) minibatches.size() / available) * lengths.getAverage();
    return DataParallel.cost(workersPerModel.applyAsInt(models), period.getAsInt())
        * Math.max((double) lengths.getMax(), inTurns);
  }

  /**
   * Guesses the time of a worker's step from the epochs.
   *
   * @param cost how many minibatches of shared training take as long as that step
   */
  double guessedPace(double cost) {
    double perTrial = STEPS_PER_TRIAL + settings.shared().trialMinibatches();
    return Math.max(
        SHORTEST_STEP,
        settings.hasFixedWeights()
            ? workers * spent(Phase.CONTROLLER) / Math.max(1, architectures) / perTrial
            : workers
                * cost
                * (spent(Phase.SHARED) + spent(Phase.OVERLAPPED))
                / Math.max(1, effort.minibatches()));
  }

  /** The time of a step, if the latest round of a plan has ended after so many. */
  double paceSince(FinalsPlan plan, double steps) {
    double waited =
        compilingOfModels.tailMap(plan.plannedAt()).values().stream()
            .mapToDouble(Double::doubleValue)
            .sum();
    return Math.max(SHORTEST_STEP, without(waited, spent() - plan.plannedAt()) / steps);
  }

  void notePace(StageRound ended) {
    long minibatches = ended.goal() - ended.plan().goal(ended.index() - 1);
    latestPaces.add(paceSince(ended.plan(), stepsForEach(minibatches, ended, workers)));
    if (latestPaces.size() > PACES) {
      latestPaces.remove();
    }
  }

  /** The time of a step in the latest rounds, or else the {@link #guessedPace}. */
  double pace(double cost) {
    return latestPaces.isEmpty()
        ? guessedPace(cost)
        : latestPaces.stream().sorted().toList().get((latestPaces.size() - 1) / 2);
  }

  boolean knowsPace() {
    return latestPaces.size() >= PACES - 1;
  }

  /** The time of a pass over the validation data. */
  double validation() {
    return spent(Phase.DERIVATION) / Math.max(1, settings.candidates().passes());
  }

  /** Whether the search has a budget of time. */
  boolean hasTime() {
    return time() > 0;
  }

  /** Whether candidates are retrained before the stage, which takes from its time. */
  boolean hasRetraining() {
    return settings.candidates().retrained() > 0;
  }

  /** The time for training, if the last tests of the trained models take so long. */
  double left(double tests) {
    return time() - spent() - Math.min(START_AND_END + tests, 0.2 * time());
  }

  /** Whether the training must end with the next round. */
  boolean isLate(double left) {
    return !hasTime() || left <= LAST_ROUND * time();
  }

  /** The time that a late training still gets. */
  double grace() {
    return GRACE * time();
  }

  /** The fewest minibatches that are worth a round. Slow steps must still fit into the grace. */
  long shortestRound(double pace) {
    return hasTime()
        ? (long) Math.min(FinalsPlan.SHORTEST_ROUND, Math.ceil(grace() / pace))
        : FinalsPlan.SHORTEST_ROUND;
  }

  private double time() {
    return settings.budget().time().toMillis() / 1e3;
  }

  double spent() {
    return effort.time().toMillis() / 1e3;
  }

  private double spent(Phase phase) {
    return without(
        compiling.getOrDefault(phase, 0.0), effort.nanos().getOrDefault(phase, 0L) / 1e9);
  }

  /**
   * Workers compile at different times, so the wait is an estimate. A pace of 0 would plan no end.
   */
  private static double without(double waited, double seconds) {
    return Math.max(seconds - waited, seconds / 20);
  }
}
