package org.actornas.cluster.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.NamedParameterSpec;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.net.ssl.SSLContext;
import org.actornas.transfer.TlsContexts;
import org.actornas.web.AccessToken;

/**
 * The key and the certificate that follow from a cluster's token. Every node with the token derives
 * the same ones, and trusts no other certificate. So a TLS handshake proves that both ends have the
 * token, without sending it.
 */
public final class TokenCertificate implements TlsContexts {
  private static final int KEY_BITS = 256;
  private static final byte[] SALT = "actor-nas node key".getBytes(StandardCharsets.UTF_8);

  /** Everybody who connects sees the certificate, and could test guesses of a token against it. */
  private static final int ITERATIONS = 100_000;

  private final SSLContext context;

  public TokenCertificate(AccessToken token) {
    try {
      KeyPair keys = keys(secret(token));
      X509Certificate certificate = SelfSignedCertificate.of(keys);
      context = new CertifiedKey(keys.getPrivate(), certificate).trusting(certificate);
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("every JDK has PBKDF2, Ed25519 and TLS 1.3", e);
    }
  }

  @Override
  public SSLContext current() {
    return context;
  }

  private static byte[] secret(AccessToken token) throws GeneralSecurityException {
    return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
        .generateSecret(new PBEKeySpec(token.text().toCharArray(), SALT, ITERATIONS, KEY_BITS))
        .getEncoded();
  }

  /**
   * The JDK computes a public key only while it generates a pair. If SHA1PRNG is seeded before its
   * first use, its output depends only on that seed.
   */
  private static KeyPair keys(byte[] secret) throws GeneralSecurityException {
    SecureRandom given = SecureRandom.getInstance("SHA1PRNG");
    given.setSeed(secret);
    KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
    generator.initialize(NamedParameterSpec.ED25519, given);
    return generator.generateKeyPair();
  }
}
