package org.actornas.controller.scaling;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.actornas.controller.task.Task;
import org.actornas.protocol.work.Work;

/**
 * The workers that have the shared weights, and how fast they are. If only some workers are useful,
 * the same ones get all tasks, because any other would first have to pull the weights. Times are
 * nanoseconds from a monotonic clock.
 */
final class WorkerSpeeds {
  /** Shorter delays are usual on a network, and in a garbage collection. */
  private static final Duration JITTER = Duration.ofMillis(500);

  /** An evaluation may wait for another one, and a race varies in length. */
  private static final double PATIENCE = 4;

  private final Set<String> members = new HashSet<>();

  private final Map<String, Paces> paces = new HashMap<>();

  /** The latest lease of each unfinished task. */
  private final Map<Long, Start> starts = new HashMap<>();

  private final Map<String, Long> lastResults = new HashMap<>();

  private record Start(String worker, long time) {}

  Paces training() {
    return paces(Work.TrainShared.KIND);
  }

  Paces evaluating() {
    return paces(Work.Evaluate.KIND);
  }

  private Paces paces(String kind) {
    // A single evaluation says little, because architectures differ in size.
    return paces.computeIfAbsent(
        kind, any -> kind.equals(Work.Evaluate.KIND) ? new Paces(3, 15) : new Paces(1, 2));
  }

  boolean has(String worker) {
    return members.contains(worker);
  }

  /** Whether a worker is among this many that have the weights, or can join them. */
  boolean hasRoomFor(String worker, int size) {
    return has(worker) || members.size() < size;
  }

  /** Evaluations are short, so they show soonest that a worker has become slow or fast. */
  boolean isSlow(String worker) {
    return latest(worker).isSlow(worker);
  }

  /** How many times as long as usual a worker takes. */
  double slowness(String worker) {
    return latest(worker).of(worker) / latest(worker).usual();
  }

  private Paces latest(String worker) {
    return evaluating().of(worker) > 0 ? evaluating() : training();
  }

  /**
   * Whether the others would finish the waiting evaluations before this worker finishes one more.
   */
  boolean wouldDelay(String worker, int waiting) {
    long held = starts.values().stream().filter(start -> start.worker().equals(worker)).count();
    return evaluating().isSlow(worker)
        && (double) (held + 1) * evaluating().overtakes(worker) >= waiting;
  }

  void leased(Task task, String worker, long now) {
    members.add(worker);
    starts.put(task.id(), new Start(worker, now));
  }

  /**
   * Returns how long the worker has needed; empty if it was not the last to get the task, or has
   * compiled.
   *
   * @param transfer how long it has waited for the store
   */
  OptionalLong finished(
      Task task, String worker, Duration transfer, boolean hasCompiled, long now) {
    Start start = starts.remove(task.id());
    Long before = lastResults.put(worker, now);
    if (start == null || !start.worker().equals(worker) || hasCompiled) {
      return OptionalLong.empty();
    }
    // a lease arrives while its worker finishes the one before
    long took =
        Math.max(1, Math.min(now - start.time(), before == null ? Long.MAX_VALUE : now - before));
    // the first evaluations after a round wait for its changes, however fast their worker is
    if (task instanceof Task.Training || 4 * transfer.toNanos() < took) {
      paces(task.kind()).add(worker, (double) took / task.architectures().size());
    }
    return OptionalLong.of(took);
  }

  /** Notes that a lease has taken at least until now, because its result may never count. */
  void overtaken(Task task, long now) {
    Start start = starts.get(task.id());
    if (start != null) {
      double pace = (double) (now - start.time()) / task.architectures().size();
      paces(task.kind()).add(start.worker(), pace);
    }
  }

  /** Frees the place of the worker that has lost a task. */
  void lost(Task task) {
    Start start = starts.remove(task.id());
    if (start != null) {
      members.remove(start.worker());
    }
  }

  void left(String worker) {
    members.remove(worker);
    lastResults.remove(worker);
    paces.values().forEach(each -> each.forget(worker));
  }

  /**
   * Returns when a leased task is overdue; empty until a task of its kind is done.
   *
   * @param transfer the usual wait for the store in a lease of training
   */
  OptionalLong due(Task task, double transfer) {
    Start start = starts.get(task.id());
    double usual = paces(task.kind()).usual() * task.architectures().size();
    if (start == null || usual == 0) {
      return OptionalLong.empty();
    }
    double allowed =
        task instanceof Task.Training
            ? ElasticRound.PATIENCE * usual
            : PATIENCE * usual + 2 * transfer;
    return OptionalLong.of(start.time() + (long) allowed + JITTER.toNanos());
  }

  /** Ends an epoch. Slow workers give up their places, and so do any beyond this size. */
  void epochEnded(int size) {
    paces.values().forEach(Paces::epochEnded);
    for (String worker : evaluating().slowWorkers()) {
      members.remove(worker);
      // Otherwise a slow worker would get a lease of training that another one must repeat.
      double guess = training().usual() * evaluating().of(worker) / evaluating().usual();
      if (guess > training().of(worker)) {
        training().forget(worker);
        training().add(worker, guess);
      }
    }
    evaluating().slowWorkers().forEach(evaluating()::forget); // they may recover
    members.stream()
        .sorted(Comparator.comparingDouble(evaluating()::of).thenComparing(worker -> worker))
        .skip(size)
        .toList()
        .forEach(members::remove);
  }
}
