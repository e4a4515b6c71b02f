package org.actornas.cluster.security;

import java.math.BigInteger;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The certificates of a cluster in a folder, as nas certs creates them. */
public final class Certificates {
  /**
   * The smallest size that a node accepts. The usual size takes seconds without the optimizing
   * compiler.
   */
  static final int KEY_BITS = 2048;

  private final Path folder;

  Certificates(Path folder) {
    this.folder = folder;
  }

  static Certificates make(Path folder, String cluster, String... nodes) throws Exception {
    var _ =
        new CertificateFolder(folder, Clock.systemUTC(), KEY_BITS)
            .add(
                Optional.of(cluster),
                List.of(nodes),
                new CertificateFolder.Validity(Duration.ofDays(100), Duration.ofDays(90)));
    return new Certificates(folder);
  }

  Path file(String name) {
    return folder.resolve(name);
  }

  NodeCertificates of(String node) {
    return new NodeCertificates(file(node + ".key"), file(node + ".crt"), file("ca.crt"));
  }

  /**
   * Creates a key and its self-signed certificate.
   *
   * @param cluster the cluster name in the certificate's subject
   * @param address the address for which the certificate is valid
   */
  public static KeyStore.PrivateKeyEntry selfSigned(String cluster, GeneralName address)
      throws Exception {
    KeyPair keys = CertificateAuthority.newKeys(KEY_BITS);
    X500Name name = new X500Name("O=%1$s,OU=core-1,CN=%1$s".formatted(cluster));
    Instant now = Instant.now();
    X509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
            name,
            BigInteger.TWO,
            Date.from(now.minusSeconds(60)),
            Date.from(now.plusSeconds(3600)),
            name,
            keys.getPublic());
    builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(address));
    Certificate certificate =
        new JcaX509CertificateConverter()
            .getCertificate(
                builder.build(
                    new JcaContentSignerBuilder("SHA256withRSA").build(keys.getPrivate())));
    return new KeyStore.PrivateKeyEntry(keys.getPrivate(), new Certificate[] {certificate});
  }
}
