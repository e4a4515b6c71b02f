package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import java.util.Map;

/** Supplies a number for {@code workers.count} where it must not depend on the machine. */
final class WorkerCount {
  private static final String KEY = "nas.workers.count";

  /** One worker. A cluster's run stores no number, and gets this one on a single machine. */
  static final Config ONE = ConfigFactory.parseMap(Map.of(KEY, 1), "reference.conf");

  private WorkerCount() {}

  /** Resolves all substitutions. One of {@code workers.count} gives 1 if the count is auto. */
  static Config resolve(Config config, ConfigResolveOptions options) {
    Config resolved = config.resolve(options);
    return resolved.hasPath(KEY) && resolved.getAnyRef(KEY).equals(Key.AUTO)
        ? ONE.withFallback(config).resolve(options).withValue(KEY, resolved.getValue(KEY))
        : resolved;
  }
}
