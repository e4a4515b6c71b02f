package org.actornas.cluster.security;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;

/** An RSA key and its X.509 certificate. */
record CertifiedKey(PrivateKey key, X509Certificate certificate) {
  private static final byte[] TEXT = new byte[32];

  /** Whether the key and the certificate belong together. */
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
}
