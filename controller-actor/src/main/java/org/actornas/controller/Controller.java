package org.actornas.controller;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.actornas.controller.core.ControllerAction;
import org.actornas.controller.core.ControllerCore;
import org.actornas.controller.core.ControllerSettings;
import org.actornas.controller.core.ModelNames;
import org.actornas.controller.core.SearchLog;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.protocol.BufferProtocol;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.ControllerProtocol.ContinueSearch;
import org.actornas.protocol.ControllerProtocol.GetStatus;
import org.actornas.protocol.ControllerProtocol.PauseSearch;
import org.actornas.protocol.ControllerProtocol.ReachedRung;
import org.actornas.protocol.ControllerProtocol.RenewLease;
import org.actornas.protocol.ControllerProtocol.RequestWork;
import org.actornas.protocol.ControllerProtocol.StopSearch;
import org.actornas.protocol.ControllerProtocol.WithdrawRequest;
import org.actornas.protocol.ControllerProtocol.WorkDone;
import org.actornas.protocol.ControllerProtocol.WorkFailed;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.calls.NativeCalls;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Lease;
import org.actornas.runs.results.Effort;
import org.actornas.strategies.proposal.Learned;
import org.actornas.strategies.proposal.ProposalFailedException;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;

/**
 * Leads a search: passes messages to {@link ControllerCore} and carries out the actions that it
 * returns.
 */
public final class Controller extends AbstractBehavior<Controller.Command> {
  private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(500);

  /** How long a stopped search waits for proposals. A user's strategy may take minutes. */
  private static final Duration DRAW_AFTER_STOP = Duration.ofSeconds(2);

  /**
   * The actors that the controller works with.
   *
   * @param strategy the search strategy, which the controller closes when it stops
   * @param names empty to omit the names of choices and models from the log
   * @param mixesCells whether each lease gets the strategy's {@link SearchStrategy#mixture}
   */
  public record Partners(
      NativeCalls<SearchStrategy> strategy,
      ActorRef<WeightsProtocol> store,
      ActorRef<BufferProtocol> buffer,
      ActorRef<RecorderProtocol> recorder,
      ActorRef<News> listener,
      Optional<ModelNames> names,
      boolean mixesCells) {}

  /** An event that the controller reports to its listener. */
  public sealed interface News {}

  /** Architectures were evaluated. */
  public record Evaluated(List<Trial> lines) implements News {}

  /** An epoch has ended. */
  public record EpochFinished(Standing standing, Duration took) implements News {}

  /**
   * The search is over; {@link Saved} follows.
   *
   * @param epochs the number of finished epochs
   * @param effort the cost of the whole search
   */
  public record Ended(SearchEnd how, int epochs, Effort effort) implements News {}

  /** Nothing more will be saved: the final checkpoint is on disk, or the search has failed. */
  public record Saved() implements News {}

  /**
   * The search is paused, and the attempt to save a checkpoint has finished, successfully or not.
   */
  public record Paused(ControllerProtocol.Status status) implements News {}

  /** Messages to this actor. */
  sealed interface Command {}

  /** A message from a worker or a user. */
  private record Received(ControllerProtocol message) implements Command {}

  private record WorkerGone(String workerId, ActorRef<WorkerProtocol> ref) implements Command {}

  private record Tick() implements Command {}

  private record EndDraw() implements Command {}

  private record ShowProgress() implements Command {}

  private record Drawn(List<SampledArchitecture> samples, long policyVersion) implements Command {}

  private record LearnedFrom(Learned results) implements Command {}

  private record Mixed(ActorRef<WorkerProtocol> worker, Lease lease) implements Command {}

  private record PolicyFailed(Throwable cause) implements Command {}

  private record Stored(BufferProtocol.Stored answer) implements Command {}

  private record Remembered(BufferProtocol.Sampled answer) implements Command {}

  private record SaveEnded(RecorderProtocol.SaveEnded answer) implements Command {}

  private final TimerScheduler<Command> timers;
  private final Partners partners;
  private final AtomicBoolean isDrawing = new AtomicBoolean(); // set by the strategy's thread
  private final RunningClock clock;
  private final ControllerCore<ActorRef<WorkerProtocol>> core;

  private Controller(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ControllerSettings settings,
      long term,
      Optional<SearchSnapshot> saved,
      List<Trial> history,
      Partners partners,
      LongSupplier nanoTime) {
    super(context);
    context.setLoggerName(Controller.class);
    this.timers = timers;
    this.partners = partners;
    // Every tick reads the clock. If two readings are half a lease timeout apart,
    // the process must have been suspended.
    this.clock = new RunningClock(nanoTime, settings.leases().leaseTimeout().dividedBy(2));
    this.core =
        new ControllerCore<>(
            settings,
            term,
            saved,
            history,
            new SearchLog(context::getLog, partners.names()),
            now());
    timers.startTimerWithFixedDelay(new Tick(), settings.tick());
    timers.startTimerWithFixedDelay(new ShowProgress(), PROGRESS_INTERVAL);
    act();
  }

  /**
   * The controller's actor. It tells the listener how the search ended, and answers messages until
   * it is stopped.
   *
   * @param term the leadership term
   * @param saved the state to resume from; empty for a new search
   * @param history the lines that a program's evaluations had recorded when the state was saved
   * @param nanoTime a monotonic clock
   */
  public static Behavior<ControllerProtocol> create(
      ControllerSettings settings,
      long term,
      Optional<SearchSnapshot> saved,
      List<Trial> history,
      Partners partners,
      LongSupplier nanoTime) {
    Behavior<Command> controller =
        Behaviors.withTimers(
            timers ->
                Behaviors.setup(
                    context -> {
                      Controller actor =
                          new Controller(
                              context, timers, settings, term, saved, history, partners, nanoTime);
                      return Behaviors.withMdc(
                          Command.class, message -> actor.logContext(message), actor);
                    }));
    return Behaviors.transformMessages(
        ControllerProtocol.class,
        controller,
        messages -> messages.match(ControllerProtocol.class, Received::new));
  }

  /** Returns the fields that are added to each log line while the actor handles a message. */
  private Map<String, String> logContext(Command command) {
    String epoch = Integer.toString(core.epoch());
    if (command instanceof Received received) {
      if (received.message() instanceof WorkDone done) {
        return Map.of("epoch", epoch, "task", Long.toString(done.lease().taskId()));
      } else if (received.message() instanceof WorkFailed failed) {
        return Map.of("epoch", epoch, "task", Long.toString(failed.lease().taskId()));
      } else if (received.message() instanceof ReachedRung reached) {
        return Map.of("epoch", epoch, "task", Long.toString(reached.lease().taskId()));
      }
    }
    return Map.of("epoch", epoch);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onAnyMessage(this::onCommand)
        .onSignal(PostStop.class, signal -> onPostStop())
        .build();
  }

  private long now() {
    return clock.getAsLong();
  }

  private Behavior<Command> onCommand(Command command) {
    switch (command) {
      case Received received -> onReceived(received.message());
      case WorkerGone gone -> core.onWorkerGone(gone.workerId(), gone.ref(), now());
      case Tick _ -> core.onTick(now());
      case EndDraw _ -> onEndDraw();
      case ShowProgress _ -> onShowProgress();
      case Drawn drawn -> core.onDrawn(drawn.samples(), drawn.policyVersion(), now());
      case LearnedFrom learned -> core.onLearned(learned.results(), now());
      case Mixed mixed -> mixed.worker().tell(new WorkerProtocol.LeaseGranted(mixed.lease()));
      case PolicyFailed failed -> onPolicyFailed(failed);
      case Stored stored -> core.onStored(stored.answer().size(), now());
      case Remembered cells -> core.onRemembered(cells.answer().architectures(), now());
      case SaveEnded ended -> onSaveEnded(ended.answer());
    }
    act();
    return this;
  }

  private void onReceived(ControllerProtocol message) {
    switch (message) {
      case RequestWork request ->
          core.onRequest(request.worker(), request.currentLease(), request.replyTo(), now());
      case WithdrawRequest withdrawal ->
          core.onWithdraw(withdrawal.workerId(), withdrawal.currentLease(), withdrawal.replyTo());
      case RenewLease renewal ->
          core.onRenew(renewal.lease(), renewal.workerId(), renewal.replyTo(), now());
      case ReachedRung reached ->
          core.onRung(
              reached.lease(),
              reached.workerId(),
              reached.rung(),
              reached.report(),
              reached.replyTo());
      case ControllerProtocol.StepsTaken steps ->
          core.onSteps(steps.lease(), steps.workerId(), steps.tally(), steps.replyTo(), now());
      case WorkDone done -> core.onDone(done, now());
      case WorkFailed failed ->
          core.onFailed(failed.lease(), failed.workerId(), failed.reason(), failed.lost(), now());
      case GetStatus question -> question.replyTo().tell(core.status(now()));
      case StopSearch stop -> {
        core.onStop(stop.reason(), now());
        timers.startTimerWithFixedDelay(new EndDraw(), DRAW_AFTER_STOP);
      }
      case PauseSearch _ -> core.onPause(now());
      case ContinueSearch _ -> core.onContinue(now());
      case ControllerProtocol.ExpectNodes expected ->
          core.onExpected(expected.nodes(), expected.workers(), now());
      case ControllerProtocol.ReserveTasks reserved -> core.onReserved(reserved.claims(), now());
    }
  }

  private void onShowProgress() {
    core.progress(now())
        .map(RecorderProtocol.RecordProgress::new)
        .ifPresent(partners.recorder()::tell);
  }

  private void onEndDraw() {
    if (isDrawing.get()) {
      partners.strategy().interrupt();
    }
  }

  private void onPolicyFailed(PolicyFailed failed) {
    // NativeCalls wraps each failure
    if (failed.cause().getCause() instanceof ProposalFailedException own) {
      getContext().getLog().debug("the strategy failed", own);
      core.onProposalFailed(String.valueOf(own.getMessage()), now());
      return;
    }
    getContext().getLog().error("the policy failed", failed.cause());
    core.onPolicyFailed(String.valueOf(failed.cause().getMessage()));
  }

  private void onSaveEnded(RecorderProtocol.SaveEnded ended) {
    if (ended.failure().isEmpty()) {
      core.onSaved(now());
    } else {
      core.onNotSaved(ended.failure().get(), now());
    }
  }

  private Behavior<Command> onPostStop() {
    partners.strategy().close();
    return this;
  }

  // ---- what the core decides

  private void act() {
    core.actions().forEach(this::act);
  }

  private void act(ControllerAction<ActorRef<WorkerProtocol>> action) {
    ActorRef<BufferProtocol> buffer = partners.buffer();
    ActorRef<RecorderProtocol> recorder = partners.recorder();
    ActorRef<News> listener = partners.listener();
    switch (action) {
      case ControllerAction.Tell(var worker, var message) -> tell(worker, message);
      case ControllerAction.Watch(var id, var worker) ->
          getContext().watchWith(worker, new WorkerGone(id, worker));
      case ControllerAction.MergeRound() -> partners.store().tell(new WeightsProtocol.MergeRound());
      case ControllerAction.Wake(var delay) -> timers.startSingleTimer("wake", new Tick(), delay);
      case ControllerAction.Draw<?> draw -> askPolicy(strategy -> draw(draw, strategy));
      case ControllerAction.Learn(var results, var remembered) ->
          askPolicy(strategy -> new LearnedFrom(strategy.learn(results, remembered)));
      case ControllerAction.Prepare(var remembered) -> prepare(remembered);
      case ControllerAction.Store(var epoch, var cells) ->
          buffer.tell(
              new BufferProtocol.Store(
                  epoch,
                  cells,
                  getContext().messageAdapter(BufferProtocol.Stored.class, Stored::new)));
      case ControllerAction.Remember(var counter, var count) ->
          buffer.tell(
              new BufferProtocol.Sample(
                  counter,
                  count,
                  getContext().messageAdapter(BufferProtocol.Sampled.class, Remembered::new)));
      case ControllerAction.RecordHistory(var lines) -> {
        recorder.tell(new RecorderProtocol.RecordHistory(lines));
        listener.tell(new Evaluated(lines));
      }
      case ControllerAction.RecordEpoch(var epoch, var standing, var took) -> {
        recorder.tell(new RecorderProtocol.RecordEpoch(epoch, took));
        listener.tell(new EpochFinished(standing, took));
      }
      case ControllerAction.RecordTraining(var point) ->
          recorder.tell(new RecorderProtocol.RecordTraining(point));
      case ControllerAction.Save<?> save -> save(save);
      case ControllerAction.Rest() -> listener.tell(new Paused(core.status()));
      case ControllerAction.End(var how, var epochs, var effort) ->
          listener.tell(new Ended(how, epochs, effort));
      case ControllerAction.Finish() -> listener.tell(new Saved());
      case ControllerAction.Break(var reason) -> throw new IllegalStateException(reason);
    }
  }

  private Drawn draw(ControllerAction.Draw<?> draw, SearchStrategy strategy) {
    isDrawing.set(true);
    try {
      return new Drawn(draw.from(strategy), strategy.version());
    } finally {
      isDrawing.set(false);
    }
  }

  /** An error can be ignored here, because the next update would fail in the same way. */
  private void prepare(List<Architecture> remembered) {
    var _ =
        partners
            .strategy()
            .call(
                strategy -> {
                  strategy.prepare(remembered);
                  return true;
                });
  }

  /** No checkpoint holds a task's mixture, so the strategy adds its present one to each lease. */
  private void tell(ActorRef<WorkerProtocol> worker, WorkerProtocol message) {
    if (partners.mixesCells() && message instanceof WorkerProtocol.LeaseGranted granted) {
      askPolicy(strategy -> new Mixed(worker, granted.lease().mixing(strategy.mixture())));
    } else {
      worker.tell(message);
    }
  }

  private void askPolicy(Function<SearchStrategy, Command> call) {
    getContext()
        .pipeToSelf(
            partners.strategy().call(call),
            (answer, failure) -> failure == null ? answer : new PolicyFailed(failure));
  }

  /**
   * Starts saving a checkpoint. All snapshots are requested before the controller sends any other
   * message, so the saved weights contain no updates from later leases.
   */
  private void save(ControllerAction.Save<?> save) {
    partners
        .recorder()
        .tell(
            new RecorderProtocol.Save(
                save.search(),
                partners.strategy().call(SearchStrategy::snapshot),
                AskPattern.ask(
                    partners.buffer(),
                    BufferProtocol.TakeSnapshot::new,
                    SNAPSHOT_TIMEOUT,
                    getContext().getSystem().scheduler()),
                AskPattern.ask(
                    partners.store(),
                    WeightsProtocol.TakeSnapshot::new,
                    SNAPSHOT_TIMEOUT,
                    getContext().getSystem().scheduler()),
                save.isLast(),
                getContext().messageAdapter(RecorderProtocol.SaveEnded.class, SaveEnded::new)));
  }
}
