package org.actornas.cluster;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.SelfUp;
import akka.cluster.typed.Subscribe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.log.LogEvent;
import org.actornas.search.config.ClusterConfig;

/**
 * Logs when this node joins the cluster. Until then, periodically logs why the node has not joined.
 */
final class JoinWatch {
  private static final Duration FIRST = Duration.ofSeconds(10);
  private static final Duration AGAIN = Duration.ofMinutes(1);

  sealed interface Command permits Joined, Look {}

  private record Joined() implements Command {}

  /**
   * @param after the time since the start of the node
   */
  private record Look(Duration after) implements Command {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final ClusterConfig node;
  private final String name;

  private JoinWatch(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ClusterConfig node,
      String name) {
    this.context = context;
    this.timers = timers;
    this.node = node;
    this.name = name;
  }

  /** Creates the actor. It ends when the node is a member of the cluster. */
  static Behavior<Command> create(ClusterConfig node, String name) {
    return Behaviors.withTimers(
        timers ->
            Behaviors.setup(context -> new JoinWatch(context, timers, node, name).watching()));
  }

  private Behavior<Command> watching() {
    context.setLoggerName(JoinWatch.class);
    Cluster.get(context.getSystem())
        .subscriptions()
        .tell(
            Subscribe.create(
                context.messageAdapter(SelfUp.class, up -> new Joined()), SelfUp.class));
    Duration first = NodeAkka.hasSeveralSeeds(node) ? NodeAkka.FOUNDING_DELAY.plus(FIRST) : FIRST;
    lookAfter(first, first);
    return Behaviors.receive(Command.class)
        .onMessage(Joined.class, joined -> onJoined())
        .onMessage(Look.class, this::onLook)
        .build();
  }

  private void lookAfter(Duration delay, Duration sinceStart) {
    timers.startSingleTimer(new Look(sinceStart), delay);
  }

  private Behavior<Command> onJoined() {
    LogEvent.NODE_JOINED.log(context.getLog(), name, context.getSystem().uptime());
    return Behaviors.stopped();
  }

  private Behavior<Command> onLook(Look look) {
    Optional<String> missing =
        Membership.missing(node, Cluster.get(context.getSystem()).selfMember().status());
    missing.ifPresent(
        reason ->
            LogEvent.NODE_ALONE.log(
                context.getLog(), name, look.after().toSeconds(), seeds(), reason));
    lookAfter(AGAIN, look.after().plus(AGAIN));
    return Behaviors.same();
  }

  private List<String> seeds() {
    return node.joining().discovery() == ClusterConfig.Discovery.SEEDS
        ? node.joining().seeds()
        : List.of();
  }
}
