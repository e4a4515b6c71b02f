package org.actornas.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.actornas.search.SmallRuns;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the certificate of a running node. */
@Tag("integration")
class RotatedCertificatesTest {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /** Shortens the certificate reload interval, which is normally a minute. */
  private static final Config SOON =
      ConfigFactory.parseString(
          "akka.remote.artery.ssl.rotating-keys-engine.ssl-context-cache-ttl = 100 ms");

  @TempDir private static Path made;
  @TempDir private Path folder;

  @RegisterExtension final RemoteNodes nodes = new RemoteNodes();
  private Certificates certificates;
  private RemoteNode core;

  @BeforeAll
  static void generateKeys() throws Exception {
    Certificates.make(made.resolve("certs"), "ours", "core-1", "core-1-new", "worker-1");
  }

  @BeforeEach
  void start() throws Exception {
    certificates = new Certificates(SmallRuns.copy(made.resolve("certs"), folder.resolve("certs")));
    core = node("core-1");
  }

  private RemoteNode node(String name) throws Exception {
    return nodes.start(
        SOON.withFallback(ClusterTls.check(certificates.of(name), Clock.systemUTC()).akka()));
  }

  @Test
  void new_connections_use_the_new_certificate_and_open_ones_continue() throws Exception {
    RemoteNode worker = node("worker-1");
    assertConnected(worker, core);
    assertThat(servedBy(core)).isEqualTo(serialOf("core-1"));

    replace("core-1.key");
    replace("core-1.crt");

    awaitServed(serialOf("core-1-new"));
    assertConnected(worker, core);
    assertConnected(core, worker);
  }

  @Test
  void only_new_connections_fail_while_key_and_certificate_do_not_match() throws Exception {
    RemoteNode worker = node("worker-1");
    assertConnected(worker, core);

    replace("core-1.key");
    Awaitility.await("the files do not fit")
        .atMost(PATIENCE)
        .untilAsserted(
            () -> assertThatThrownBy(() -> servedBy(core)).isInstanceOf(IOException.class));
    assertConnected(worker, core);
    replace("core-1.crt");

    awaitServed(serialOf("core-1-new"));
    assertConnected(worker, core);
    assertConnected(node("worker-1"), core);
  }

  private static void assertConnected(RemoteNode one, RemoteNode other) {
    one.ask(other);
    other.expectAnswerFrom(one);
    one.expectAnswer();
  }

  /** Replaces a file atomically, so that the node never reads half of it. */
  private void replace(String file) throws IOException {
    Path copy =
        Files.copy(certificates.file(file.replace("core-1", "core-1-new")), folder.resolve("copy"));
    Files.move(
        copy,
        certificates.file(file),
        StandardCopyOption.ATOMIC_MOVE,
        StandardCopyOption.REPLACE_EXISTING);
  }

  private BigInteger serialOf(String name) throws Exception {
    return new PemFile(certificates.file(name + ".crt"), TlsFile.CERTIFICATE)
        .certificate()
        .getSerialNumber();
  }

  private void awaitServed(BigInteger serial) {
    Awaitility.await("the new certificate")
        .atMost(PATIENCE)
        .ignoreExceptionsMatching(IOException.class::isInstance)
        .untilAsserted(() -> assertThat(servedBy(core)).isEqualTo(serial));
  }

  /** Returns the serial number of the certificate that the node presents. */
  private static BigInteger servedBy(RemoteNode node) throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {new TrustAll()}, null);
    try (SSLSocket socket =
        (SSLSocket)
            context
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), node.port())) {
      socket.setSoTimeout((int) PATIENCE.toMillis());
      socket.startHandshake();
      return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
    }
  }

  /** A trust manager that accepts any certificate. */
  private static final class TrustAll implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
