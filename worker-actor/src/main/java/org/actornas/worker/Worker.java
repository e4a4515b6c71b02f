package org.actornas.worker;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.calls.NativeCalls;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Work;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.tensorflow.Compilations;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.lease.LeasedTask;
import org.actornas.worker.lease.TaskListener;
import org.actornas.worker.lease.WorkerAction;
import org.actornas.worker.lease.WorkerCore;
import org.actornas.worker.lease.WorkerSettings;

/**
 * An actor that trains and evaluates architectures on one device. The actor reports events to
 * {@link WorkerCore} and carries out the resulting actions.
 */
public final class Worker extends AbstractBehavior<Worker.Command> {
  private static final Duration FIRST_LINE = Duration.ofSeconds(10);
  private static final Duration LINE_INTERVAL = Duration.ofSeconds(30);

  /**
   * Counters that other threads read.
   *
   * @param progress a number that the engine increases while it computes
   * @param busy the time spent in engine calls, without their waiting for a team
   * @param toTokens converts the progress to tokens; to 0 if the engine reads none
   * @param runsTrials whether each evaluation is a trial of a program
   */
  public record Meters(
      AtomicLong progress, BusyTime busy, LongUnaryOperator toTokens, boolean runsTrials) {

    long tokens() {
      return toTokens.applyAsLong(progress.get());
    }
  }

  /**
   * The actors and the engine that a worker uses.
   *
   * @param engine the engine's call queue, which the worker closes when it stops
   * @param blocksOf returns the shared weight blocks that a lease needs
   * @param owner the actor to notify if the worker is rejected
   * @param nanoTime a monotonic clock
   */
  public record Partners(
      ActorRef<ControllerProtocol> controller,
      ActorRef<WeightsProtocol> store,
      NativeCalls<? extends Engine> engine,
      Meters meters,
      Function<Work, List<BlockName>> blocksOf,
      ActorRef<Rejection> owner,
      LongSupplier nanoTime) {}

  /**
   * Tells the owner that this worker has stopped, because the controller rejected it or its engine
   * does not fit the search. A new worker would fail in the same way.
   */
  public record Rejection(String workerId, String reason) {}

  sealed interface Command {}

  private record Received(WorkerProtocol message) implements Command {}

  private record Answered(WeightsProtocol.Answer answer) implements Command {}

  private record Drain() implements Command {}

  private record LineDue() implements Command {}

  private record Due(Runnable reminder) implements Command {}

  private record FromEngine(Consumer<WorkerCore> event) implements Command {}

  private record Meets(Consumer<WorkerCore> event, CompletableFuture<List<BlockDelta>> mean)
      implements Command {}

  private record WarmedUp() implements Command {}

  private record Compiled(long nanos) implements Command {}

  private record Initialized(LeasedTask task, List<BlockValue> blocks) implements Command {}

  private record Trained(LeasedTask task, Engine.Training training, Effort effort, Duration moving)
      implements Command {}

  private record Evaluated(LeasedTask task, Outcome.Evaluated outcome, double loss, Effort effort)
      implements Command {}

  /**
   * The start time, end time and token count of a task. Times come from {@link Partners#nanoTime}.
   */
  private record Effort(long began, long ended, long tokens) {}

  /** The engine has failed or was interrupted. */
  private record EngineFailed(LeasedTask task, Throwable failure, Effort effort)
      implements Command {}

  private final TimerScheduler<Command> timers;
  private final WorkerDescription description;
  private final Partners partners;
  private final ActorRef<WorkerProtocol> self;
  private final ActorRef<WeightsProtocol.Answer> storeReplies;
  private final WorkerCore core;
  private final TransferTime transfer = new TransferTime();
  private final WorkLog workLog;

  /** The mean that the engine has waited for last. */
  private CompletableFuture<List<BlockDelta>> mean = new CompletableFuture<>();

  /** When the engine finished its last task; initially, when the worker started. */
  private long idleSince;

  /** How long the engine has waited for the compiler since the last result. */
  private Duration compiling = Duration.ZERO;

  private Worker(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      WorkerDescription description,
      WorkerSettings settings,
      Partners partners) {
    super(context);
    context.setLoggerName(Worker.class);
    this.timers = timers;
    this.description = description;
    this.partners = partners;
    this.self = context.getSelf().unsafeUpcast();
    this.storeReplies = context.messageAdapter(WeightsProtocol.Answer.class, Answered::new);
    this.core =
        new WorkerCore(
            description.id(),
            settings,
            partners.blocksOf(),
            partners.meters().progress()::get,
            context::getLog);
    this.idleSince = partners.nanoTime().getAsLong();
    this.workLog = new WorkLog(description.id(), partners.meters(), idleSince);
    timers.startTimerWithFixedDelay(new LineDue(), FIRST_LINE, LINE_INTERVAL);
    act();
  }

  /** Creates the actor, which requests work as soon as its engine is warm. */
  public static Behavior<WorkerProtocol> create(
      WorkerDescription description, WorkerSettings settings, Partners partners) {
    Behavior<Command> worker =
        Behaviors.withTimers(
            timers ->
                Behaviors.setup(
                    context -> {
                      Worker actor = new Worker(context, timers, description, settings, partners);
                      return Behaviors.withMdc(
                          Command.class, message -> actor.logContext(message), actor);
                    }));
    return Behaviors.transformMessages(
        WorkerProtocol.class,
        worker,
        messages -> messages.match(WorkerProtocol.class, Received::new));
  }

  /**
   * Stops a local worker after it finishes its leased tasks. These include any task that the
   * controller has sent but the worker has not received yet.
   */
  public static void drain(ActorRef<WorkerProtocol> worker) {
    worker.<Object>unsafeUpcast().tell(new Drain());
  }

  /** Returns the logging context for a message: the task id. */
  private Map<String, String> logContext(Command command) {
    if (command instanceof Received received
        && received.message() instanceof WorkerProtocol.LeaseGranted granted) {
      return Map.of("task", Long.toString(granted.lease().taskId()));
    }
    return core.currentTask().map(task -> Map.of("task", Long.toString(task))).orElse(Map.of());
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Received.class, received -> handle(() -> core.onMessage(received.message())))
        .onMessage(Answered.class, answered -> handle(() -> onAnswer(answered.answer())))
        .onMessage(Drain.class, drain -> handle(core::drain))
        .onMessage(LineDue.class, due -> handle(this::logProgress))
        .onMessage(Due.class, due -> handle(due.reminder()))
        .onMessage(FromEngine.class, told -> handle(() -> told.event().accept(core)))
        .onMessage(
            Initialized.class, done -> handle(() -> core.onInitialized(done.task(), done.blocks())))
        .onMessage(WarmedUp.class, _ -> handle(this::onWarmedUp))
        .onMessage(Compiled.class, compiled -> handle(() -> onCompiled(compiled.nanos())))
        .onMessage(Meets.class, meets -> handle(() -> onMeets(meets)))
        .onMessage(Trained.class, done -> handle(() -> onTrained(done)))
        .onMessage(Evaluated.class, done -> handle(() -> onEvaluated(done)))
        .onMessage(EngineFailed.class, failed -> handle(() -> onEngineFailed(failed)))
        .onSignal(PostStop.class, signal -> onPostStop())
        .build();
  }

  private Behavior<Command> handle(Runnable message) {
    message.run();
    return act() ? this : Behaviors.stopped();
  }

  private void onAnswer(WeightsProtocol.Answer answer) {
    transfer.answered(answer.request(), partners.nanoTime().getAsLong());
    core.onAnswer(answer);
  }

  private void onWarmedUp() {
    compiling = Duration.ZERO; // no lease has waited
    idleSince = partners.nanoTime().getAsLong();
    core.onWarmedUp();
  }

  private void onCompiled(long nanos) {
    LogEvent.WORKER_COMPILED.log(getContext().getLog(), description.id(), seconds(nanos));
    compiling = compiling.plusNanos(nanos);
    core.onCompiling(false);
  }

  private Duration takeCompiling() {
    Duration taken = compiling;
    compiling = Duration.ZERO;
    return taken;
  }

  private void onMeets(Meets meets) {
    mean = meets.mean();
    meets.event().accept(core);
  }

  private void onTrained(Trained done) {
    logDone(done.task().lease(), done.effort(), done.training().outcome().loss());
    transfer.add(done.moving());
    core.onTrained(done.task(), done.training());
  }

  private void onEvaluated(Evaluated done) {
    logDone(done.task().lease(), done.effort(), done.loss());
    core.onEvaluated(done.task(), done.outcome());
  }

  private void onEngineFailed(EngineFailed failed) {
    if (failed.task().wasStoppedBy(failed.failure())) {
      logDone(failed.task().lease(), failed.effort(), Double.NaN);
    }
    idleSince = failed.effort().ended();
    core.onEngineFailed(failed.task(), failed.failure());
  }

  private void logDone(Lease lease, Effort effort, double loss) {
    boolean assists = lease.work() instanceof Work.TrainModel work && work.assists();
    LogEvent.LEASE_DONE.log(
        getContext().getLog(),
        lease.taskId(),
        lease.id().attempt(),
        description.id(),
        lease.work().kind(),
        seconds(effort.ended() - effort.began()),
        seconds(effort.began() - idleSince),
        effort.tokens(),
        assists || (effort.tokens() == 0 && Double.isNaN(loss)) ? "none" : loss);
    idleSince = effort.ended();
    workLog.finished(lease.work(), effort.began(), effort.ended(), assists ? Double.NaN : loss);
  }

  private void logProgress() {
    workLog.log(
        getContext().getLog(),
        core.currentWork(),
        core.isCompiling(),
        partners.nanoTime().getAsLong());
  }

  /** Converts to seconds, with millisecond precision. */
  private static double seconds(long nanos) {
    return Duration.ofNanos(nanos).toMillis() / 1000.0;
  }

  private Behavior<Command> onPostStop() {
    if (workLog.hasNews()) {
      logProgress();
    }
    partners.engine().close();
    return this;
  }

  // ---- executing the core's actions

  /** Returns false if the worker must stop. */
  private boolean act() {
    boolean goesOn = true;
    for (WorkerAction action : core.actions()) {
      switch (action) {
        case WorkerAction.End end -> {
          end.rejection()
              .ifPresent(reason -> partners.owner().tell(new Rejection(description.id(), reason)));
          goesOn = false;
        }
        case WorkerAction.Remind remind ->
            timers.startSingleTimer(remind.name(), new Due(remind.action()), remind.delay());
        case WorkerAction.Interrupt _ -> partners.engine().interrupt();
        case WorkerAction.WarmUp _ -> warmUp();
        case WorkerAction.Compute compute -> compute(compute);
        case WorkerAction.Pull pull ->
            ask(
                pull.request(),
                new WeightsProtocol.Pull(
                    pull.request(), pull.known(), pull.cursor(), storeReplies));
        case WorkerAction.Average own ->
            ask(
                own.request(),
                new WeightsProtocol.Average(
                    own.request(), own.meeting(), own.deltas(), storeReplies));
        case WorkerAction.Resume resume -> mean.complete(resume.mean());
        case WorkerAction.Push push -> push(push);
        case WorkerAction.Initialize initialize -> {
          LeasedTask task = initialize.task();
          onEngine(task, engine -> new Initialized(task, engine.initialValues()));
        }
        case WorkerAction.Seed seed ->
            ask(
                seed.request(),
                new WeightsProtocol.Seed(seed.request(), seed.blocks(), storeReplies));
        default -> partners.controller().tell(toController(action));
      }
    }
    return goesOn;
  }

  private ControllerProtocol toController(WorkerAction action) {
    return switch (action) {
      case WorkerAction.Request request ->
          new ControllerProtocol.RequestWork(description, request.currentLease(), self);
      case WorkerAction.Withdraw withdraw ->
          new ControllerProtocol.WithdrawRequest(description.id(), withdraw.currentLease(), self);
      case WorkerAction.Renew renew ->
          new ControllerProtocol.RenewLease(renew.lease(), description.id(), self);
      case WorkerAction.ReportRung reached ->
          new ControllerProtocol.ReachedRung(
              reached.lease(), description.id(), reached.rung(), reached.report(), self);
      case WorkerAction.ReportSteps steps ->
          new ControllerProtocol.StepsTaken(steps.lease(), description.id(), steps.tally(), self);
      case WorkerAction.Report report ->
          new ControllerProtocol.WorkDone(
              report.lease(), description.id(), report.outcome(), transfer.take(), takeCompiling());
      case WorkerAction.GiveBack back ->
          new ControllerProtocol.WorkFailed(
              back.lease(), description.id(), back.reason(), back.lost());
      default -> throw new IllegalArgumentException(action + " is not for the controller");
    };
  }

  private void push(WorkerAction.Push push) {
    Engine.Training training = push.training();
    ask(
        push.request(),
        new WeightsProtocol.Push(
            push.request(),
            push.source(),
            training.deltas(),
            training.advanced(),
            training.outcome(),
            storeReplies));
  }

  private void ask(long request, WeightsProtocol message) {
    transfer.asked(request, partners.nanoTime().getAsLong());
    partners.store().tell(message);
  }

  private void compute(WorkerAction.Compute compute) {

    Work work = compute.work(); // read here, because tasks are not thread-safe
    TaskListener listener =
        new TaskListener(
            compute.task(),
            new EngineMailbox(getContext().getSelf(), partners),
            partners.nanoTime());
    CompilerWaits waits =
        new CompilerWaits(getContext().getSelf(), partners.nanoTime(), Optional.of(listener));
    onEngine(
        compute.task(),
        engine -> Compilations.observed(waits, () -> call(engine, work, compute, listener)));
  }

  private void warmUp() {
    CompilerWaits waits =
        new CompilerWaits(getContext().getSelf(), partners.nanoTime(), Optional.empty());
    Function<Engine, Command> call =
        engine -> {
          engine.warmUp();
          return new WarmedUp();
        };
    getContext()
        .pipeToSelf(
            partners
                .engine()
                .call(
                    engine ->
                        Compilations.observed(
                            waits, () -> measuredCall(engine, call, new AtomicLong()))),
            (_, _) -> new WarmedUp());
  }

  /** Reports the waits for the compiler, on the engine's thread. */
  private static final class CompilerWaits implements Compilations.Observer {
    private final ActorRef<Command> worker;
    private final LongSupplier nanoTime;
    private final Optional<TaskListener> task;
    private long began;

    CompilerWaits(ActorRef<Command> worker, LongSupplier nanoTime, Optional<TaskListener> task) {
      this.worker = worker;
      this.nanoTime = nanoTime;
      this.task = task;
    }

    @Override
    public void compilingBegins() {
      task.ifPresent(TaskListener::stepsPause);
      began = nanoTime.getAsLong();
      worker.tell(new FromEngine(core -> core.onCompiling(true)));
    }

    @Override
    public void compilingEnds() {
      worker.tell(new Compiled(nanoTime.getAsLong() - began));
      task.ifPresent(TaskListener::stepsResume);
    }
  }

  private record EngineMailbox(ActorRef<Command> worker, Partners partners)
      implements TaskListener.Mailbox {

    @Override
    public void tell(Consumer<WorkerCore> event) {
      worker.tell(new FromEngine(event));
    }

    @Override
    public List<BlockDelta> ask(Consumer<WorkerCore> meeting) {
      CompletableFuture<List<BlockDelta>> awaited = new CompletableFuture<>();
      partners.meters().busy().end(partners.nanoTime().getAsLong());
      worker.tell(new Meets(meeting, awaited));
      try {
        return awaited.get();
      } catch (InterruptedException | ExecutionException e) {
        throw new CancellationException("the training was interrupted");
      } finally {
        partners.meters().busy().begin(partners.nanoTime().getAsLong());
      }
    }
  }

  private void onEngine(LeasedTask task, Function<Engine, Command> call) {
    AtomicLong began = new AtomicLong(partners.nanoTime().getAsLong());
    getContext()
        .pipeToSelf(
            partners.engine().call(engine -> measuredCall(engine, call, began)),
            (result, failure) ->
                failure == null ? result : new EngineFailed(task, failure, effort(began.get(), 0)));
  }

  private Command measuredCall(Engine engine, Function<Engine, Command> call, AtomicLong began) {
    began.set(partners.nanoTime().getAsLong());
    partners.meters().busy().begin(began.get());
    try {
      return call.apply(engine);
    } finally {
      partners.meters().busy().end(partners.nanoTime().getAsLong());
    }
  }

  private Command call(
      Engine engine, Work work, WorkerAction.Compute compute, TaskListener listener) {
    long began = partners.nanoTime().getAsLong();
    AtomicLong progress = partners.meters().progress();
    long before = progress.get();
    engine.install(compute.pulled().changed());
    long version = compute.pulled().storeVersion();
    if (work instanceof Work.TrainShared train) {
      Engine.Training training = engine.train(train, compute.base(), listener);
      Duration moving =
          listener.movingIn(Duration.ofNanos(partners.nanoTime().getAsLong() - began));
      return new Trained(compute.task(), training, effort(began, progress.get() - before), moving);
    }
    Outcome.Evaluated outcome = engine.assess(work, version, listener);
    // an engine that reads no tokens increases its progress only to keep its lease
    long tokens = outcome.tokens() == 0 ? 0 : progress.get() - before;
    return new Evaluated(compute.task(), outcome, engine.loss(outcome), effort(began, tokens));
  }

  private Effort effort(long began, long tokens) {
    return new Effort(began, partners.nanoTime().getAsLong(), tokens);
  }
}
