package org.actornas.deploy.web;

import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;

/**
 * Rejects unknown host names when the server listens only on loopback. This prevents DNS rebinding,
 * in which a malicious site points its own host name at this machine to read the runs.
 */
public final class KnownHosts extends AllDirectives {
  private static final String IP_ADDRESS = "[0-9.]+|.*:.*";

  private final String own;

  /**
   * @param own the host that the server listens on
   */
  public KnownHosts(String own) {
    this.own = own;
  }

  /** Wraps a route with the host name check. */
  public Route only(Route inner) {
    if (!own.equals("localhost") && !own.startsWith("127.") && !own.equals("::1")) {
      return inner; // remote clients may use any host name
    }
    return extractHost(
        host ->
            host.equals("localhost") || host.matches(IP_ADDRESS)
                ? inner
                : complete(
                    StatusCodes.FORBIDDEN,
                    "This server does not answer for the host name %s. Use localhost or an IP address."
                        .formatted(host)));
  }
}
