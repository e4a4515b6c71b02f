package org.actornas.cluster.security;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.actornas.protocol.transfer.TlsContexts;
import org.actornas.search.config.ClusterConfig;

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
      KeyStore own = empty();
      own.setKeyEntry(
          "node",
          new PemFile(key, TlsFile.KEY).key(),
          new char[0],
          new Certificate[] {new PemFile(certificate, TlsFile.CERTIFICATE).certificate()});
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(own, new char[0]);
      KeyStore trusted = empty();
      X509Certificate trust = new PemFile(authority, TlsFile.AUTHORITY).onlyCertificate();
      trusted.setCertificateEntry("authority", trust);
      TrustManagerFactory managers =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(trusted);
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(keys.getKeyManagers(), managers.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | UnusableCertificateException e) {
      throw new IOException("the node's certificates can't be used: " + e.getMessage(), e);
    }
  }

  /**
   * Returns an empty key store in memory. Avoids the default type of key store, because that type
   * encrypts the key, which takes 0.1 s for each connection.
   */
  private static KeyStore empty() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }
}
