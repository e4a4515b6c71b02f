package org.actornas.deploy.node;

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
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.actornas.deploy.logging.RunLogging;
import org.actornas.deploy.run.WorkerCrew;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.cluster.NodeDescription;
import org.actornas.protocol.cluster.NodeLoad;
import org.actornas.protocol.log.LogEvent;
import org.actornas.tensorflow.NativeResources;

/**
 * Offers the devices of this node to the search host, and runs a crew of workers for the node's
 * assigned search. If the search gets a new leader, the node starts a new crew. When the node is
 * drained or gets another search, the crew finishes its leases first.
 */
final class WorkerHost extends AbstractBehavior<WorkerHost.Command> {
  static final Duration ENLIST_INTERVAL = Duration.ofSeconds(2);
  static final Duration RETRY_DELAY = Duration.ofSeconds(15);

  /**
   * The objects that the actor works with.
   *
   * @param leaveCluster called when a drained node has no workers any more
   */
  record Partners(
      NodeDescription node,
      CrewFactory crews,
      ActorRef<HostProtocol> host,
      Runnable leaveCluster) {}

  /** Creates the crew for a search. This takes seconds, because it reads the search's corpus. */
  interface CrewFactory {
    PreparedCrew prepare(NodeProtocol.Assigned search) throws Exception;
  }

  /**
   * A crew that is ready to start.
   *
   * @param actor creates the crew's behavior. The crew tells the given actor if the controller
   *     rejects all workers
   * @param tokens number of tokens that the crew has trained on or evaluated
   * @param load the workers' load; empty if it is not known yet
   * @param natives the models of the crew's workers, which must be closed
   */
  record PreparedCrew(
      Function<ActorRef<WorkerCrew.Rejection>, Behavior<WorkerCrew.Command>> actor,
      LongSupplier tokens,
      Supplier<Optional<NodeLoad>> load,
      NativeResources natives) {}

  /** Messages to this actor. */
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
  private Optional<NodeProtocol.Assigned> assigned = Optional.empty();
  private Optional<Crew> crew = Optional.empty();
  private Optional<ActorRef<Ended>> ending = Optional.empty();
  private boolean draining;

  /** Why the node cannot work on its search; empty if it can. */
  private String failure = "";

  private long tokensOfEarlierCrews;
  private long crews;

  private WorkerHost(
      ActorContext<Command> context, TimerScheduler<Command> timers, Partners partners) {
    super(context);
    context.setLoggerName(WorkerHost.class);
    this.partners = partners;
    this.timers = timers;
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
        .onMessage(Received.class, received -> onReceived(received.message()))
        .onMessage(Prepared.class, this::onPrepared)
        .onMessage(NotPrepared.class, this::onNotPrepared)
        .onMessage(Rejection.class, this::onRejection)
        .onMessage(Retry.class, message -> onRetry())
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
                assigned.map(NodeProtocol.Assigned::session).orElse(""),
                tokensOfEarlierCrews
                    + crew.map(held -> held.prepared().tokens().getAsLong()).orElse(0L),
                failure,
                crew.flatMap(held -> held.prepared().load().get()),
                replyTo));
    return this;
  }

  private Behavior<Command> onReceived(NodeProtocol message) {
    if (message instanceof NodeProtocol.Assigned search) {
      return onAssigned(search);
    }
    return message instanceof NodeProtocol.Drain ? onDrain() : onUnassigned();
  }

  private Behavior<Command> onAssigned(NodeProtocol.Assigned search) {
    boolean isKnown =
        assigned.filter(known -> known.session().equals(search.session())).isPresent();
    if (!isLeaving() && !isKnown) {
      assigned = Optional.of(search);
      failure = "";
      timers.cancel(new Retry());
      LogEvent.SEARCH_ASSIGNED.log(getContext().getLog(), search.run(), search.controller().path());
      if (crew.filter(of -> hasNewLeader(of.search(), search)).isPresent()) {
        stopCrew();
      } else {
        crew.ifPresent(of -> of.ref().tell(new WorkerCrew.Drain()));
      }
      prepare();
    }
    return this;
  }

  private static boolean hasNewLeader(NodeProtocol.Assigned before, NodeProtocol.Assigned now) {
    return before.run().equals(now.run()) && !before.session().equals(now.session());
  }

  private Behavior<Command> onUnassigned() {
    assigned = Optional.empty();
    failure = "";
    stopCrew();
    return this;
  }

  private boolean isLeaving() {
    return draining || ending.isPresent();
  }

  /** Ends the workers at once. Their leases go to other workers. */
  private void stopCrew() {
    crew.ifPresent(running -> getContext().stop(running.ref()));
  }

  /**
   * Prepares a crew for the assigned search. If the previous crew has not ended yet, this method
   * does nothing, and is called again when that crew ends.
   */
  private Behavior<Command> prepare() {
    if (assigned.isPresent() && needsCrewFor(assigned.get())) {
      NodeProtocol.Assigned search = assigned.get();
      RunLogging.workOn(search.run());
      background.run(
          () -> new Prepared(search, partners.crews().prepare(search)),
          reason -> new NotPrepared(search, reason));
    }
    return this;
  }

  private boolean needsCrewFor(NodeProtocol.Assigned search) {
    return !isLeaving() && crew.isEmpty() && assigned.equals(Optional.of(search));
  }

  private Behavior<Command> onPrepared(Prepared message) {
    if (needsCrewFor(message.search())) {
      failure = "";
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
    }
    return this;
  }

  private Behavior<Command> onNotPrepared(NotPrepared not) {
    if (needsCrewFor(not.search())) {
      failure = not.reason();
      LogEvent.SEARCH_NOT_PREPARED.log(getContext().getLog(), not.search().run(), not.reason());
      retryLater(); // the corpus may be mounted later
    }
    return this;
  }

  /**
   * Tries again to work on the assigned search. If the controller has rejected the crew, stops that
   * crew and then starts a new one.
   */
  private Behavior<Command> onRetry() {
    stopCrew();
    return prepare();
  }

  private void retryLater() {
    timers.startSingleTimer(new Retry(), RETRY_DELAY);
  }

  private Behavior<Command> onRejection(Rejection rejection) {
    if (assigned.equals(Optional.of(rejection.search()))) {
      failure =
          "refused: %s. Copy the search's text to this node; it tries again by itself"
              .formatted(rejection.reason());
      retryLater();
    }
    return this;
  }

  private Behavior<Command> onDrain() {
    if (!draining) {
      draining = true;
      LogEvent.NODE_DRAINING.log(getContext().getLog(), partners.node().name());
      if (crew.isPresent()) {
        crew.get().ref().tell(new WorkerCrew.Drain());
      } else {
        partners.leaveCluster().run();
      }
    }
    return this;
  }

  private Behavior<Command> onEnd(End end) {
    ending = Optional.of(end.replyTo());
    if (crew.isPresent()) {
      stopCrew();
    } else {
      end.replyTo().tell(new Ended());
    }
    return this;
  }

  private Behavior<Command> onTerminated(Terminated terminated) {
    ActorRef<?> ended = terminated.getRef();
    if (crew.filter(running -> running.ref().equals(ended)).isPresent()) {
      return onCrewEnded(terminated);
    }
    if (crew.filter(of -> of.search().controller().equals(ended)).isPresent()) {
      stopCrew(); // without its controller, the crew is of no use
    }
    return this;
  }

  private Behavior<Command> onCrewEnded(Terminated terminated) {
    crew.ifPresent(
        ended -> {
          getContext().unwatch(ended.search().controller());
          tokensOfEarlierCrews += ended.prepared().tokens().getAsLong();
          background.close(ended.prepared().natives());
        });
    crew = Optional.empty();
    if (ending.isPresent()) {
      ending.get().tell(new Ended());
    } else if (draining) {
      partners.leaveCluster().run();
    } else if (terminated instanceof ChildFailed) {
      retryLater();
    } else {
      prepare(); // another search may have been assigned before this crew ended
    }
    return this;
  }
}
