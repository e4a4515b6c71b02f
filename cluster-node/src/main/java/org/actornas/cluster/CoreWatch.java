package org.actornas.cluster;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import java.util.HashSet;
import java.util.Set;
import org.actornas.search.config.ClusterConfig;

/**
 * Notices when the last core node leaves the cluster. The other nodes must then look for a new
 * cluster, because a restarted core node forms a new one.
 */
final class CoreWatch {
  private final Set<UniqueAddress> cores = new HashSet<>();
  private final Runnable gone;

  private CoreWatch(Runnable gone) {
    this.gone = gone;
  }

  /**
   * Creates the actor.
   *
   * @param gone a callback that runs when the last core node has left
   */
  static Behavior<ClusterEvent.MemberEvent> create(Runnable gone) {
    return Behaviors.setup(
        context -> {
          CoreWatch watch = new CoreWatch(gone);
          // Akka first sends an event for each current member
          Cluster.get(context.getSystem())
              .subscriptions()
              .tell(Subscribe.create(context.getSelf(), ClusterEvent.MemberEvent.class));
          return Behaviors.receiveMessage(
              event -> {
                watch.see(event);
                return Behaviors.same();
              });
        });
  }

  private void see(ClusterEvent.MemberEvent event) {
    if (!event.member().hasRole(ClusterConfig.Role.CORE.label())) {
      return;
    }
    UniqueAddress core = event.member().uniqueAddress();
    if (!(event instanceof ClusterEvent.MemberRemoved)) {
      cores.add(core);
    } else if (cores.remove(core) && cores.isEmpty()) {
      gone.run();
    }
  }
}
