package org.actornas.cluster;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import akka.cluster.typed.Subscribe;
import java.time.Duration;
import java.util.Map;
import org.actornas.protocol.log.LogEvent;
import org.actornas.search.config.ClusterConfig;
import org.actornas.search.logging.RunLogging;
import org.slf4j.Logger;

/**
 * Runs on each core node. Logs what happens to the other members, and removes unreachable worker
 * nodes.
 *
 * <p>Akka's split brain resolver must not decide about worker nodes. If one reports another as
 * unreachable and then vanishes too, the resolver can end all nodes. Removing a worker node needs
 * no agreement, because it holds nothing but leases.
 */
final class MemberWatch {
  private static final String STABLE_AFTER = "akka.cluster.split-brain-resolver.stable-after";

  sealed interface Command {}

  private record Changed(ClusterDomainEvent event) implements Command {}

  private record Overdue(Member worker) implements Command {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Cluster cluster;
  private final Map<String, String> runOfNode;

  /** How long a worker node may be unreachable. This time ends well before the resolver acts. */
  private final Duration patience;

  private MemberWatch(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Map<String, String> runOfNode) {
    this.runOfNode = runOfNode;
    this.context = context;
    this.timers = timers;
    this.cluster = Cluster.get(context.getSystem());
    this.patience = context.getSystem().settings().config().getDuration(STABLE_AFTER).dividedBy(2);
  }

  /**
   * @param runOfNode the search that each node works on, by its address. Only the host's node knows
   *     it
   */
  static Behavior<Command> create(Map<String, String> runOfNode) {
    return Behaviors.withTimers(
        timers ->
            Behaviors.setup(context -> new MemberWatch(context, timers, runOfNode).watching()));
  }

  private Behavior<Command> watching() {
    context.setLoggerName(MemberWatch.class);
    cluster
        .subscriptions()
        .tell(
            Subscribe.create(
                context.messageAdapter(ClusterDomainEvent.class, Changed::new),
                ClusterDomainEvent.class));
    return Behaviors.receive(Command.class)
        .onMessage(Changed.class, changed -> onChanged(changed.event()))
        .onMessage(Overdue.class, this::onOverdue)
        .build();
  }

  private Behavior<Command> onChanged(ClusterDomainEvent event) {
    if (event instanceof ClusterEvent.UnreachableMember unreachable) {
      onUnreachable(unreachable.member());
    } else if (event instanceof ClusterEvent.ReachableMember reachable) {
      timers.cancel(reachable.member().uniqueAddress());
      log(LogEvent.NODE_REACHABLE, reachable.member());
    } else if (event instanceof ClusterEvent.MemberRemoved removed) {
      onRemoved(removed.member(), removed.previousStatus());
    }
    return Behaviors.same();
  }

  private void onUnreachable(Member member) {
    if (member.status().equals(MemberStatus.exiting())) {
      return;
    }
    log(LogEvent.NODE_UNREACHABLE, member);
    if (!member.hasRole(ClusterConfig.Role.CORE.label())) {
      timers.startSingleTimer(member.uniqueAddress(), new Overdue(member), patience);
    }
  }

  private void onRemoved(Member member, MemberStatus before) {
    timers.cancel(member.uniqueAddress());
    // when this node ends, Akka reports all members as removed
    if (!cluster.isTerminated() && !member.equals(cluster.selfMember())) {
      boolean hasLeft =
          before.equals(MemberStatus.leaving()) || before.equals(MemberStatus.exiting());
      log(hasLeft ? LogEvent.NODE_LEFT : LogEvent.NODE_LOST, member);
    }
    runOfNode.remove(ClusterView.text(member.address()));
  }

  private Behavior<Command> onOverdue(Overdue overdue) {
    // A core node that is cut off finds all workers unreachable. Its verdict would spread later.
    if (ClusterView.of(context.getSystem()).reachesMostCores()) {
      cluster.manager().tell(new Down(overdue.worker().address()));
    } else {
      timers.startSingleTimer(overdue.worker().uniqueAddress(), overdue, patience);
    }
    return Behaviors.same();
  }

  private void log(LogEvent event, Member member) {
    String address = ClusterView.text(member.address());
    Logger logger = context.getLog();
    RunLogging.of(
        runOfNode.getOrDefault(address, ""),
        () -> event.log(logger, ClusterView.name(member), address));
  }
}
