package org.actornas.web;

import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import java.util.List;

/**
 * Rejects unknown host names when the server listens only on loopback. This prevents DNS rebinding,
 * in which a malicious site points its own host name at this machine to read the runs.
 */
public final class KnownHosts extends AllDirectives {
  private static final String IP_ADDRESS = "[0-9.]+|.*:.*";

  private final String own;
  private final List<String> allowed;
  private final String setting;

  /**
   * @param own the host that the server listens on
   * @param allowed further names, such as those of a proxy
   * @param setting the key or option that allows a name, for the message
   */
  public KnownHosts(String own, List<String> allowed, String setting) {
    this.own = own;
    this.allowed = List.copyOf(allowed);
    this.setting = setting;
  }

  /** Wraps a route with the host name check. */
  public Route only(Route inner) {
    if (!own.equals("localhost") && !own.startsWith("127.") && !own.equals("::1")) {
      return inner; // remote clients may use any host name
    }
    return extractHost(
        host ->
            host.equals("localhost")
                    || host.matches(IP_ADDRESS)
                    || allowed.stream().anyMatch(host::equalsIgnoreCase)
                ? inner
                : complete(
                    StatusCodes.FORBIDDEN,
                    "This server does not answer for the host name %s. Use localhost or an IP address, or allow the name with %s."
                        .formatted(host, setting)));
  }
}
