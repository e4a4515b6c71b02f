package org.actornas.protocol;

import akka.actor.typed.ActorRef;
import org.actornas.protocol.weights.WeightsAddress;

/** Messages from the host to a node that offers devices. */
public sealed interface NodeProtocol extends WireMessage {

  /**
   * Tells the node which search to work on.
   *
   * @param session an identifier that changes each time the search is started or restarted
   * @param run the name of the search
   * @param config the search's configuration in HOCON format
   * @param controller the controller of the search, which leases tasks to the workers
   * @param weights the address of the shared weights
   * @param identity a file name that no other run has, even one of the same name
   */
  record Assigned(
      String session,
      String run,
      String config,
      ActorRef<ControllerProtocol> controller,
      WeightsAddress weights,
      String identity)
      implements NodeProtocol {}

  /** Tells the node that it has no search to work on. */
  record Unassigned() implements NodeProtocol {}

  /** Tells the node to finish its leases and leave the cluster. */
  record Drain() implements NodeProtocol {}

  /** Tells the node that its search's leader is about to end, and that trials must run on. */
  record KeepTrials() implements NodeProtocol {}
}
