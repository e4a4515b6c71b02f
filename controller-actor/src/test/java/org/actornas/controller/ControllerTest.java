package org.actornas.controller;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.actornas.controller.core.ControllerSettings;
import org.actornas.controller.lease.LeaseDesk;
import org.actornas.controller.lease.SmallParallelism;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.controller.schedule.SmallSchedule;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Subject;
import org.actornas.protocol.BufferProtocol;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.ControllerProtocol.GetStatus;
import org.actornas.protocol.ControllerProtocol.RequestWork;
import org.actornas.protocol.ControllerProtocol.Status;
import org.actornas.protocol.ControllerProtocol.WorkDone;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.calls.NativeCalls;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.results.Metric;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the actor's message handling. {@code ControllerCoreTest} tests its logic. */
class ControllerTest {
  private final ActorTestKit kit = ActorTestKit.create();
  private final TestProbe<WorkerProtocol> worker = kit.createTestProbe();
  private final TestProbe<Controller.News> listener = kit.createTestProbe();
  private final TestProbe<Controller.Evaluated> evaluated = kit.createTestProbe();
  private final TestProbe<RecorderProtocol> recorder = kit.createTestProbe();
  private final FakeStrategy strategy = new FakeStrategy(-1);

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void a_search_goes_from_its_first_lease_to_its_saved_end() {
    ActorRef<ControllerProtocol> controller = controller(Optional.empty());

    int tasks = 0;
    while (doOneTask(controller)) {
      tasks++;
    }

    // two epochs, each with one training lease and one step, plus two candidates
    assertThat(tasks).isEqualTo(2 * 2 + 2);
    assertThat(evaluated.receiveMessage().lines()).hasSize(2);
    Standing epoch = listener.expectMessageClass(Controller.EpochFinished.class).standing();
    assertThat(Metric.BUFFER_SIZE.of(epoch)).isEqualTo(5);
    listener.expectMessageClass(Controller.EpochFinished.class);
    assertThat(listener.expectMessageClass(Controller.Ended.class).how())
        .isInstanceOf(SearchEnd.Completed.class);
    listener.expectMessage(new Controller.Saved());
    assertThat(strategy.learned).hasSize(2);
    assertThat(strategy.learned.get(1).remembered()).hasSize(4);
  }

  @Test
  void a_restored_search_continues_from_its_checkpoint() {
    ActorRef<ControllerProtocol> first = controller(Optional.empty());
    doOneTask(first);
    first.tell(new ControllerProtocol.PauseSearch());
    SearchSnapshot saved = lastSave().search();
    listener.expectMessageClass(Controller.Paused.class);
    kit.stop(first);

    doOneTask(controller(Optional.of(saved)));

    assertThat(saved.point().phase()).isEqualTo(Phase.CONTROLLER);
    assertThat(listener.expectMessageClass(Controller.EpochFinished.class).standing().epoch())
        .isEqualTo(1);
  }

  /** Returns a listener that forwards {@code Evaluated} messages to a separate probe. */
  private Behavior<Controller.News> sorting() {
    return Behaviors.receiveMessage(
        news -> {
          if (news instanceof Controller.Evaluated lines) {
            evaluated.ref().tell(lines);
          } else {
            listener.ref().tell(news);
          }
          return Behaviors.same();
        });
  }

  private RecorderProtocol.Save lastSave() {
    RecorderProtocol command = recorder.receiveMessage();
    while (!(command instanceof RecorderProtocol.Save)) {
      command = recorder.receiveMessage();
    }
    return (RecorderProtocol.Save) command;
  }

  @Test
  void the_task_of_a_worker_whose_actor_ends_goes_to_another() {
    ActorRef<ControllerProtocol> controller = controller(Optional.empty());
    TestProbe<WorkerProtocol> dying = kit.createTestProbe();
    ask(controller, "dying", dying);
    Lease lost = dying.expectMessageClass(WorkerProtocol.LeaseGranted.class).lease();
    ask(controller, "w1", worker);

    dying.stop();

    Lease again = worker.expectMessageClass(WorkerProtocol.LeaseGranted.class).lease();
    assertThat(again.taskId()).isEqualTo(lost.taskId());
    assertThat(again.id().attempt()).isEqualTo(2);
  }

  @Test
  void a_policy_that_fails_ends_the_search() {
    ActorRef<ControllerProtocol> controller = controller(new FakeStrategy(0), Optional.empty());
    doOneTask(controller);
    doOneTask(controller);

    SearchEnd end = listener.expectMessageClass(Controller.Ended.class).how();

    assertThat(((SearchEnd.Failed) end).reason())
        .startsWith("the policy failed")
        .contains("out of memory");
    listener.expectMessage(new Controller.Saved());
  }

  @Test
  void the_strategy_is_closed_with_the_actor() {
    ActorRef<ControllerProtocol> controller = controller(Optional.empty());
    TestProbe<Status> status = kit.createTestProbe();
    controller.tell(new GetStatus(status.ref()));
    assertThat(status.receiveMessage().standing().epochs()).isEqualTo(2);

    kit.stop(controller);

    assertThat(strategy.closed).isTrue();
  }

  private static void ask(
      ActorRef<ControllerProtocol> controller, String id, TestProbe<WorkerProtocol> probe) {
    controller.tell(
        new RequestWork(
            new WorkerDescription(id, "cpu", "corpus-1"), Optional.empty(), probe.ref()));
  }

  /** Does a task. Returns false if there is none. */
  private boolean doOneTask(ActorRef<ControllerProtocol> controller) {
    ask(controller, "w1", worker);
    if (!(worker.receiveMessage() instanceof WorkerProtocol.LeaseGranted granted)) {
      return false;
    }
    Lease lease = granted.lease();
    controller.tell(
        new WorkDone(lease.id(), "w1", SmallSchedule.outcome(lease.work()), Duration.ZERO));
    return true;
  }

  private static Behavior<BufferProtocol> buffer() {
    return Behaviors.receive(BufferProtocol.class)
        .onMessage(
            BufferProtocol.Store.class,
            store -> {
              store.replyTo().tell(new BufferProtocol.Stored(store.architectures().size()));
              return Behaviors.same();
            })
        .onMessage(
            BufferProtocol.Sample.class,
            sample -> {
              sample.replyTo().tell(new BufferProtocol.Sampled(Cells.cells(90, sample.count())));
              return Behaviors.same();
            })
        .onMessage(
            BufferProtocol.TakeSnapshot.class,
            take -> {
              take.replyTo().tell(BufferSnapshot.EMPTY);
              return Behaviors.same();
            })
        .build();
  }

  private static Behavior<WeightsProtocol> store() {
    return Behaviors.receive(WeightsProtocol.class)
        .onMessage(
            WeightsProtocol.TakeSnapshot.class,
            take -> {
              take.replyTo().tell(new WeightsSnapshot(0, List.of(), Map.of()));
              return Behaviors.same();
            })
        .build();
  }

  /** A recorder that reports success for each checkpoint. */
  private Behavior<RecorderProtocol> recording() {
    return Behaviors.receiveMessage(
        command -> {
          recorder.ref().tell(command);
          if (command instanceof RecorderProtocol.Save save) {
            // does not block, because the partners may have stopped at the end of a test
            var _ =
                save.policy()
                    .thenCompose(policy -> save.buffer())
                    .thenCompose(buffer -> save.weights())
                    .thenRun(
                        () ->
                            save.replyTo().tell(new RecorderProtocol.SaveEnded(Optional.empty())));
          }
          return Behaviors.same();
        });
  }

  private ActorRef<ControllerProtocol> controller(Optional<SearchSnapshot> saved) {
    return controller(strategy, saved);
  }

  private ActorRef<ControllerProtocol> controller(
      FakeStrategy policy, Optional<SearchSnapshot> saved) {
    return kit.spawn(
        Controller.create(
            new ControllerSettings(
                SmallSchedule.of(2, 3, 1, 2, new SearchSettings.Candidates(2, 1, 0)),
                true,
                0,
                new Subject(
                    Objectives.PERPLEXITY,
                    id -> new StreamCursor(id, 0, new float[0]),
                    OptionalDouble.of(2000),
                    Optional.empty(),
                    List.of(),
                    ResultRules.USUAL,
                    new FinalsRules(new FinalsPlan.Limits(1, 0.2f, 8, 1000), Variants.NONE)),
                new LeaseDesk.Rules(
                    "corpus-1",
                    Duration.ofMinutes(1),
                    SmallParallelism.of(0, 0, false, 1000),
                    3,
                    5),
                new ControllerSettings.Checkpoints(Duration.ofMinutes(1), Duration.ofMinutes(5)),
                Optional.empty()),
            1,
            saved,
            List.of(),
            new Controller.Partners(
                new NativeCalls<>(() -> policy, Runnable::run),
                kit.spawn(store()),
                kit.spawn(buffer()),
                kit.spawn(recording()),
                kit.spawn(sorting()),
                Optional.empty(),
                false),
            System::nanoTime));
  }
}
