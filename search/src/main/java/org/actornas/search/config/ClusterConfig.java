package org.actornas.search.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.actornas.protocol.log.Labelled;

/** The settings of one node of a cluster. reference.conf describes them. */
public record ClusterConfig(
    List<Role> roles,
    String name,
    Address address,
    Joining joining,
    int searchesAtOnce,
    Storage storage,
    Access access) {

  /** The address at which other nodes reach this node. */
  public record Address(String host, int port, int weightsPort) {}

  /** The settings for finding, forming and leaving the cluster. */
  public record Joining(
      Discovery discovery, int coreNodes, List<String> seeds, Duration leaveWhenIdle) {
    public Joining {
      seeds = List.copyOf(seeds);
    }
  }

  /** The node's own folder, and its copy of the corpus. */
  public record Storage(Path directory, String corpusPath) {}

  /** The node's access control settings. */
  public record Access(Http http, Tls tls, boolean allowPrograms) {}

  /** A node's role. The labels double as Akka cluster roles. */
  public enum Role implements Labelled {
    /** Can lead searches. */
    CORE,
    /** Runs workers on its devices. */
    WORKER
  }

  /** How a node finds the cluster. */
  public enum Discovery {
    /** Contacts the configured seed nodes. */
    SEEDS,
    /** Asks Kubernetes for the pods of the core nodes. */
    KUBERNETES
  }

  /** The settings of the node's web server. If the token is empty, a core node creates one. */
  public record Http(String host, int port, String token, List<String> allowedHosts) {
    public static boolean isToken(String text) {
      return text.matches("[\\x21-\\x7e]{16,}");
    }
  }

  /** The node's certificates. If they are not enabled, the keys of TLS follow from the token. */
  public record Tls(boolean enabled, Path key, Path certificate, Path authority) {}

  public ClusterConfig {
    roles = roles.stream().distinct().toList();
  }

  public boolean isCore() {
    return roles.contains(Role.CORE);
  }

  public boolean isWorker() {
    return roles.contains(Role.WORKER);
  }
}
