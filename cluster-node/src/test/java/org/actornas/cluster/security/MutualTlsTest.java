package org.actornas.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.serialization.DisabledJavaSerializer;
import akka.serialization.SerializationExtension;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests mutual TLS over real sockets, both between nodes and with clients that lack a valid
 * certificate.
 */
@Tag("integration")
class MutualTlsTest {
  private static final String CLUSTER = "ours";
  private static final int PATIENCE_MILLIS = 20_000;
  private static final Config PLAIN =
      ConfigFactory.parseString("akka.remote.artery.transport = tcp");

  @TempDir private static Path shared;
  private static Certificates ours;
  private static Certificates otherAuthority;
  private static Certificates otherCluster;

  @RegisterExtension final RemoteNodes nodes = new RemoteNodes();

  @BeforeAll
  static void make() throws Exception {
    ours = Certificates.make(shared.resolve("ours"), CLUSTER, "core-1", "worker-1");
    otherAuthority = Certificates.make(shared.resolve("authority"), CLUSTER, "core-1");
    otherCluster = otherClusterOfOurAuthority(shared.resolve("cluster"));
  }

  /**
   * Issues a certificate for another cluster from our authority, as an operator might by mistake.
   */
  private static Certificates otherClusterOfOurAuthority(Path folder) throws Exception {
    Files.createDirectory(folder);
    X509Certificate authority =
        new PemFile(ours.file("ca.crt"), TlsFile.AUTHORITY).onlyCertificate();
    CertifiedKey node =
        new CertificateAuthority(
                new CertifiedKey(new PemFile(ours.file("ca.key"), TlsFile.KEY).key(), authority))
            .issue(
                "theirs",
                "core-1",
                CertificateAuthority.newKeys(Certificates.KEY_BITS),
                Instant.now(),
                Duration.ofDays(9));
    new PemFile(folder.resolve("core-1.key"), TlsFile.KEY).write(node.key());
    new PemFile(folder.resolve("core-1.crt"), TlsFile.CERTIFICATE).write(node.certificate());
    new PemFile(folder.resolve("ca.crt"), TlsFile.AUTHORITY).write(authority);
    return new Certificates(folder);
  }

  private RemoteNode node(NodeCertificates files) throws Exception {
    return nodes.start(ClusterTls.check(files, Clock.systemUTC()).akka());
  }

  /** The settings of {@link ClusterTls} without its checks. */
  private static Config unchecked(NodeCertificates files) throws Exception {
    return ConfigFactory.parseString(
            """
            akka.remote.artery.ssl.rotating-keys-engine {
              key-file = "%s"
              cert-file = "%s"
              ca-cert-file = "%s"
            }
            """
                .formatted(files.key(), files.certificate(), files.authority()))
        .withFallback(ClusterTls.check(ours.of("core-1"), Clock.systemUTC()).akka());
  }

  @Test
  void a_node_of_another_authority_can_neither_send_nor_receive() throws Exception {
    NodeCertificates stranger = otherAuthority.of("core-1");

    assertCannotSend(node(stranger));
    assertCannotSend(
        nodes.start(
            unchecked(
                new NodeCertificates(
                    stranger.key(), stranger.certificate(), ours.file("ca.crt")))));
    assertCannotReceive(node(stranger));
  }

  @Test
  void a_node_with_a_self_signed_certificate_can_not_send() throws Exception {
    KeyStore.PrivateKeyEntry self =
        Certificates.selfSigned(CLUSTER, new GeneralName(GeneralName.dNSName, CLUSTER));
    Path key = shared.resolve("self.key");
    Path certificate = shared.resolve("self.crt");
    new PemFile(key, TlsFile.KEY).write(self.getPrivateKey());
    new PemFile(certificate, TlsFile.CERTIFICATE).write((X509Certificate) self.getCertificate());

    assertCannotSend(
        nodes.start(unchecked(new NodeCertificates(key, certificate, ours.file("ca.crt")))));
  }

  @Test
  void a_node_of_another_cluster_with_the_same_authority_can_neither_send_nor_receive()
      throws Exception {
    assertCannotSend(node(otherCluster.of("core-1")));
    assertCannotReceive(node(otherCluster.of("core-1")));
  }

  @Test
  void a_node_without_tls_can_not_send_to_a_node_with_tls() throws Exception {
    // shortens the timeout, because a node without TLS never gets an answer that it understands
    Config impatient =
        ConfigFactory.parseString("akka.remote.artery.advanced.handshake-timeout = 2s");

    assertCannotSend(nodes.start(impatient.withFallback(PLAIN)));
  }

  @Test
  void nodes_without_tls_exchange_messages() {
    RemoteNode open = nodes.start(PLAIN);
    RemoteNode other = nodes.start(PLAIN);

    other.ask(open);

    open.expectAnswerFrom(other);
  }

  /** Asserts that the stranger's message is dropped, while a valid node's later message arrives. */
  private void assertCannotSend(RemoteNode stranger) throws Exception {
    RemoteNode core = node(ours.of("core-1"));
    RemoteNode worker = node(ours.of("worker-1"));

    stranger.ask(core);
    stranger.awaitRejectionBy(core);
    worker.ask(core);

    core.expectAnswerFrom(worker);
    worker.expectAnswer();
    core.expectNothingMore();
  }

  private void assertCannotReceive(RemoteNode stranger) throws Exception {
    RemoteNode worker = node(ours.of("worker-1"));
    RemoteNode core = node(ours.of("core-1"));

    worker.ask(stranger);
    worker.awaitRejectionBy(stranger);
    worker.ask(core);

    core.expectAnswerFrom(worker);
    stranger.expectNothingMore();
  }

  @Test
  void a_client_without_a_certificate_of_the_cluster_is_disconnected() throws Exception {
    RemoteNode core = node(ours.of("core-1"));

    for (SSLContext stranger :
        List.of(
            withoutCertificate(),
            with(otherAuthority.of("core-1")),
            with(otherCluster.of("core-1")))) {
      try (SSLSocket socket = socketTo(core, stranger)) {
        socket.setSoTimeout(PATIENCE_MILLIS);
        assertThatThrownBy(() -> talk(socket))
            .isInstanceOf(IOException.class)
            .isNotInstanceOf(SocketTimeoutException.class);
      }
    }
    try (SSLSocket socket = socketTo(core, with(ours.of("worker-1")))) {
      socket.setSoTimeout(500); // the connection stays open without data
      assertThatThrownBy(() -> talk(socket)).isInstanceOf(SocketTimeoutException.class);
    }
  }

  @Test
  void a_client_with_tls_1_2_is_rejected() throws Exception {
    RemoteNode core = node(ours.of("core-1"));

    try (SSLSocket socket = socketTo(core, with(ours.of("worker-1")))) {
      socket.setEnabledProtocols(new String[] {"TLSv1.2"});

      assertThatThrownBy(socket::startHandshake).isInstanceOf(IOException.class);
    }
  }

  @Test
  void a_client_without_tls_is_disconnected() throws Exception {
    RemoteNode core = node(ours.of("core-1"));

    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), core.port())) {
      socket.setSoTimeout(PATIENCE_MILLIS);
      socket.getOutputStream().write("AKKA\1 let me in".getBytes(StandardCharsets.US_ASCII));
      assertThat(readToTheEnd(socket)).as("bytes of a TLS alert").isLessThan(100);
    }
  }

  /** Returns when the other side closes the connection. */
  private static int readToTheEnd(Socket socket) throws IOException {
    int count = 0;
    try {
      while (socket.getInputStream().read() >= 0) {
        count++;
      }
    } catch (SocketException reset) {
      // the other side closed before it had read everything
    }
    return count;
  }

  private static SSLSocket socketTo(RemoteNode node, SSLContext context) throws IOException {
    return (SSLSocket)
        context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), node.port());
  }

  /** Returns a context that trusts our authority but presents the certificate in {@code files}. */
  private static SSLContext with(NodeCertificates files) throws IOException {
    return new NodeCertificates(files.key(), files.certificate(), ours.file("ca.crt")).current();
  }

  private static SSLContext withoutCertificate() throws Exception {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    store.setCertificateEntry(
        "ca", new PemFile(ours.file("ca.crt"), TlsFile.AUTHORITY).onlyCertificate());
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  /**
   * Performs the handshake, writes and then reads. The read is needed because a TLS 1.3 client only
   * then learns that its certificate was rejected.
   */
  private static void talk(SSLSocket socket) throws IOException {
    socket.startHandshake();
    socket.getOutputStream().write("AKKA\1".getBytes(StandardCharsets.US_ASCII));
    if (socket.getInputStream().read() < 0) {
      throw new IOException("closed");
    }
  }

  @Test
  void java_serialization_is_disabled() throws Exception {
    RemoteNode core = node(ours.of("core-1"));

    assertThat(
            SerializationExtension.get(core.system())
                .findSerializerFor(new ArrayList<>(List.of(1))))
        .isInstanceOf(DisabledJavaSerializer.class);
  }
}
