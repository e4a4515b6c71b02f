package org.actornas.cluster.security;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The TLS settings of a node. Nodes use only TLS 1.3, and both ends of a connection present a
 * certificate that the cluster's authority signed.
 *
 * @param akka settings that must override all other settings of Akka
 * @param warnings one sentence for each certificate that expires soon, and one if the key is
 *     world-readable
 */
public record ClusterTls(Config akka, List<String> warnings) {
  private static final Duration SOON = Duration.ofDays(30);

  /**
   * After the certificate files are replaced, new connections use the new files within this time.
   */
  private static final Duration RELOAD = Duration.ofMinutes(1);

  public ClusterTls {
    warnings = List.copyOf(warnings);
  }

  /**
   * Checks that the files exist, belong together and are valid now.
   *
   * @throws UnusableCertificateException for the first file that can't be used
   */
  public static ClusterTls check(NodeCertificates files, Clock clock)
      throws UnusableCertificateException {
    PemFile keyFile = new PemFile(files.key(), TlsFile.KEY);
    PemFile certificateFile = new PemFile(files.certificate(), TlsFile.CERTIFICATE);
    PemFile authorityFile = new PemFile(files.authority(), TlsFile.AUTHORITY);
    Instant now = clock.instant();
    CertificateChecks checks = new CertificateChecks(now);

    X509Certificate authority = authorityFile.onlyCertificate();
    checks.requireAuthority(authorityFile, authority);
    X509Certificate certificate = certificateFile.certificate();
    checks.requireNode(certificateFile, certificate, authorityFile, authority);
    if (!new CertifiedKey(keyFile.key(), certificate).fits()) {
      throw keyFile.unusable(
          "it is not the key of the certificate in %s".formatted(files.certificate()));
    }

    List<String> warnings = new ArrayList<>();
    warnOfExpiry(certificateFile, certificate, now, warnings);
    warnOfExpiry(authorityFile, authority, now, warnings);
    if (keyFile.isOpenToOthers()) {
      warnings.add(
          "%s: every user of this machine can read this key; its mode should be 600"
              .formatted(files.key()));
    }
    return new ClusterTls(akka(files), warnings);
  }

  private static void warnOfExpiry(
      PemFile file, X509Certificate certificate, Instant now, List<String> warnings) {
    Duration left = Duration.between(now, end(certificate));
    if (left.compareTo(SOON) < 0) {
      warnings.add(
          "%s: the certificate expires in %d days, at %s"
              .formatted(file.path(), left.toDays(), end(certificate)));
    }
  }

  private static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  /**
   * Returns Akka's settings for TLS. Akka's rotating-keys engine reloads replaced files and always
   * requires a client certificate.
   */
  private static Config akka(NodeCertificates files) {
    return ConfigFactory.parseMap(
            Map.of(
                "transport",
                "tls-tcp",
                "ssl.ssl-engine-provider",
                "akka.remote.artery.tcp.ssl.RotatingKeysSSLEngineProvider",
                "ssl.rotating-keys-engine",
                Map.of(
                    "key-file", files.key().toAbsolutePath().toString(),
                    "cert-file", files.certificate().toAbsolutePath().toString(),
                    "ca-cert-file", files.authority().toAbsolutePath().toString(),
                    "protocol", "TLSv1.3",
                    "enabled-algorithms",
                        List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384"),
                    "ssl-context-cache-ttl", RELOAD)),
            "the cluster's certificates")
        .atPath("akka.remote.artery");
  }
}
