package org.actornas.cluster;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.actornas.cluster.security.ClusterTls;
import org.actornas.cluster.security.NodeCertificates;
import org.actornas.cluster.security.TokenCertificate;
import org.actornas.cluster.security.TokenEngines;
import org.actornas.cluster.security.UnusableCertificateException;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.config.ClusterConfig;
import org.actornas.transfer.TlsContexts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Akka configuration of a node. */
final class NodeAkka {
  private static final Logger LOG = LoggerFactory.getLogger(NodeAkka.class);

  /** The name of the actor system, the same on all nodes. */
  static final String SYSTEM = "actor-nas";

  /**
   * The first of several seeds founds a cluster if no other answers in this time. A busy one must
   * not be taken for dead.
   */
  static final Duration FOUNDING_DELAY = Duration.ofSeconds(20);

  private static final String BOOTSTRAP = "akka.management.cluster.bootstrap.";

  private NodeAkka() {}

  /**
   * Creates the Akka configuration from the configuration of the node.
   *
   * @param certificates the result of {@link #certificates}
   * @param name the name of the node, which users see
   * @param code the version and commit of the program
   * @param own the user's Akka configuration, which takes precedence
   * @throws SearchFailedException if a certificate cannot be used
   */
  static ActorSystemSetup of(
      ClusterConfig cluster, TlsContexts certificates, String name, String code, Config own)
      throws SearchFailedException {
    Map<String, Object> keys = new LinkedHashMap<>();
    keys.put("akka.remote.artery.canonical.hostname", cluster.address().host());
    keys.put("akka.remote.artery.canonical.port", cluster.address().port());
    keys.put("akka.cluster.roles", ClusterView.roles(cluster, name));
    // a minority of the core nodes must not form a cluster
    keys.put("akka.cluster.role.core.min-nr-of-members", cluster.joining().coreNodes() / 2 + 1);
    // other nodes probe this port when they look for the cluster
    keys.put("akka.management.http.hostname", cluster.address().host());
    keys.put("akka.management.http.port", cluster.access().http().port());
    keys.put(
        BOOTSTRAP + "contact-point-discovery.required-contact-point-nr",
        cluster.joining().coreNodes());
    if (cluster.joining().discovery() == ClusterConfig.Discovery.SEEDS) {
      // this route lists the members' addresses without a token, and only pods need it
      keys.put("akka.management.http.routes.cluster-bootstrap", "");
    }
    if (hasSeveralSeeds(cluster) && spelledSeeds(cluster).getFirst().equals(self(cluster))) {
      keys.put("akka.cluster.seed-node-timeout", FOUNDING_DELAY);
    }
    Config config =
        tls(cluster.access().tls())
            .withFallback(VersionCheck.identity(name, code))
            .withFallback(own)
            .withFallback(ConfigFactory.parseMap(keys))
            .withFallback(ConfigFactory.parseResourcesAnySyntax("cluster-akka"))
            .withFallback(ConfigFactory.defaultReference())
            .resolve();
    ActorSystemSetup setup = ActorSystemSetup.create(BootstrapSetup.create(config));
    return certificates instanceof TokenCertificate derived
        ? setup.and(SSLEngineProviderSetup.create(system -> new TokenEngines(derived)))
        : setup;
  }

  static boolean hasSeveralSeeds(ClusterConfig cluster) {
    return cluster.joining().seeds().size() > 1;
  }

  private static List<String> spelledSeeds(ClusterConfig cluster) {
    return Seeds.spelled(cluster.joining().seeds(), self(cluster));
  }

  private static String self(ClusterConfig cluster) {
    return cluster.address().host() + ":" + cluster.address().port();
  }

  /** Returns the certificates of the configuration, or else the one that follows from the token. */
  static TlsContexts certificates(ClusterConfig cluster, HttpToken token)
      throws SearchFailedException {
    ClusterConfig.Tls tls = cluster.access().tls();
    return tls.enabled() ? NodeCertificates.of(tls) : new TokenCertificate(token.read());
  }

  /**
   * Returns Akka's settings for TLS. They take precedence over the user's Akka configuration, so
   * that the user cannot turn off TLS by mistake.
   */
  private static Config tls(ClusterConfig.Tls tls) throws SearchFailedException {
    if (!tls.enabled()) {
      return ConfigFactory.parseMap(Map.of("akka.remote.artery.transport", "tls-tcp"));
    }
    ClusterTls checked = checked(tls);
    checked.warnings().forEach(warning -> LogEvent.CERTIFICATE_DOUBTFUL.log(LOG, warning));
    return checked.akka();
  }

  /**
   * Checks the certificates of the configuration, or else the token.
   *
   * @throws SearchFailedException if a check fails; the message names the configuration key at
   *     fault
   */
  static void requireProtection(ClusterConfig cluster) throws SearchFailedException {
    if (cluster.access().tls().enabled()) {
      checked(cluster.access().tls());
    } else {
      var _ = new HttpToken(cluster, System.getenv()).read();
    }
  }

  private static ClusterTls checked(ClusterConfig.Tls tls) throws SearchFailedException {
    try {
      return ClusterTls.check(NodeCertificates.of(tls), Clock.systemUTC());
    } catch (UnusableCertificateException e) {
      throw new SearchFailedException(
          Reason.CONFIGURATION, e.part().configKey() + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns the seed nodes. They are kept out of Akka's configuration, so that Akka does not join
   * the cluster before startup is complete.
   */
  static List<Address> seeds(ClusterConfig cluster) {
    return spelledSeeds(cluster).stream()
        .map(seed -> AddressFromURIString.parse("akka://" + SYSTEM + "@" + seed))
        .toList();
  }
}
