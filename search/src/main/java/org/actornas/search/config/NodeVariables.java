package org.actornas.search.config;

import static java.util.Map.entry;

import java.util.Map;

/** The environment variables that set keys of a node, whatever its roles and its file. */
public final class NodeVariables {
  /** The key of each variable. docs/cluster-reference.md has the same table. */
  public static final Map<String, String> KEYS =
      Map.ofEntries(
          entry("NAS_HOST", "cluster.host"),
          entry("NAS_PORT", "cluster.port"),
          entry("NAS_WEIGHTS_PORT", "cluster.weights-port"),
          entry("NAS_HTTP_PORT", "cluster.http.port"),
          entry("NAS_SEEDS", "cluster.seeds"),
          entry("NAS_CORE_NODES", "cluster.core-nodes"),
          entry("NAS_CLUSTER_DIRECTORY", "cluster.directory"),
          entry("NAS_RUNS", "run.directory"),
          entry("NAS_CORPUS", "cluster.corpus-path"),
          entry("NAS_WORKERS", "workers.count"),
          entry("NAS_DEVICES", "workers.devices"),
          entry("NAS_ALLOW_PROGRAMS", "cluster.allow-programs"),
          entry("NAS_LEAVE_WHEN_IDLE", "cluster.leave-when-idle"),
          entry("NAS_TLS", "cluster.tls.enabled"),
          entry("NAS_TLS_KEY", "cluster.tls.key"),
          entry("NAS_TLS_CERTIFICATE", "cluster.tls.certificate"),
          entry("NAS_TLS_AUTHORITY", "cluster.tls.authority"));

  private NodeVariables() {}
}
