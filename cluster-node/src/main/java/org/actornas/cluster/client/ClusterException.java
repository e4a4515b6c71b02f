package org.actornas.cluster.client;

/** A request to a cluster failed. The message is for the user. */
public final class ClusterException extends Exception {
  private static final long serialVersionUID = 1L;

  public enum Reason {
    /** No node of a cluster answers. */
    UNREACHABLE,
    /** The node rejects the request. */
    REJECTED,
    /** The node has another version than this program. */
    OTHER_VERSION
  }

  private final Reason reason;

  ClusterException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
