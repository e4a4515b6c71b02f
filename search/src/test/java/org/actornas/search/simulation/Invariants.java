package org.actornas.search.simulation;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.controller.schedule.SearchSchedule;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.search.simulation.SimulatedCore.Checkpoint;

/** Checks the invariants of a running search, of each checkpoint, and of the final checkpoint. */
final class Invariants {
  private Invariants() {}

  /**
   * Checks that expired leases are revoked and that the limit on concurrent training holds.
   *
   * @param isRenewed whether a lease was granted or renewed within its timeout
   */
  static void checkLeases(
      SearchPlan plan, List<WorkerStatus> workers, Predicate<LeaseId> isRenewed) {
    List<WorkerStatus.HeldLease> held =
        workers.stream().flatMap(worker -> worker.lease().stream()).toList();
    InvariantViolation.unless(
        held.stream().allMatch(lease -> isRenewed.test(lease.id())), "an overdue lease: %s", held);
    int limit = plan.settings().leases().parallelism().limit();
    long training = held.stream().filter(lease -> lease.kind().equals("train-shared")).count();
    InvariantViolation.unless(limit == 0 || training <= limit, "too many train: %s", workers);
  }

  /**
   * Checks that a training task began where the previous task on the same cursor ended.
   *
   * @param lastPushes the store's ledger before this task's push
   */
  static void checkCursor(StreamCursor begin, Map<Long, Outcome.Trained> lastPushes) {
    List<StreamCursor> standing =
        lastPushes.values().stream()
            .map(Outcome.Trained::next)
            .filter(cursor -> cursor.id() == begin.id())
            .toList();
    InvariantViolation.unless(
        standing.isEmpty() ? begin.carry().length == 0 : standing.equals(List.of(begin)),
        "a task begins at %s, but its cursor stands at %s",
        begin,
        standing);
  }

  /** Checks that the parts of a checkpoint belong together. */
  static void check(SearchPlan plan, Checkpoint saved) {
    SearchSchedule state = plan.restored(saved.search());
    same("restored search", state.snapshot().after(saved.search().effort()), saved.search());
    same("version of the policy", saved.policyVersion(), state.progress().policy().version());
    same("size of the buffer", saved.buffer().entries().size(), state.progress().bufferSize());
    same(
        "recorded epochs",
        saved.epochs(),
        IntStream.rangeClosed(1, state.progress().epochsDone()).boxed().toList());
    Map<Long, Outcome.Trained> pushes = saved.weights().lastPushes();
    long ahead = state.openTasks().stream().filter(task -> pushes.containsKey(task.id())).count();
    same("pushes", saved.weights().version(), state.weightsVersion() + ahead);
    saved.history().stream()
        .filter(line -> line.stage() != Phase.RETRAINING)
        .forEach(line -> checkEvaluation(plan, line));
    Map<Long, Long> linesOfSteps =
        saved.history().stream()
            .filter(line -> line.stage() == Phase.CONTROLLER)
            .collect(Collectors.groupingBy(Trial::step, Collectors.counting()));
    linesOfSteps.forEach(
        (step, lines) ->
            same(
                "lines of step " + step,
                lines,
                (long) plan.search().controller().architecturesPerStep()));
    same(
        "scored candidates",
        saved.history().stream().filter(line -> line.stage() == Phase.DERIVATION).toList(),
        state.scored());
  }

  /** Checks that a cell was evaluated with weights that include all earlier training. */
  private static void checkEvaluation(SearchPlan plan, Trial line) {
    long version = line.origin().weightsVersion();
    same(
        "perplexity of a cell",
        Objectives.PERPLEXITY.of(line),
        SearchPlan.perplexity(line.architecture(), version));
    if (!plan.isOverlapped() || line.stage() == Phase.DERIVATION) {
      same("version of the weights", version, (long) line.epoch() * plan.trainingTasks());
    }
  }

  /** Checks that the search is complete, and that each task has taken effect once. */
  static void checkEnd(SearchPlan plan, Checkpoint saved) {
    SearchSchedule state = plan.restored(saved.search());
    int steps = plan.search().epochs() * plan.search().controller().steps();
    same("phase", state.phase(), Phase.DONE);
    same(
        "steps that the policy has learned from",
        state.progress().policy().baseline().rewards(),
        (long) steps);
    same(
        "candidates",
        state.scored().stream().map(Trial::step).sorted().toList(),
        IntStream.range(0, plan.search().candidates().count())
            .mapToObj(step -> (long) step)
            .toList());
    long distinct = state.scored().stream().map(Trial::architecture).distinct().count();
    same(
        "candidates trained from scratch",
        saved.history().stream().filter(line -> line.stage() == Phase.RETRAINING).count(),
        Math.min(plan.search().candidates().retrained(), distinct));
    // Each task took effect exactly once: every task changed the weights, and the number of pushes
    // equals the number of tasks.
    same("pushes", saved.weights().version(), (long) plan.search().epochs() * plan.trainingTasks());
    float[] trained =
        saved.weights().blocks().stream()
            .collect(Collectors.toMap(BlockValue::name, Function.identity()))
            .get(SimulatedCore.TRAINED)
            .values();
    for (int minibatch = 0; minibatch < plan.minibatches(); minibatch++) {
      InvariantViolation.unless(
          trained[minibatch] > 0, "minibatch %d has not moved the weights", minibatch);
    }
  }

  private static void same(String what, Object found, Object expected) {
    InvariantViolation.unless(
        found.equals(expected), "%s: %s instead of %s", what, found, expected);
  }
}
