package org.actornas.deploy.serve;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * The options of a {@link ModelServer}.
 *
 * @param port 0 for any free one
 * @param allowedHosts the host names of proxies
 * @param key the token that requests must have
 */
public record ServerOptions(
    InetAddress host, int port, List<String> allowedHosts, Optional<String> key, Limits limits) {
  /**
   * The limits on the server's work.
   *
   * @param tokens the most in one response
   * @param bytes the most in the body of a request
   */
  public record Limits(int threads, int waiting, int tokens, int bytes) {}
}
