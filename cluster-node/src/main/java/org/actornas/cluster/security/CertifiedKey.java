package org.actornas.cluster.security;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A private key and its X.509 certificate. */
record CertifiedKey(PrivateKey key, X509Certificate certificate) {
  private static final byte[] TEXT = new byte[32];

  /** Whether the key is an RSA key, and it and the certificate belong together. */
  boolean fits() {
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(key);
      signature.update(TEXT);
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      signature.update(TEXT);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false; // not an RSA key
    }
  }

  /** Creates a TLS context that presents this certificate, and trusts only one authority. */
  SSLContext trusting(X509Certificate authority) throws GeneralSecurityException, IOException {
    KeyStore own = empty();
    own.setKeyEntry("node", key, new char[0], new Certificate[] {certificate});
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(own, new char[0]);
    KeyStore trusted = empty();
    trusted.setCertificateEntry("authority", authority);
    TrustManagerFactory managers =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    managers.init(trusted);
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(keys.getKeyManagers(), managers.getTrustManagers(), null);
    return context;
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
