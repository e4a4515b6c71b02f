package org.actornas.cluster;

import akka.cluster.MemberStatus;
import java.util.Optional;
import org.actornas.search.config.ClusterConfig;

/** Explains to users why a node is not a member of a cluster. */
final class Membership {
  private static final String ENDS = "this node leaves its cluster, or was removed from it";

  private Membership() {}

  /**
   * Returns the reason; empty for a member.
   *
   * @param status this node's Akka cluster status, which is "removed" until the node joins
   */
  static Optional<String> missing(ClusterConfig node, MemberStatus status) {
    if (status.equals(MemberStatus.up())
        || status.equals(MemberStatus.weaklyUp())
        || status.equals(MemberStatus.leaving())) {
      return Optional.empty();
    }
    if (status.equals(MemberStatus.removed())) {
      return Optional.of("this node is not in a cluster yet: " + whatToSee(node));
    }
    if (status.equals(MemberStatus.joining())) {
      return Optional.of(
          "this node is not in a cluster yet: it has found core nodes. It joins when most of the"
              + " %d core nodes (nas.cluster.core-nodes) are running"
                  .formatted(node.joining().coreNodes()));
    }
    return Optional.of(ENDS);
  }

  private static String whatToSee(ClusterConfig node) {
    if (node.joining().discovery() == ClusterConfig.Discovery.KUBERNETES) {
      return "it asks Kubernetes' API for %s with the label app=actor-nas-core."
              .formatted(
                  node.joining().coreNodes() == 1 ? "a pod" : node.joining().coreNodes() + " pods")
          + " Do they run, does the API answer (the log has what it says), and may this pod's service"
          + " account list pods? "
          + tls(node);
    }
    return "it looks for one at %s. Does a core node run there, and can it be reached? A seed must spell that node's nas.cluster.host and port as its line node-started does, not the port of its web server. %s"
        .formatted(String.join(", ", node.joining().seeds()), tls(node));
  }

  private static String tls(ClusterConfig node) {
    return node.access().tls().enabled()
        ? "Is nas.cluster.tls on there too, with a certificate of the same authority?"
        : "Does it have the same token (NAS_TOKEN, else the file http-token), and is nas.cluster.tls off there too?";
  }
}
