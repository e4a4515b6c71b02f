package org.actornas.cluster;

import akka.cluster.ConfigValidation;
import akka.cluster.JoinConfigCompatChecker;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.log.LogEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps nodes of different versions apart, because they may not understand each other's messages.
 * Before a node joins, Akka runs this check first on a member and then on the new node.
 */
public final class VersionCheck extends JoinConfigCompatChecker {
  private static final Logger LOG = LoggerFactory.getLogger(VersionCheck.class);
  private static final String NAME = "actornas.node.name";
  private static final String VERSION = "actornas.node.version";

  /** Returns the settings with which a node introduces itself. */
  static Config identity(String name, String version) {
    return ConfigFactory.parseMap(Map.of(NAME, name, VERSION, version));
  }

  /** Explains to the user of a rejected node what to do. Akka does not tell it the reason. */
  static String rejection(Config own) {
    return "the cluster rejects this node, which has version %s. All nodes need the same version and the same akka.cluster settings. Compare nas --version here and on a core node, whose log has the details"
        .formatted(value(own, VERSION));
  }

  @Override
  public Seq<String> requiredKeys() {
    return CollectionConverters.asScala(List.of(NAME, VERSION)).toList();
  }

  @Override
  public ConfigValidation check(Config other, Config own) {
    if (!value(other, VERSION).equals(value(own, VERSION))) {
      LogEvent.VERSION_REFUSED.log(
          LOG, value(other, NAME), value(other, VERSION), value(own, VERSION));
    }
    return fullMatch(CollectionConverters.asScala(List.of(VERSION)).toList(), other, own);
  }

  private static String value(Config node, String key) {
    return node.hasPath(key) ? node.getString(key) : "unknown";
  }
}
