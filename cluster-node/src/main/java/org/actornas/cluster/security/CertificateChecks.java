package org.actornas.cluster.security;

import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;

/**
 * Checks certificates when a node starts. TLS would find most mistakes only when two nodes connect,
 * and would not name the file.
 */
final class CertificateChecks {
  private static final int SIGNS_CERTIFICATES = 5;
  private static final int SIGNS = 0;
  private static final String ANY_PURPOSE = "2.5.29.37.0";
  private static final String SERVER = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT = "1.3.6.1.5.5.7.3.2";
  private static final int LEAST_KEY_BITS = 2048;

  private final Instant now;

  CertificateChecks(Instant now) {
    this.now = now;
  }

  /** Checks that a certificate is valid now and may sign other certificates. */
  void requireAuthority(PemFile file, X509Certificate authority)
      throws UnusableCertificateException {
    if (authority.getBasicConstraints() < 0 || !mayBeUsed(authority, SIGNS_CERTIFICATES)) {
      throw file.unusable(
          "the certificate of %s may not sign others; expected the certificate of an authority"
              .formatted(nameOf(authority)));
    }
    requireValid(file, authority);
  }

  /** Checks that the authority signed a certificate and that a node may use it now. */
  void requireNode(PemFile file, X509Certificate node, PemFile signer, X509Certificate authority)
      throws UnusableCertificateException {
    requireValid(file, node);
    if (!isSignedBy(node, authority)) {
      throw file.unusable(
          "the authority in %s (%s) did not sign it; its issuer is %s"
              .formatted(
                  signer.path(), nameOf(authority), node.getIssuerX500Principal().getName()));
    }
    if (!(node.getPublicKey() instanceof RSAPublicKey key)
        || key.getModulus().bitLength() < LEAST_KEY_BITS) {
      throw file.unusable(
          "its key must be an RSA key of at least %,d bits".formatted(LEAST_KEY_BITS));
    }
    if (!mayBeUsed(node, SIGNS) || !isForBothEnds(node)) {
      throw file.unusable(
          "its key usage must allow digitalSignature, and its extended key usage serverAuth and"
              + " clientAuth, because a node is server and client");
    }
    requirePath(file, node, authority);
  }

  private void requireValid(PemFile file, X509Certificate certificate)
      throws UnusableCertificateException {
    Instant first = certificate.getNotBefore().toInstant();
    Instant last = certificate.getNotAfter().toInstant();
    if (now.isAfter(last)) {
      throw file.unusable(
          "the certificate of %s expired at %s".formatted(nameOf(certificate), last));
    }
    if (now.isBefore(first)) {
      throw file.unusable(
          "the certificate of %s is not valid before %s; this machine's clock says %s"
              .formatted(nameOf(certificate), first, now));
    }
  }

  private static boolean isSignedBy(X509Certificate certificate, X509Certificate authority) {
    try {
      certificate.verify(authority.getPublicKey());
      return certificate.getIssuerX500Principal().equals(authority.getSubjectX500Principal());
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /**
   * Whether a certificate's key may be used for a purpose. A certificate without the key usage
   * extension allows every purpose (RFC 5280).
   */
  private static boolean mayBeUsed(X509Certificate certificate, int bit) {
    boolean[] usage = certificate.getKeyUsage();
    return usage == null || usage[bit];
  }

  private static boolean isForBothEnds(X509Certificate certificate) {
    try {
      List<String> purposes = certificate.getExtendedKeyUsage();
      return purposes == null
          || purposes.contains(ANY_PURPOSE)
          || purposes.containsAll(List.of(SERVER, CLIENT));
    } catch (CertificateParsingException e) {
      return false;
    }
  }

  /**
   * Checks the other rules of RFC 5280. For example, a certificate must not have unknown critical
   * extensions.
   */
  private void requirePath(PemFile file, X509Certificate node, X509Certificate authority)
      throws UnusableCertificateException {
    try {
      CertPath path = CertificateFactory.getInstance("X.509").generateCertPath(List.of(node));
      PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(authority, null)));
      parameters.setRevocationEnabled(false); // there is no list of revoked certificates
      parameters.setDate(Date.from(now));
      var _ = CertPathValidator.getInstance("PKIX").validate(path, parameters);
    } catch (CertPathValidatorException e) {
      throw file.unusable("its path to the authority is not valid: " + e.getMessage());
    } catch (InvalidAlgorithmParameterException e) {
      throw new IllegalArgumentException("the parameters have an authority", e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has PKIX", e);
    }
  }

  private static String nameOf(X509Certificate certificate) {
    return certificate.getSubjectX500Principal().getName();
  }
}
