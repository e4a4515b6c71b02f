package org.actornas.worker.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Work;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.ExplainedFailureException;
import org.actornas.worker.engine.UnfitEngineException;
import org.actornas.worker.lease.WorkerAction.Compute;
import org.actornas.worker.lease.WorkerAction.End;
import org.actornas.worker.lease.WorkerAction.GiveBack;
import org.actornas.worker.lease.WorkerAction.Initialize;
import org.actornas.worker.lease.WorkerAction.Pull;
import org.actornas.worker.lease.WorkerAction.Remind;
import org.actornas.worker.lease.WorkerAction.Renew;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** A worker whose engine knows blocks that the store does not. */
class OpenSupernetLeasesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(9);
  private static final OpenSupernet SUPERNET = new OpenSupernet();
  private static final BlockName A = new BlockName("a");
  private static final BlockName B = new BlockName("b");
  private static final BlockName C = new BlockName("c");
  private static final Outcome.Trained TRAINED = new Outcome.Trained(1, 1, 0, SUPERNET.start(0));

  private final Map<String, Runnable> reminders = new HashMap<>();
  private final WorkerCore core =
      new WorkerCore(
          "worker-1",
          new WorkerSettings(TIMEOUT, TIMEOUT, TIMEOUT),
          work -> SUPERNET.touchedBy(work.architectures()),
          () -> 0,
          () -> NOPLogger.NOP_LOGGER);

  @Test
  void a_lease_is_renewed_while_the_engine_makes_its_initial_values() {
    grant(1);
    core.onAnswer(new WeightsProtocol.Unseeded(last(Pull.class).request()));
    assertThat(actions()).singleElement().isInstanceOf(Initialize.class);

    for (int i = 0; i < 5; i++) {
      List.copyOf(reminders.values()).forEach(Runnable::run);
      assertThat(actions()).containsExactly(new Renew(id(1)));
    }
  }

  @Test
  void the_replica_keeps_only_the_pushed_blocks_that_the_store_took() {
    train(begin(1, block(A, 0), block(B, 0)), Map.of(C, 0L), block(B, 0), block(C, -1));

    grant(2);
    Pull pull = last(Pull.class);
    core.onAnswer(new WeightsProtocol.Pulled(pull.request(), List.of(block(B, 4)), 1));

    assertThat(pull.known()).isEqualTo(Map.of(OpenSupernet.EVERY_BLOCK, -1L, A, 0L, C, 0L));
    assertThat(last(Compute.class).base())
        .containsExactlyInAnyOrder(block(A, 0), block(B, 4), block(C, 0));
  }

  @Test
  void an_idle_worker_does_not_retain_what_it_has_pushed() {
    LeasedTask task = begin(1, block(A, 0));

    train(task, Map.of(), block(A, 0));

    assertThat(task.training).isEmpty();
  }

  @Test
  void an_unfit_engine_ends_the_worker_and_uses_up_no_attempt() {
    failWithTwoLeases(new UnfitEngineException("other shapes"));

    assertThat(actions())
        .containsExactly(
            new GiveBack(id(1), "other shapes", true),
            new GiveBack(id(2), "other shapes", true),
            new End(Optional.of("other shapes")));
  }

  @Test
  void the_reason_of_an_explained_failure_is_its_message() {
    failWithTwoLeases(new ExplainedFailureException("the program crashed"));

    assertThat(actions())
        .hasSize(2)
        .hasOnlyElementsOfType(GiveBack.class)
        .startsWith(new GiveBack(id(1), "the program crashed", false));
  }

  @Test
  void no_task_overtakes_an_interrupted_one_and_all_blocks_are_pulled_again() {
    failWithTwoLeases(new CancellationException());
    assertThat(actions())
        .hasSize(2)
        .allMatch(action -> action instanceof GiveBack back && back.lost());

    Objects.requireNonNull(reminders.get("request")).run();
    grant(1);

    assertThat(last(Pull.class).known()).containsOnlyKeys(OpenSupernet.EVERY_BLOCK);
  }

  private void failWithTwoLeases(RuntimeException failure) {
    LeasedTask task = begin(1, block(A, 0));
    grant(2);
    core.onEngineFailed(task, new CompletionException(failure));
  }

  private static BlockValue block(BlockName name, long version) {
    return new BlockValue(name, version, new float[] {1});
  }

  private static Lease.LeaseId id(long task) {
    return new Lease.LeaseId(task, 1, 1);
  }

  private void grant(long task) {
    Work work = new Work.TrainShared(List.of(Architecture.of(0)), SUPERNET.start(0), 1f, 1);
    core.onMessage(new WorkerProtocol.LeaseGranted(new Lease(id(task), TIMEOUT, work, 0, 0)));
  }

  private LeasedTask begin(long task, BlockValue... pulled) {
    grant(task);
    core.onAnswer(new WeightsProtocol.Pulled(last(Pull.class).request(), List.of(pulled), 0));
    return last(Compute.class).task();
  }

  private void train(LeasedTask task, Map<BlockName, Long> taken, BlockValue... changed) {
    core.onTrained(task, new Engine.Training(TRAINED, List.of(), List.of(changed), false));
    core.onAnswer(
        new WeightsProtocol.Pushed(
            last(WorkerAction.Push.class).request(), false, taken, TRAINED, 1));
  }

  private <T> T last(Class<T> type) {
    List<WorkerAction> actions = actions();
    return type.cast(actions.get(actions.size() - 1));
  }

  private List<WorkerAction> actions() {
    List<WorkerAction> actions = new ArrayList<>();
    for (WorkerAction action : core.actions()) {
      if (action instanceof Remind remind) {
        reminders.put(remind.name(), remind.action());
      } else {
        actions.add(action);
      }
    }
    return actions;
  }
}
