package org.actornas.runs;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Course;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.Metric;
import org.jspecify.annotations.Nullable;

/**
 * Estimates when a search ends. The estimate assumes that each remaining epoch takes as long as the
 * last one. For training candidates from scratch, it assumes the average speed of the search so
 * far. For scoring them, it assumes three times that speed. A search with a budget follows its
 * {@link BudgetUse}. Not thread-safe.
 */
public final class RemainingTime {
  /**
   * How many times faster scoring is than training. Scoring has no backward pass, which takes about
   * twice as long as the forward pass.
   */
  private static final int SCORING_SPEEDUP = 3;

  private final double scoringWork;
  private final double retrainingWork;

  /** The work of an epoch, which gives the speed if the engines count no work; otherwise 0. */
  private final double epochWork;

  private @Nullable Duration lastEpoch;
  private Duration epochBegan = Duration.ZERO;

  /** The name of the phase that is being timed; empty until the last epoch has ended. */
  private String counted = "";

  /** The number of tasks already done when timing of this phase began. */
  private int doneBefore;

  private Duration countingBegan = Duration.ZERO;

  /** Number of tasks in this phase that are done. It last changed at {@link #doneSince}. */
  private int done;

  private Duration doneSince = Duration.ZERO;

  /**
   * The work of a problem's tasks, in the unit in which its engines count their progress.
   *
   * @param minibatch a minibatch of shared training
   * @param evaluation an evaluation in a controller step
   * @param pass the scoring of a candidate on all validation data
   * @param retraining the training of a candidate from scratch
   * @param finals all training of the finals
   */
  public record Sizes(
      double minibatch, double evaluation, double pass, double retraining, double finals) {
    /** The estimate then covers only the epochs, until the candidates' own times are known. */
    public static final Sizes UNKNOWN = new Sizes(0, 0, 0, 0, 0);
  }

  /**
   * @param scoringWork the work needed to score all candidates
   * @param retrainingWork the work needed to train candidates from scratch
   */
  public RemainingTime(double scoringWork, double retrainingWork) {
    this(scoringWork, retrainingWork, 0);
  }

  private RemainingTime(double scoringWork, double retrainingWork, double epochWork) {
    this.epochWork = epochWork;
    this.scoringWork = scoringWork;
    this.retrainingWork = retrainingWork;
  }

  /** Creates the estimate for a search that has all its candidates before it. */
  public static RemainingTime of(ProblemDefinition problem, Optional<CorpusFacts> corpus) {
    Sizes sizes = corpus.map(problem::sizes).orElseGet(problem::sizes);
    SearchSettings schedule = problem.schedule();
    SearchSettings.ControllerPhase steps = schedule.controller();
    double epoch =
        sizes.minibatch() * schedule.shared().minibatches()
            + sizes.evaluation() * steps.steps() * steps.architecturesPerStep();
    SearchSettings.Candidates candidates = schedule.candidates();
    return new RemainingTime(
        candidates.passes() * sizes.pass(),
        candidates.retrained() * sizes.retraining() + sizes.finals(),
        corpus.isEmpty() ? epoch : 0);
  }

  /**
   * Estimates from the files of a run, which give the speed of the last epoch. Empty if the search
   * is not running or no epoch has finished.
   */
  static Optional<Duration> of(RunSnapshot run, Instant now) {
    if (run.state() == RunState.RUNNING && budgetUse(run, now).isPresent()) {
      return budgetUse(run, now).flatMap(BudgetUse::remaining);
    } else if (run.state() != RunState.RUNNING || run.epochs().isEmpty()) {
      return Optional.empty();
    }
    SearchSettings schedule = run.problem().schedule();
    Sizes sizes = run.corpus().map(run.problem()::sizes).orElseGet(run.problem()::sizes);
    double millis = 1000 * run.epochs().get(run.epochs().size() - 1).seconds();
    double work =
        run.latest(Metric.MINIBATCHES) * sizes.minibatch()
            + run.latest(Metric.EVALUATIONS) * sizes.evaluation();
    return Optional.of(
        new RemainingTime(
                run.scoringLeft() * schedule.candidates().passes() * sizes.pass(),
                Math.max(0, run.cellsToRetrain() - run.retrained()) * sizes.retraining()
                    + (1 - run.finalsDone().orElse(0.0)) * sizes.finals())
            .left(
                schedule.epochs() - run.epochs().size(),
                Duration.ofMillis(Math.round(millis)),
                Duration.between(run.epochEnded(), now),
                millis / Math.max(1, work)));
  }

  /** Estimates from the files of a running search; empty if it has no budget. */
  public static Optional<BudgetUse> budgetUse(RunSnapshot run, Instant now) {

    long ofEpochs =
        Math.round(1000 * run.epochs().stream().mapToDouble(EpochsFile.Epoch::seconds).sum());
    // an epoch's time lacks what came before a resume
    long earlier = Math.max(ofEpochs, busyMillis(run.history(), run.epochEnded().toEpochMilli()));
    return BudgetUse.of(
        run.problem().schedule(),
        run.trials(),
        Duration.between(run.epochEnded(), now).plusMillis(earlier));
  }

  /** The time until a moment in which at least one trial was running. */
  private static long busyMillis(List<Trial> history, long until) {
    List<Course> courses =
        history.stream()
            .flatMap(trial -> trial.result().timing().stream())
            .sorted(Comparator.comparingLong(Course::startMillis))
            .toList();
    long busy = 0;
    long covered = 0;
    for (Course course : courses) {
      long end = Math.min(until, course.startMillis() + Math.round(1000 * course.seconds()));
      busy += Math.max(0, end - Math.max(covered, course.startMillis()));
      covered = Math.max(covered, end);
    }
    return busy;
  }

  /**
   * Records that an epoch has ended.
   *
   * @param elapsed the time since the search began or was resumed
   */
  public void epochEnded(Duration took, Duration elapsed) {
    lastEpoch = took;
    epochBegan = elapsed;
  }

  /**
   * Returns the remaining time, or null if there is no estimate yet. The first estimate needs a
   * finished epoch. After the last epoch, each phase has an estimate only once one of its tasks has
   * finished.
   *
   * @param elapsed the time since the search began or was resumed
   * @param work the work done in that time
   */
  public @Nullable Duration estimate(Standing now, Duration elapsed, long work) {
    Optional<BudgetUse> use = BudgetUse.in(now);
    if (use.isPresent()) {
      return use.get().remaining().orElse(null);
    }
    double perUnit =
        epochWork > 0
            ? (lastEpoch == null ? 0 : lastEpoch.toMillis() / epochWork)
            : (double) elapsed.toMillis() / Math.max(1, work);
    Phase phase = Phase.labelled(now.phase());
    if (phase.compareTo(Phase.DERIVATION) >= 0) {
      Duration left = restOfPhase(now, elapsed);
      return left != null && phase == Phase.DERIVATION
          ? left.plusMillis((long) (perUnit * retrainingWork))
          : left;
    }
    return lastEpoch == null
        ? null
        : left(now.epochs() - now.epoch() + 1, lastEpoch, elapsed.minus(epochBegan), perUnit);
  }

  /**
   * The time of the unfinished epochs, the first of which has run for a while, and of the
   * candidates.
   */
  private Duration left(int epochs, Duration each, Duration inEpoch, double millisPerUnit) {
    long inEpochs = epochs * each.toMillis() - Math.min(inEpoch.toMillis(), each.toMillis());
    double work = scoringWork / SCORING_SPEEDUP + retrainingWork;
    return Duration.ofMillis(Math.max(0, inEpochs) + (long) (millisPerUnit * work));
  }

  private @Nullable Duration restOfPhase(Standing now, Duration elapsed) {
    int left = now.total() - now.done();
    if (left == 0) {
      return Duration.ZERO;
    }
    if (!counted.equals(now.phase())) {
      counted = now.phase();
      doneBefore = now.done();
      countingBegan = elapsed;
      done = now.done();
    }
    if (done < now.done()) {
      done = now.done();
      doneSince = elapsed;
    }
    if (done == doneBefore) {
      return null;
    }
    Duration each = doneSince.minus(countingBegan).dividedBy(done - doneBefore);
    Duration rest = each.multipliedBy(left).minus(elapsed.minus(doneSince));
    return rest.isNegative() ? Duration.ZERO : rest;
  }
}
