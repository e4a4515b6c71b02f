package org.actornas.search.config;

import com.typesafe.config.Config;
import java.util.List;

/** The keys that each node of a cluster sets for itself; see {@link SearchConfig#onNode}. */
final class NodeKeys {
  private static final List<String> PATHS =
      List.of(
          "nas.cluster",
          "nas.run.directory",
          "nas.workers.count",
          "nas.workers.devices",
          "nas.tensorflow.intra-op-threads",
          "nas.tensorflow.inter-op-threads",
          "nas.tensorflow.gpu-math",
          "nas.tensorflow.compile",
          "nas.log",
          "akka");

  private NodeKeys() {}

  /** Whether each node sets this key for itself. */
  static boolean has(String key) {
    return Key.isIn(PATHS, key);
  }

  /** Returns the configuration without the keys that each node sets for itself. */
  static Config without(Config config) {
    Config rest = config;
    for (String path : PATHS) {
      rest = rest.withoutPath(path);
    }
    return rest;
  }
}
