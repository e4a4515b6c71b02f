package org.actornas.cluster.security;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x500.style.IETFUtils;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Signs the certificates of one cluster's nodes (RFC 5280, RSA).
 *
 * <p>Akka connects two nodes if the same authority signed both certificates and both contain the
 * same name. Each certificate therefore has the cluster's name as its only name. The node's name
 * appears in the subject's organizational unit, for information only.
 *
 * @param identity the authority's certificate and key
 */
record CertificateAuthority(CertifiedKey identity) {
  private static final String ALGORITHM = "SHA256withRSA";

  /** How far certificates are backdated to allow for clock skew. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofHours(1);

  /** A serial number is positive and has at most 20 octets (RFC 5280). */
  private static final int SERIAL_BITS = 159;

  private static final SecureRandom RANDOM = new SecureRandom();

  /**
   * Creates an authority.
   *
   * @param cluster the name in the certificates of all nodes
   * @param validity the time from now until the authority expires
   */
  static CertificateAuthority create(String cluster, KeyPair keys, Instant now, Duration validity) {
    X500Name name =
        new X500NameBuilder(BCStyle.INSTANCE)
            .addRDN(BCStyle.O, cluster)
            .addRDN(BCStyle.CN, "certificate authority")
            .build();
    try {
      X509v3CertificateBuilder builder =
          certificate(name, name, keys.getPublic(), now, now.plus(validity))
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
              .addExtension(
                  Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
      return new CertificateAuthority(
          new CertifiedKey(keys.getPrivate(), sign(builder, keys.getPrivate())));
    } catch (CertIOException | GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has RSA and SHA-256", e);
    }
  }

  /** The cluster name; empty for an externally created authority that has no name. */
  Optional<String> cluster() {
    try {
      RDN[] organizations =
          new JcaX509CertificateHolder(identity.certificate()).getSubject().getRDNs(BCStyle.O);
      return organizations.length == 0
          ? Optional.empty()
          : Optional.of(IETFUtils.valueToString(organizations[0].getFirst().getValue()));
    } catch (CertificateException e) {
      throw new IllegalStateException("the certificate can't be encoded again", e);
    }
  }

  /**
   * Creates the certificate of a node.
   *
   * @param validity the time from now until the certificate expires. A certificate never outlives
   *     the authority
   */
  CertifiedKey issue(String cluster, String node, KeyPair keys, Instant now, Duration validity) {
    X509Certificate authority = identity.certificate();
    Instant end = now.plus(validity);
    Instant last = authority.getNotAfter().toInstant();
    X500Name name =
        new X500NameBuilder(BCStyle.INSTANCE)
            .addRDN(BCStyle.O, cluster)
            .addRDN(BCStyle.OU, node)
            .addRDN(BCStyle.CN, cluster)
            .build();
    KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    try {
      X509v3CertificateBuilder builder =
          certificate(
                  new JcaX509CertificateHolder(authority).getSubject(),
                  name,
                  keys.getPublic(),
                  now,
                  end.isBefore(last) ? end : last)
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
              .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
              .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
              .addExtension(
                  Extension.subjectAlternativeName,
                  false,
                  new GeneralNames(new GeneralName(GeneralName.dNSName, cluster)))
              .addExtension(
                  Extension.authorityKeyIdentifier,
                  false,
                  new JcaX509ExtensionUtils()
                      .createAuthorityKeyIdentifier(authority.getPublicKey()));
      return new CertifiedKey(keys.getPrivate(), sign(builder, identity.key()));
    } catch (CertIOException | GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has RSA and SHA-256", e);
    }
  }

  private static X509v3CertificateBuilder certificate(
      X500Name issuer, X500Name subject, PublicKey key, Instant now, Instant end)
      throws CertIOException, GeneralSecurityException {
    // the lowest bit is set, because 0 is not a valid serial number
    BigInteger serial = new BigInteger(SERIAL_BITS, RANDOM).setBit(0);
    return new JcaX509v3CertificateBuilder(
            issuer, serial, Date.from(now.minus(CLOCK_TOLERANCE)), Date.from(end), subject, key)
        .addExtension(
            Extension.subjectKeyIdentifier,
            false,
            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
  }

  private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
      throws CertificateException {
    try {
      return new JcaX509CertificateConverter()
          .getCertificate(builder.build(new JcaContentSignerBuilder(ALGORITHM).build(key)));
    } catch (OperatorCreationException e) {
      throw new IllegalStateException("every Java platform has " + ALGORITHM, e);
    }
  }

  static KeyPair newKeys(int bits) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(bits, RANDOM);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has RSA", e);
    }
  }
}
