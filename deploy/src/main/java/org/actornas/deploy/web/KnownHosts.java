package org.actornas.deploy.web;

import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;

/**
 * Rejects requests for foreign host names if only this machine can reach the server. Otherwise a
 * page on the internet could read the runs: the owner of the page can make the page's host name
 * resolve to this machine (DNS rebinding).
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

  /** Answers only requests that name this machine. */
  public Route only(Route inner) {
    if (!own.equals("localhost") && !own.startsWith("127.") && !own.equals("::1")) {
      return inner; // other machines may know this one by any name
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
