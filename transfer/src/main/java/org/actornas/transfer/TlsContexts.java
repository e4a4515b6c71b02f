package org.actornas.transfer;

import java.io.IOException;
import javax.net.ssl.SSLContext;

/**
 * Provides the certificates for each new connection. If the certificate files are replaced on disk,
 * later connections use the new ones.
 */
@FunctionalInterface
public interface TlsContexts {
  /**
   * The context for one connection: the node's own key and certificate, and the authority that must
   * have signed the peer's certificate. Several threads may call this method at once.
   *
   * @throws IOException if the certificates cannot be used now. The connection then fails
   */
  SSLContext current() throws IOException;
}
