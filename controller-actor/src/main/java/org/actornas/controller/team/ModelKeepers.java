package org.actornas.controller.team;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.actornas.controller.task.Task;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Work;

/**
 * Knows which workers still have each model of the final stage, so that they get its next lease and
 * need not load it. Times are nanoseconds from a monotonic clock.
 */
public final class ModelKeepers {

  /** A holder asks for its next lease within this time of its result. */
  private static final long RETURN_NANOS = Duration.ofSeconds(1).toNanos();

  private final Map<Long, Running> running = new HashMap<>();

  /** The team that has finished the latest lease of each training. */
  private final Map<String, Finished> finished = new HashMap<>();

  /**
   * A model's lease that is under way.
   *
   * @param workers the holder first
   */
  public record Running(LeaseId lease, Task.ModelTraining task, List<String> workers) {}

  private record Finished(List<String> workers, long awaitedUntil) {}

  /** Notes a lease, and returns its works with the leave to continue from a kept model. */
  public List<Work> leased(LeaseId lease, Task task, List<String> workers, List<Work> works) {
    if (!(task instanceof Task.ModelTraining training && training.stage() == Phase.FINALS)) {
      return works;
    }
    running.put(task.id(), new Running(lease, training, workers));
    List<String> keepers = of(task);
    finished.remove(training.work().name());
    return IntStream.range(0, works.size())
        .mapToObj(
            rank ->
                keepers.contains(workers.get(rank))
                    ? ((Work.TrainModel) works.get(rank)).continuing()
                    : works.get(rank))
        .toList();
  }

  public Optional<Running> running(LeaseId lease) {
    return Optional.ofNullable(running.get(lease.taskId()))
        .filter(one -> one.lease().equals(lease));
  }

  /** After several attempts, the saved model may be that of any of their teams. So all load it. */
  public void completed(Task task, long now) {
    Running last = running.remove(task.id());
    if (last != null && last.lease().attempt() == 1) {
      finished.put(last.task().work().name(), new Finished(last.workers(), now + RETURN_NANOS));
    }
  }

  /** The workers that may have the model of a task, the holder first. */
  public List<String> of(Task task) {
    return before(task).map(Finished::workers).orElse(List.of());
  }

  /** Whether the model's holder has reported so recently that its request may be on its way. */
  public boolean awaitsHolder(Task task, long now) {
    return before(task).filter(team -> team.awaitedUntil() - now > 0).isPresent();
  }

  public LongStream deadlines() {
    return finished.values().stream().mapToLong(Finished::awaitedUntil);
  }

  private Optional<Finished> before(Task task) {
    return task instanceof Task.ModelTraining training
        ? Optional.ofNullable(finished.get(training.work().name()))
        : Optional.empty();
  }
}
