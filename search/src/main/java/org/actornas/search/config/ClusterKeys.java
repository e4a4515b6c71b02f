package org.actornas.search.config;

import static org.actornas.search.config.Key.choice;
import static org.actornas.search.config.Key.file;
import static org.actornas.search.config.Key.flag;
import static org.actornas.search.config.Key.folder;
import static org.actornas.search.config.Key.list;
import static org.actornas.search.config.Key.text;
import static org.actornas.search.config.Key.whole;
import static org.actornas.search.config.Setting.record;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The keys of {@code nas.cluster}, which are the settings of one node. */
final class ClusterKeys {
  private static final int MAX_PORT = 65_535;
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._:-]+|\\[[0-9A-Fa-f:.]+\\]");
  private static final Pattern HOST_AND_PORT = Pattern.compile("(.+):([0-9]{1,5})");

  static final Setting<ClusterConfig> ALL =
      record(
          ClusterConfig.class,
          list(
              "cluster.roles",
              "core, worker, or both: [core, worker]",
              text -> ClusterConfig.Role.valueOf(text.toUpperCase(Locale.ROOT))),
          text(
              "cluster.name",
              SearchConfig.Run.ID,
              name -> name.isEmpty() || SearchConfig.Run.isId(name)),
          record(
              ClusterConfig.Address.class,
              host("cluster.host"),
              whole("cluster.port", 0, MAX_PORT),
              whole("cluster.weights-port", 0, MAX_PORT)),
          record(
              ClusterConfig.Joining.class,
              choice("cluster.discovery", ClusterConfig.Discovery.class),
              whole("cluster.core-nodes", 1, 100),
              list(
                  "cluster.seeds",
                  "a list of host:port, such as [\"10.0.0.1:25520\"]",
                  ClusterKeys::seed),
              Key.durationWithUnit("cluster.leave-when-idle")),
          whole("cluster.searches-at-once", 1, 100),
          record(
              ClusterConfig.Storage.class,
              folder("cluster.directory", "a folder"),
              text("cluster.corpus-path", "a folder, or nothing", any -> true)),
          record(
              ClusterConfig.Access.class,
              record(
                  ClusterConfig.Http.class,
                  host("cluster.http.host"),
                  whole("cluster.http.port", 0, MAX_PORT),
                  text(
                      "cluster.http.token",
                      "at least 16 letters and digits, or nothing",
                      token -> token.isEmpty() || ClusterConfig.Http.isToken(token)),
                  Key.texts(
                      "cluster.http.allowed-hosts",
                      "a list of host names without ports, such as [nas.example.org]",
                      name -> name.matches("[A-Za-z0-9._-]+"))),
              record(
                  ClusterConfig.Tls.class,
                  flag("cluster.tls.enabled"),
                  file("cluster.tls.key"),
                  file("cluster.tls.certificate"),
                  file("cluster.tls.authority")),
              flag("cluster.allow-programs")));

  private ClusterKeys() {}

  /** Checks the rules that involve two keys. */
  static void compare(SettingsReader keys) {
    keys.compare(
        "cluster.leave-when-idle",
        "cluster.roles",
        (Duration idle, List<ClusterConfig.Role> roles) ->
            idle.isZero() || !roles.contains(ClusterConfig.Role.CORE),
        "expected 0 s, because nas.cluster.roles has core. Only a node without the role core can leave");
    for (String file : List.of("key", "certificate", "authority")) {
      keys.compare(
          "cluster.tls." + file,
          "cluster.tls.enabled",
          (Path path, Boolean enabled) -> !enabled || !path.toString().isBlank(),
          "expected a PEM file, because nas.cluster.tls.enabled is %s");
    }
  }

  private static Key<String> host(String path) {
    return text(path, "a host name or address", text -> HOST.matcher(text).matches());
  }

  private static String seed(String text) {
    Matcher matcher = HOST_AND_PORT.matcher(text);
    if (!matcher.matches() || !HOST.matcher(matcher.group(1)).matches()) {
      throw new IllegalArgumentException("no host:port");
    }
    int port = Integer.parseInt(matcher.group(2));
    if (port < 1 || port > MAX_PORT) {
      throw new IllegalArgumentException("no port");
    }
    return text;
  }
}
