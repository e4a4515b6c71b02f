package org.actornas.controller.team;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.actornas.controller.task.Task;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.StepTally;
import org.actornas.protocol.work.Work;
import org.slf4j.Logger;

/**
 * Forms the teams that train the models of the final stage, and says when a team should change. On
 * one machine it never does, because its size decides the result. Times are nanoseconds from a
 * monotonic clock.
 */
public final class ModelTeams {

  /** A lease ends for further workers if they save this share of it. Ending it costs less. */
  private static final double WORTHWHILE = 0.1;

  private final TeamRules rules;
  private final boolean isElastic;
  private final Supplier<Logger> log;
  private final TeamLimit limit = new TeamLimit();
  private final TeamSpeeds speeds = new TeamSpeeds();
  private final Map<Long, Start> running = new HashMap<>();
  private int loggedSize = 1;
  private boolean loggedGradients;

  private record Start(Task.ModelTraining task, int workers, int period, long time) {}

  /**
   * @param isElastic whether the teams follow the workers that come and go
   */
  public ModelTeams(TeamRules rules, boolean isElastic, Supplier<Logger> log) {
    this.rules = rules;
    this.isElastic = isElastic;
    this.log = log;
    this.loggedGradients = rules.averagesGradients();
  }

  /** The most workers of each model. */
  public int most(int available, int models) {
    return Math.clamp(available / Math.max(1, models), 1, Math.min(limit.most(), rules.most()));
  }

  /**
   * The most workers of a task if no worker may idle. The first tasks get the spare ones.
   *
   * @param open the number of tasks, including this one
   */
  public int mostWithSpare(Task task, int all, int open) {
    long larger =
        running.values().stream()
            .filter(other -> other.task().id() != task.id() && other.workers() > all / open)
            .count();
    return most(all / open + (larger < all % open ? 1 : 0), 1);
  }

  public boolean averagesGradients() {
    return rules.averagesGradients() && limit.allowsGradients();
  }

  public boolean isSlow(String worker) {
    return isElastic && speeds.isSlow(worker);
  }

  public boolean hasSlowMember(ModelLease lease) {
    return lease.workers().stream().anyMatch(speeds::isSlow);
  }

  /** Notes a worker that was slow in the epochs. */
  public void suspect(String worker, double slowness, long now) {
    if (isElastic) {
      speeds.suspect(worker, slowness, now);
      logSlow(worker, slowness);
    }
  }

  private void logSlow(String worker, double slowness) {
    LogEvent.WORKER_SLOW.log(
        log.get(),
        worker,
        Math.rint(10 * slowness) / 10,
        isElastic
            ? "it sits out, and is tried again later"
            : "the others wait for it, so that the search can be repeated");
  }

  /**
   * Returns the work of each worker.
   *
   * @param equal the workers that each model has without the spare ones
   */
  public List<Work> lease(
      Task.ModelTraining task, Work.TrainModel work, int workers, int equal, int period, long now) {
    running.put(task.id(), new Start(task, workers, period, now));
    if (task.stage() == Phase.FINALS && Math.min(workers, equal) != loggedSize) {
      loggedSize = Math.min(workers, equal);
      LogEvent.TEAMS_RESIZED.log(log.get(), loggedSize);
    }
    if (workers == 1) {
      return List.of(work);
    }
    if (loggedGradients != (period == DataParallel.EVERY_STEP)) {
      loggedGradients = !loggedGradients;
      LogEvent.AVERAGING_CHANGED.log(log.get(), loggedGradients ? "gradients" : "weights", period);
    }
    return IntStream.range(0, workers)
        .<Work>mapToObj(rank -> work.inTeam(new DataParallel(rank, workers, period)))
        .toList();
  }

  /**
   * Takes a worker's tally. Returns whether another team would train the model sooner.
   *
   * @param wanted the workers that a new lease would get
   * @param equal the same without spare workers
   */
  public boolean shouldChange(
      ModelLease lease, String worker, StepTally tally, int wanted, int equal, long now) {
    Task.ModelTraining task = lease.task();
    int period = Objects.requireNonNull(running.get(task.id())).period();
    speeds
        .add(lease, period, equal, worker, tally, now)
        .ifPresent(slowness -> logSlow(worker, slowness));
    int size = lease.workers().size();
    if (hasSlowMember(lease)) {
      return size > 1 || !lease.free().isEmpty();
    }
    double rest =
        (double) (task.until() - tally.minibatches()) / (task.until() - task.finalist().done());
    double saved =
        1
            - DataParallel.cost(Math.min(wanted, size + lease.free().size()), period)
                / DataParallel.cost(size, period);
    return rest * saved > WORTHWHILE;
  }

  /**
   * Takes note that a model's lease has ended.
   *
   * @param waited how long the holder has waited for the store and its teammates
   * @param isWhole false if the lease has ended early, so that its waiting says nothing of the link
   */
  public void finished(Task task, Duration waited, boolean isWhole, long now) {
    Start start = running.remove(task.id());
    speeds.leaseEnded(now);
    if (start != null && isWhole && isElastic) {
      limit.finished(
          start.workers(),
          start.period(),
          (double) waited.toNanos() / Math.max(1, now - start.time() - waited.toNanos()));
    }
  }

  public void lost(Task task) {
    running.remove(task.id());
  }

  public void left(String worker) {
    speeds.left(worker);
    limit.lift();
  }

  /** The workers of a running lease that ends its model's training; empty for any other task. */
  public Optional<Integer> ofLastLease(Task task) {
    return Optional.ofNullable(running.get(task.id()))
        .filter(start -> start.task().until() == start.task().total())
        .map(Start::workers);
  }
}
