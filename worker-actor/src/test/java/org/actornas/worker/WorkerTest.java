package org.actornas.worker;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.ControllerProtocol.RenewLease;
import org.actornas.protocol.ControllerProtocol.RequestWork;
import org.actornas.protocol.ControllerProtocol.WithdrawRequest;
import org.actornas.protocol.ControllerProtocol.WorkDone;
import org.actornas.protocol.ControllerProtocol.WorkFailed;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.WorkerProtocol.Dismissed;
import org.actornas.protocol.WorkerProtocol.LeaseGranted;
import org.actornas.protocol.WorkerProtocol.SearchEnded;
import org.actornas.protocol.WorkerProtocol.WorkerRejected;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.calls.NativeCalls;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.tensorflow.Compilations;
import org.actornas.worker.engine.EdgeBlocks;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.lease.WorkerSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests the actor's message handling. {@code WorkerCoreTest} tests its logic. */
class WorkerTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(9);
  private static final Architecture CELL = Architecture.of(0, 0, 1, 1, 2);
  private static final WorkerDescription DESCRIPTION =
      new WorkerDescription("worker-1", "cpu", "corpus-1");
  private static final Lease TRAINING =
      lease(new Work.TrainShared(List.of(CELL), new StreamCursor(0, 0, new float[0]), 20f, 1));

  private final FakeEngine engine = new FakeEngine();
  private final AtomicLong clock = new AtomicLong();
  private final AtomicLong progress = new AtomicLong();
  private final BusyTime busy = new BusyTime();
  private final BlockingQueue<Runnable> nativeThread = new LinkedBlockingQueue<>();
  private ActorTestKit kit;
  private ManualTime time;
  private TestProbe<ControllerProtocol> controller;
  private TestProbe<WeightsProtocol> store;
  private TestProbe<Worker.Rejection> owner;
  private ActorRef<WorkerProtocol> worker;

  @BeforeEach
  void start() {
    // only the no-argument create() loads application-test.conf automatically
    kit =
        ActorTestKit.create(
            ManualTime.config().withFallback(ConfigFactory.load("application-test")));
    time = ManualTime.get(kit.system());
    controller = kit.createTestProbe();
    store = kit.createTestProbe();
    owner = kit.createTestProbe();
    worker = spawn(false);
    controller.expectMessage(new RequestWork(DESCRIPTION, Optional.empty(), worker));
  }

  private ActorRef<WorkerProtocol> spawn(boolean warmsUp) {
    return kit.spawn(
        Worker.create(
            DESCRIPTION,
            new WorkerSettings(TIMEOUT, Duration.ofMillis(500), Duration.ofMillis(800), warmsUp),
            new Worker.Partners(
                controller.ref(),
                store.ref(),
                new NativeCalls<>(() -> engine, nativeThread::add),
                new Worker.Meters(progress, busy, any -> 0, false),
                work -> EdgeBlocks.touchedBy(work.architectures()),
                owner.ref(),
                clock::get)));
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void training_is_pushed_to_the_store_and_reported_to_the_controller() {
    worker.tell(new LeaseGranted(TRAINING));
    List<BlockValue> pulled = answerPull();
    nextCall().run();

    controller.expectMessage(
        // requests the next task early
        new RequestWork(DESCRIPTION, Optional.of(TRAINING.id()), worker));
    Push push = store.expectMessageClass(Push.class);
    assertThat(engine.installed).isEqualTo(pulled);
    assertThat(push.taskId()).isEqualTo(1);
    assertThat(push.workerId()).isEqualTo("worker-1");
    assertThat(push.deltas()).extracting(BlockDelta::name).containsExactly(pulled.get(0).name());
    push.replyTo().tell(new Pushed(push.request(), true, Map.of(), push.outcome(), 10));
    controller.expectMessage(
        new WorkDone(TRAINING.id(), "worker-1", push.outcome().withoutCarry(), Duration.ZERO));
  }

  @Test
  void a_result_reports_the_compiling_in_its_lease_but_not_that_before_the_first_request() {
    engine.during =
        () -> Compilations.during(() -> clock.addAndGet(Duration.ofSeconds(70).toNanos()));
    worker = spawn(true);
    nextCall().run();
    controller.expectMessage(new RequestWork(DESCRIPTION, Optional.empty(), worker));
    assertThat(clock).hasValue(Duration.ofSeconds(70).toNanos());

    worker.tell(new LeaseGranted(TRAINING));
    answerPull();
    nextCall().run();
    controller.expectMessageClass(RequestWork.class);
    Push push = store.expectMessageClass(Push.class);
    push.replyTo().tell(new Pushed(push.request(), true, Map.of(), push.outcome(), 10));

    assertThat(controller.expectMessageClass(WorkDone.class).compiling()).hasSeconds(70);
  }

  @Test
  void an_empty_store_is_seeded_from_the_engines_thread_and_then_pulled() {
    worker.tell(new LeaseGranted(TRAINING));
    WeightsProtocol.Pull pull = store.expectMessageClass(WeightsProtocol.Pull.class);
    pull.replyTo().tell(new WeightsProtocol.Unseeded(pull.request()));
    nextCall().run();

    WeightsProtocol.Seed seed = store.expectMessageClass(WeightsProtocol.Seed.class);
    seed.replyTo().tell(new WeightsProtocol.Seeded(seed.request()));
    List<BlockValue> pulled = answerPull();
    nextCall().run();

    assertThat(seed.blocks()).isEqualTo(engine.initialValues());
    assertThat(engine.installed).isEqualTo(pulled);
  }

  @Test
  void training_continues_with_the_carry_that_the_store_sends() {
    worker.tell(new LeaseGranted(TRAINING));
    answerPull();

    nextCall().run();

    assertThat(engine.carry).containsExactly(7f);
  }

  @Test
  void evaluations_are_reported_with_the_version_of_the_store() {
    for (Work work : List.of(new Work.Evaluate(List.of(CELL), 0), new Work.Score(List.of(CELL)))) {
      worker.tell(new LeaseGranted(lease(work)));
      answerPull();
      nextCall().run();
      controller.expectMessageClass(RequestWork.class);
      double perplexity = work instanceof Work.Score ? 60 : 50;
      controller.expectMessage(
          new WorkDone(
              lease(work).id(),
              "worker-1",
              new Outcome.Evaluated(List.of(Objective.PERPLEXITY.report(perplexity, 1)), 100, 9),
              Duration.ZERO));
    }
  }

  @Test
  void each_computed_lease_is_logged() {
    worker.tell(new LeaseGranted(lease(new Work.Score(List.of(CELL)))));
    answerPull();

    LoggingTestKit.debug("lease-done")
        .withLoggerName(Worker.class.getName())
        .expect(
            kit.system(),
            () -> {
              nextCall().run();
              return controller.receiveMessage();
            });
  }

  @Test
  void the_lease_of_a_program_is_logged_without_tokens_and_loss() {
    assertThat(leaseDoneOf(listener -> progress.addAndGet(2)))
        .containsEntry("tokens", 0L)
        .containsEntry("loss", "none");
  }

  @Test
  void a_stopped_trial_is_logged_with_its_time() {
    Map<String, Object> done =
        leaseDoneOf(
            listener -> {
              listener.reached(0, Report.of(1, List.of()));
              listener.nearlyDone();
              controller.expectMessageClass(RequestWork.class);
              time.timePasses(Duration.ofMillis(100));
              Lease.LeaseId lease =
                  controller.expectMessageClass(ControllerProtocol.ReachedRung.class).lease();
              clock.addAndGet(Duration.ofSeconds(3).toNanos());
              worker.tell(new WorkerProtocol.StopEvaluation(lease));
              throw new CancellationException();
            });

    assertThat(done).containsEntry("seconds", 3.0).containsEntry("loss", "none");
  }

  /** Runs a program as a trial, and returns the values of its event. */
  private Map<String, Object> leaseDoneOf(Consumer<Engine.Listener> program) {
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    Logger logger = (Logger) LoggerFactory.getLogger(Worker.class);
    logger.addAppender(logged);
    engine.program = Optional.of(program);
    worker.tell(new LeaseGranted(lease(new Work.Evaluate(List.of(CELL), 0))));
    answerPull();
    CompletableFuture.runAsync(nextCall()).join(); // the worker may interrupt this thread
    controller.expectMessageClass(WorkDone.class);
    logger.detachAppender(logged);
    return logged.list.stream()
        .filter(event -> event.getMessage().equals("lease-done"))
        .flatMap(event -> event.getKeyValuePairs().stream())
        .collect(Collectors.toMap(pair -> pair.key, pair -> pair.value));
  }

  @Test
  void the_time_of_a_computation_is_known_while_it_runs_and_afterwards() {
    List<Long> seen = new ArrayList<>();
    engine.during =
        () -> {
          clock.set(140);
          seen.add(busy.nanos(140));
        };
    clock.set(100);
    worker.tell(new LeaseGranted(TRAINING));
    answerPull();

    nextCall().run();

    assertThat(seen).containsExactly(40L);
    assertThat(busy.nanos(1000)).isEqualTo(40);
  }

  @Test
  void a_failure_of_the_engine_is_logged_and_the_worker_requests_work_after_the_delay() {
    engine.fails = true;
    worker.tell(new LeaseGranted(TRAINING));
    answerPull();

    LoggingTestKit.warn("worker-failed")
        .expect(
            kit.system(),
            () -> {
              nextCall().run();
              return null;
            });

    controller.expectMessage(
        new WorkFailed(
            TRAINING.id(), "worker-1", "java.lang.IllegalStateException: device lost", false));
    time.timePasses(Duration.ofMillis(500));
    controller.expectMessage(new RequestWork(DESCRIPTION, Optional.empty(), worker));
  }

  @Test
  void the_time_of_a_lease_that_is_given_back_is_no_wait() {
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    Logger logger = (Logger) LoggerFactory.getLogger(Worker.class);
    logger.addAppender(logged);
    engine.fails = true;
    worker.tell(new LeaseGranted(TRAINING));
    answerPull();
    clock.addAndGet(Duration.ofSeconds(7).toNanos());
    nextCall().run();
    controller.expectMessageClass(WorkFailed.class);
    time.timePasses(Duration.ofMillis(500));
    controller.expectMessageClass(RequestWork.class);
    clock.addAndGet(Duration.ofSeconds(2).toNanos());

    worker.tell(new LeaseGranted(lease(new Work.Score(List.of(CELL)))));
    answerPull();
    nextCall().run();
    controller.expectMessageClass(RequestWork.class);
    controller.expectMessageClass(WorkDone.class);

    logger.detachAppender(logged);
    assertThat(logged.list)
        .filteredOn(event -> event.getMessage().equals("lease-done"))
        .singleElement()
        .satisfies(
            event ->
                assertThat(event.getKeyValuePairs())
                    .anyMatch(pair -> pair.key.equals("wait_seconds") && pair.value.equals(2.0)));
  }

  @Test
  void a_lease_is_renewed_while_the_engine_computes() {
    worker.tell(new LeaseGranted(TRAINING));
    answerPull();
    nextCall();

    time.timePasses(TIMEOUT.dividedBy(3));

    controller.expectMessage(new RenewLease(TRAINING.id(), "worker-1", worker));
  }

  @Test
  void the_engine_is_closed_after_its_last_call() {
    worker.tell(new LeaseGranted(TRAINING));
    answerPull();
    Runnable computing = nextCall();

    worker.tell(new SearchEnded());

    controller.expectTerminated(worker);
    assertThat(engine.isClosed).isFalse();
    computing.run();
    nextCall().run();
    assertThat(engine.isClosed).isTrue();
  }

  @Test
  void the_owner_learns_why_the_controller_rejects_the_worker() {
    worker.tell(new WorkerRejected("another corpus"));

    owner.expectMessage(new Worker.Rejection("worker-1", "another corpus"));
    controller.expectTerminated(worker);
  }

  @Test
  void a_drained_worker_ends() {
    Worker.drain(worker);
    controller.expectMessage(new WithdrawRequest("worker-1", Optional.empty(), worker));

    worker.tell(new Dismissed());

    controller.expectTerminated(worker);
  }

  /** Answers a pull with its first block. */
  private List<BlockValue> answerPull() {
    Pull pull = store.expectMessageClass(Pull.class);
    List<BlockValue> blocks =
        EdgeBlocks.blocks().entrySet().stream()
            .filter(block -> pull.known().getOrDefault(block.getKey(), 0L) < 0)
            .map(block -> new BlockValue(block.getKey(), 5, new float[block.getValue().size()]))
            .toList();
    Optional<StreamCursor> cursor =
        pull.cursor().stream().mapToObj(id -> new StreamCursor(id, 0, new float[] {7})).findAny();
    pull.replyTo().tell(new Pulled(pull.request(), blocks, 9, cursor));
    return blocks;
  }

  private Runnable nextCall() {
    try {
      Runnable call = nativeThread.poll(30, TimeUnit.SECONDS);
      assertThat(call).as("a call of the engine").isNotNull();
      return call;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Lease lease(Work work) {
    return new Lease(new Lease.LeaseId(1, 1, 1), TIMEOUT, work, 0, 0);
  }

  /** Trains the first block only. */
  private static final class FakeEngine implements Engine {
    private List<BlockValue> installed = List.of();
    private float[] carry = {};
    private Optional<Consumer<Listener>> program = Optional.empty();
    private boolean fails;
    private Runnable during = () -> {};
    private boolean isClosed;

    @Override
    public List<BlockValue> initialValues() {
      return List.of(new BlockValue(OpenSupernet.DESCRIPTION, 0, new float[] {3}));
    }

    @Override
    public void warmUp() {
      during.run();
    }

    @Override
    public void install(List<BlockValue> blocks) {
      installed = blocks;
    }

    @Override
    public Training train(Work.TrainShared work, List<BlockValue> base, Listener listener) {
      carry = work.cursor().carry();
      during.run();
      if (fails) {
        throw new IllegalStateException("device lost");
      }
      listener.nearlyDone();
      BlockValue block = base.get(0);
      return new Training(
          new Outcome.Trained(4, 1, 0, new StreamCursor(0, 30, new float[] {1})),
          List.of(new BlockDelta(block.name(), block.version(), block.values())),
          List.of(block),
          false);
    }

    @Override
    public Outcome.Evaluated evaluate(Work.Evaluate work, long version, Listener listener) {
      if (program.isPresent()) {
        program.get().accept(listener);
        return Outcome.Evaluated.of(List.of(Report.of(1, List.of())));
      }
      listener.nearlyDone();
      return new Outcome.Evaluated(List.of(Objective.PERPLEXITY.report(50, 1)), 100, version);
    }

    @Override
    public Outcome.Evaluated score(Work.Score work, long version, Listener listener) {
      listener.nearlyDone();
      return new Outcome.Evaluated(List.of(Objective.PERPLEXITY.report(60, 1)), 100, version);
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }
}
