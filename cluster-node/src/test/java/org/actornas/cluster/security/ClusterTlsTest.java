package org.actornas.cluster.security;

import static org.actornas.cluster.security.TlsFile.AUTHORITY;
import static org.actornas.cluster.security.TlsFile.CERTIFICATE;
import static org.actornas.cluster.security.TlsFile.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterTlsTest {
  private static final Clock NOW = Clock.systemUTC();

  @TempDir private static Path shared;
  private static Certificates ours;
  private static Certificates others;

  @TempDir private Path folder;

  @BeforeAll
  static void make() throws Exception {
    ours = Certificates.make(shared.resolve("ours"), "ours", "core-1", "worker-1");
    others = Certificates.make(shared.resolve("others"), "ours", "core-1");
  }

  /** Asserts that the file selected by {@code part} is rejected. */
  private static void assertRejected(
      NodeCertificates files, Clock clock, TlsFile part, String problem) {
    Path file =
        switch (part) {
          case KEY -> files.key();
          case CERTIFICATE -> files.certificate();
          case AUTHORITY -> files.authority();
        };
    assertThatThrownBy(() -> ClusterTls.check(files, clock))
        .isInstanceOfSatisfying(
            UnusableCertificateException.class, e -> assertThat(e.part()).isEqualTo(part))
        .hasMessageStartingWith(file + ": ")
        .hasMessageContaining(problem);
  }

  private Path text(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content);
  }

  @Test
  void valid_files_configure_akka_for_mutual_tls() throws Exception {
    ClusterTls tls = ClusterTls.check(ours.of("core-1"), NOW);

    Config artery = tls.akka().getConfig("akka.remote.artery");
    assertThat(artery.getString("transport")).isEqualTo("tls-tcp");
    assertThat(artery.getString("ssl.ssl-engine-provider"))
        .isEqualTo("akka.remote.artery.tcp.ssl.RotatingKeysSSLEngineProvider");
    Config engine = artery.getConfig("ssl.rotating-keys-engine");
    assertThat(engine.getString("protocol")).isEqualTo("TLSv1.3");
    assertThat(engine.getString("key-file")).isEqualTo(ours.file("core-1.key").toString());
    assertThat(engine.getString("cert-file")).isEqualTo(ours.file("core-1.crt").toString());
    assertThat(engine.getString("ca-cert-file")).isEqualTo(ours.file("ca.crt").toString());
    assertThat(tls.warnings()).isEmpty();
  }

  @Test
  void a_missing_file_is_reported() {
    Path missing = folder.resolve("missing");
    Path key = ours.file("core-1.key");
    Path certificate = ours.file("core-1.crt");
    Path authority = ours.file("ca.crt");
    String problem = "the file does not exist";

    assertRejected(new NodeCertificates(missing, certificate, authority), NOW, KEY, problem);
    assertRejected(new NodeCertificates(key, missing, authority), NOW, CERTIFICATE, problem);
    assertRejected(new NodeCertificates(key, certificate, missing), NOW, AUTHORITY, problem);
  }

  @ParameterizedTest
  @CsvSource({
    "core-1.crt, core-1.crt, ca.crt, KEY, it has a CERTIFICATE; expected a PRIVATE KEY",
    "core-1.key, core-1.key, ca.crt, CERTIFICATE, it is not a certificate in PEM",
    "core-1.key, core-1.crt, core-1.crt, AUTHORITY, may not sign others",
    "core-1.key, ca.crt, ca.crt, CERTIFICATE, must allow digitalSignature",
    "worker-1.key, core-1.crt, ca.crt, KEY, it is not the key of the certificate in ",
    "core-1.key, core-1.crt, ../others/ca.crt, CERTIFICATE, did not sign it"
  })
  void files_that_do_not_belong_together_are_rejected(
      String key, String certificate, String authority, TlsFile wrong, String problem) {
    assertRejected(
        new NodeCertificates(ours.file(key), ours.file(certificate), ours.file(authority)),
        NOW,
        wrong,
        problem);
  }

  @Test
  void expired_and_future_certificates_are_rejected() {
    NodeCertificates files = ours.of("core-1");

    assertRejected(files, Clock.offset(NOW, Duration.ofDays(91)), CERTIFICATE, "expired at ");
    assertRejected(files, Clock.offset(NOW, Duration.ofDays(101)), AUTHORITY, "expired at ");
    assertRejected(
        files, Clock.offset(NOW, Duration.ofDays(-1)), AUTHORITY, "this machine's clock says ");
  }

  @Test
  void a_certificate_that_expires_within_thirty_days_is_a_warning() throws Exception {
    ClusterTls early = ClusterTls.check(ours.of("core-1"), Clock.offset(NOW, Duration.ofDays(59)));
    ClusterTls late = ClusterTls.check(ours.of("core-1"), Clock.offset(NOW, Duration.ofDays(61)));
    ClusterTls both = ClusterTls.check(ours.of("core-1"), Clock.offset(NOW, Duration.ofDays(80)));

    assertThat(early.warnings()).isEmpty();
    assertThat(late.warnings())
        .singleElement()
        .asString()
        .startsWith(ours.file("core-1.crt") + ": the certificate expires in 28 days");
    assertThat(both.warnings()).hasSize(2);
    assertThat(both.warnings().get(1)).startsWith(ours.file("ca.crt") + ": ");
  }

  @Test
  void a_key_that_every_user_can_read_is_a_warning() throws Exception {
    NodeCertificates files = ours.of("core-1");
    Path open = text("open.key", Files.readString(files.key()));
    Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-r--r--"));

    ClusterTls tls =
        ClusterTls.check(new NodeCertificates(open, files.certificate(), files.authority()), NOW);

    assertThat(tls.warnings()).singleElement().asString().contains("its mode should be 600");
  }

  @Test
  void an_authority_file_with_two_certificates_is_rejected() throws Exception {
    NodeCertificates files = ours.of("core-1");
    Path both =
        text(
            "both.crt",
            Files.readString(files.authority()) + Files.readString(others.file("ca.crt")));

    assertRejected(
        new NodeCertificates(files.key(), files.certificate(), both),
        NOW,
        AUTHORITY,
        "it has 2 certificates");
  }

  @Test
  void only_unencrypted_pkcs1_and_pkcs8_keys_are_accepted() throws Exception {
    NodeCertificates files = ours.of("core-1");
    PrivateKeyInfo key =
        PrivateKeyInfo.getInstance(new PemFile(files.key(), TlsFile.KEY).key().getEncoded());
    byte[] pkcs1 = key.parsePrivateKey().toASN1Primitive().getEncoded();

    assertThat(ClusterTls.check(withKey(pem("RSA PRIVATE KEY", pkcs1)), NOW).warnings()).isEmpty();
    for (Path wrong :
        List.of(
            pem("ENCRYPTED PRIVATE KEY", pkcs1),
            pem("PRIVATE KEY", "no key".getBytes(StandardCharsets.US_ASCII)),
            pem("RSA PRIVATE KEY", "no key".getBytes(StandardCharsets.US_ASCII)),
            text("empty", ""),
            text("two", Files.readString(files.key()).repeat(2)))) {
      assertThatThrownBy(() -> ClusterTls.check(withKey(wrong), NOW))
          .isInstanceOf(UnusableCertificateException.class)
          .hasMessageStartingWith(wrong + ": ");
    }
  }

  private static NodeCertificates withKey(Path key) {
    NodeCertificates files = ours.of("core-1");
    return new NodeCertificates(key, files.certificate(), files.authority());
  }

  private Path pem(String label, byte[] content) throws IOException {
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(label, content));
    }
    Path file = Files.createTempFile(folder, "key", ".pem");
    return Files.writeString(file, text.toString());
  }
}
