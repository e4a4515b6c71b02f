package org.actornas.cluster.security;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import org.actornas.search.config.ClusterConfig;
import org.actornas.transfer.TlsContexts;

/**
 * The three PEM files by which a node authenticates itself and others. Each new connection for
 * weight transfers rereads the files, so they can be replaced without a restart.
 *
 * @param key the node's private key: RSA, PKCS#8 or PKCS#1, not encrypted
 * @param certificate the node's certificate, signed directly by the authority
 * @param authority a file with only the certificate of the authority
 */
public record NodeCertificates(Path key, Path certificate, Path authority) implements TlsContexts {

  public static NodeCertificates of(ClusterConfig.Tls tls) {
    return new NodeCertificates(tls.key(), tls.certificate(), tls.authority());
  }

  @Override
  public SSLContext current() throws IOException {
    try {
      CertifiedKey own =
          new CertifiedKey(
              new PemFile(key, TlsFile.KEY).key(),
              new PemFile(certificate, TlsFile.CERTIFICATE).certificate());
      return own.trusting(new PemFile(authority, TlsFile.AUTHORITY).onlyCertificate());
    } catch (GeneralSecurityException | UnusableCertificateException e) {
      throw new IOException("the node's certificates can't be used: " + e.getMessage(), e);
    }
  }
}
