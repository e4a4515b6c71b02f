package org.actornas.deploy.serve;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * The options of a {@link ModelServer}.
 *
 * @param port 0 for any free one
 * @param allowedHosts the host names of proxies
 * @param allowedOrigins those of other pages that may call the server, as a browser spells them
 * @param key the token that requests must have
 */
public record ServerOptions(
    InetAddress host,
    int port,
    List<String> allowedHosts,
    List<String> allowedOrigins,
    Optional<String> key,
    Limits limits) {
  /**
   * The limits on the server's work.
   *
   * @param tokens the most in one response
   * @param bytes the most in the body of a request
   */
  public record Limits(int threads, int waiting, int tokens, int bytes) {
    private static final int IDLE_CONNECTIONS = 1024;

    /** The most open connections. A further one waits until another closes. */
    public int connections() {
      return threads + waiting + IDLE_CONNECTIONS;
    }
  }
}
