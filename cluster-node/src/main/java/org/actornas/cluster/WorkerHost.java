package org.actornas.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.cluster.NodeDescription;
import org.actornas.protocol.cluster.NodeLoad;
import org.actornas.search.WorkerCrew;
import org.actornas.search.kept.KeptTrials;
import org.actornas.search.logging.RunLogging;
import org.actornas.tensorflow.NativeResources;

/**
 * Offers the devices of this node to the search host, and runs a crew of workers for the node's
 * assigned search. {@link WorkerHostCore} decides when a crew starts and stops.
 */
final class WorkerHost extends AbstractBehavior<WorkerHost.Command> {
  static final Duration ENLIST_INTERVAL = Duration.ofSeconds(2);
  static final Duration RETRY_DELAY = Duration.ofSeconds(15);

  /**
   * The actor's dependencies.
   *
   * @param leaveWhenIdle the time without a task after which the node leaves; zero for never
   * @param leaveCluster a callback that runs when a drained node has no workers any more
   * @param trials those that outlive their workers
   */
  record Partners(
      NodeDescription node,
      CrewFactory crews,
      ActorRef<HostProtocol> host,
      Duration leaveWhenIdle,
      Runnable leaveCluster,
      KeptTrials trials) {}

  /** Creates the crew for a search. This takes seconds, because it reads the search's corpus. */
  interface CrewFactory {
    PreparedCrew prepare(NodeProtocol.Assigned search) throws Exception;
  }

  /**
   * A crew that is ready to start.
   *
   * @param actor a function that creates the crew's behavior. Its argument is the actor to notify
   *     if the controller rejects all workers
   * @param tokens the number of tokens that the crew has trained on or evaluated
   * @param busyNanos the time that the workers have computed, including calls in progress
   * @param load the workers' load; empty if it is not known yet
   * @param natives the workers' models. They use native memory and must be closed
   */
  record PreparedCrew(
      Function<ActorRef<WorkerCrew.Rejection>, Behavior<WorkerCrew.Command>> actor,
      LongSupplier tokens,
      LongSupplier busyNanos,
      Supplier<Optional<NodeLoad>> load,
      NativeResources natives) {}

  sealed interface Command {}

  /**
   * The process is shutting down. Workers end now and give their leases back. Answered by {@link
   * Ended}.
   */
  record End(ActorRef<Ended> replyTo) implements Command {}

  /** No worker is left. */
  record Ended() {}

  private record Received(NodeProtocol message) implements Command {}

  private record EnlistNow() implements Command {}

  private record Prepared(NodeProtocol.Assigned search, PreparedCrew prepared) implements Command {}

  private record NotPrepared(NodeProtocol.Assigned search, String reason) implements Command {}

  private record Rejection(NodeProtocol.Assigned search, String reason) implements Command {}

  private record Retry() implements Command {}

  private record Crew(
      ActorRef<WorkerCrew.Command> ref, NodeProtocol.Assigned search, PreparedCrew prepared) {}

  private final Partners partners;
  private final TimerScheduler<Command> timers;
  private final Background<Command> background;
  private final ActorRef<NodeProtocol> replyTo;
  private final WorkerHostCore core;
  private Optional<Crew> crew = Optional.empty();
  private Optional<ActorRef<Ended>> ending = Optional.empty();

  /**
   * The node stays until the last crew's engines are closed, because they may still save a state.
   */
  private CompletableFuture<Void> closed = CompletableFuture.completedFuture(null);

  private long tokensOfEarlierCrews;
  private long crews;
  private long busyNanos;
  private int preparations;

  private WorkerHost(
      ActorContext<Command> context, TimerScheduler<Command> timers, Partners partners) {
    super(context);
    context.setLoggerName(WorkerHost.class);
    this.partners = partners;
    this.timers = timers;
    this.core =
        new WorkerHostCore(partners.node().name(), partners.leaveWhenIdle(), context::getLog);
    this.background = new Background<>(context);
    this.replyTo = context.messageAdapter(NodeProtocol.class, Received::new);
    timers.startTimerWithFixedDelay(new EnlistNow(), Duration.ZERO, ENLIST_INTERVAL);
  }

  /** Creates the actor. It offers the devices at once. */
  static Behavior<Command> create(Partners partners) {
    return Behaviors.withTimers(
        timers -> Behaviors.setup(context -> new WorkerHost(context, timers, partners)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(EnlistNow.class, message -> onEnlistNow())
        .onMessage(Received.class, received -> act(core.onMessage(received.message())))
        .onMessage(Prepared.class, this::onPrepared)
        .onMessage(NotPrepared.class, this::onNotPrepared)
        .onMessage(
            Rejection.class,
            rejection -> act(core.onRejected(rejection.search(), rejection.reason())))
        .onMessage(Retry.class, message -> act(core.onRetry()))
        .onMessage(End.class, this::onEnd)
        .onSignal(Terminated.class, this::onTerminated)
        .build();
  }

  private Behavior<Command> onEnlistNow() {
    partners
        .host()
        .tell(
            new HostProtocol.Enlist(
                partners.node(),
                core.assigned().map(NodeProtocol.Assigned::session).orElse(""),
                tokensOfEarlierCrews
                    + crew.map(held -> held.prepared().tokens().getAsLong()).orElse(0L),
                core.failure(),
                crew.flatMap(held -> held.prepared().load().get()),
                replyTo,
                partners.trials().search().orElse("")));
    return tick();
  }

  private Behavior<Command> tick() {
    long before = busyNanos;
    busyNanos = crew.map(held -> held.prepared().busyNanos().getAsLong()).orElse(0L);
    boolean isOpening = crew.filter(held -> held.prepared().natives().isOpening()).isPresent();
    return act(core.onTick(busyNanos > before, preparations > 0 || isOpening));
  }

  private Behavior<Command> act(List<WorkerHostCore.Action> actions) {
    for (WorkerHostCore.Action action : actions) {
      switch (action) {
        case PREPARE_CREW -> prepare(core.assigned().orElseThrow());
        case DRAIN_CREW -> crew.orElseThrow().ref().tell(new WorkerCrew.Drain());
        case STOP_CREW -> getContext().stop(crew.orElseThrow().ref());
        case KEEP_TRIALS -> partners.trials().keep();
        case RETRY_LATER ->
            timers.startSingleTimer(new Retry(), RETRY_DELAY.multipliedBy(core.retryFactor()));
        case CANCEL_RETRY -> timers.cancel(new Retry());
        case LEAVE_CLUSTER -> closed = closed.thenRun(partners.leaveCluster());
        case CONFIRM_END -> {
          ActorRef<Ended> waiting = ending.orElseThrow();
          closed = closed.thenRun(() -> waiting.tell(new Ended()));
        }
      }
    }
    return this;
  }

  private void prepare(NodeProtocol.Assigned search) {
    preparations++;
    RunLogging.workOn(search.run());
    background.run(
        () -> new Prepared(search, partners.crews().prepare(search)),
        reason -> new NotPrepared(search, reason));
  }

  private Behavior<Command> onNotPrepared(NotPrepared failed) {
    preparations--;
    return act(core.onNotPrepared(failed.search(), failed.reason()));
  }

  private Behavior<Command> onPrepared(Prepared message) {
    preparations--;
    if (core.acceptCrew(message.search())) {
      ActorRef<WorkerCrew.Rejection> rejections =
          getContext()
              .messageAdapter(
                  WorkerCrew.Rejection.class,
                  rejection -> new Rejection(message.search(), rejection.reason()));
      ActorRef<WorkerCrew.Command> ref =
          getContext().spawn(message.prepared().actor().apply(rejections), "crew-" + ++crews);
      getContext().watch(ref);
      getContext().watch(message.search().controller());
      crew = Optional.of(new Crew(ref, message.search(), message.prepared()));
      if (!core.failure().isEmpty()) {
        timers.startSingleTimer(new Retry(), RETRY_DELAY);
      }
    } else {
      var _ = background.close(message.prepared().natives());
    }
    return this;
  }

  private Behavior<Command> onEnd(End end) {
    ending = Optional.of(end.replyTo());
    return act(core.onEnd());
  }

  private Behavior<Command> onTerminated(Terminated terminated) {
    ActorRef<?> ended = terminated.getRef();
    if (crew.filter(running -> running.ref().equals(ended)).isPresent()) {
      return onCrewEnded(terminated);
    }
    if (crew.filter(of -> of.search().controller().equals(ended)).isPresent()) {
      return act(core.onControllerEnded());
    }
    return this;
  }

  private Behavior<Command> onCrewEnded(Terminated terminated) {
    crew.ifPresent(
        ended -> {
          getContext().unwatch(ended.search().controller());
          tokensOfEarlierCrews += ended.prepared().tokens().getAsLong();
          closed = background.close(ended.prepared().natives());
        });
    crew = Optional.empty();
    return act(core.onCrewEnded(terminated instanceof ChildFailed));
  }
}
