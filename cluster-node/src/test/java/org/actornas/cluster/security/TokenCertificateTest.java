package org.actornas.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.security.KeyStore;
import java.security.cert.Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import org.actornas.web.AccessToken;
import org.junit.jupiter.api.Test;

class TokenCertificateTest {
  private static final String TOKEN = "0123456789abcdef";
  private static final int BUFFER_BYTES = 1 << 16;
  private static final int ROUNDS = 20;

  private static final TokenEngines CORE = engines(TOKEN);

  private static TokenEngines engines(String token) {
    return new TokenEngines(new TokenCertificate(new AccessToken(token)));
  }

  @Test
  void nodes_with_the_same_token_connect() throws Exception {
    SSLEngine server = CORE.createServerSSLEngine("core", 1);

    shakeHands(engines(TOKEN).createClientSSLEngine("core", 1), server);

    assertThat(server.getSession().getProtocol()).isEqualTo("TLSv1.3");
    assertThat(server.getSession().getPeerCertificates())
        .isEqualTo(server.getSession().getLocalCertificates());
    Certificate own = server.getSession().getLocalCertificates()[0];
    own.verify(own.getPublicKey());
  }

  @Test
  void nodes_with_different_tokens_do_not_connect() {
    SSLEngine client = engines("0123456789abcdeF").createClientSSLEngine("core", 1);

    assertThatThrownBy(() -> shakeHands(client, CORE.createServerSSLEngine("core", 1)))
        .isInstanceOf(SSLHandshakeException.class);
  }

  @Test
  void a_client_that_knows_only_the_certificate_is_rejected() throws Exception {
    SSLEngine member = CORE.createClientSSLEngine("core", 2);
    shakeHands(member, CORE.createServerSSLEngine("core", 2));
    KeyStore seen = KeyStore.getInstance("JKS");
    seen.load(null, null);
    seen.setCertificateEntry("core", member.getSession().getPeerCertificates()[0]);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(seen);
    SSLContext keyless = SSLContext.getInstance("TLSv1.3");
    keyless.init(null, trust.getTrustManagers(), null);
    SSLEngine client = keyless.createSSLEngine();
    client.setUseClientMode(true);

    assertThatThrownBy(() -> shakeHands(client, CORE.createServerSSLEngine("core", 2)))
        .isInstanceOf(SSLHandshakeException.class)
        .hasMessageContaining("Empty client certificate chain");
  }

  private static void shakeHands(SSLEngine client, SSLEngine server) throws SSLException {
    ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
    ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
    client.beginHandshake();
    server.beginHandshake();
    for (int round = 0; round < ROUNDS; round++) {
      step(client, toClient, toServer);
      step(server, toServer, toClient);
    }
    assertThat(server.getHandshakeStatus()).isEqualTo(HandshakeStatus.NOT_HANDSHAKING);
  }

  private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
    switch (engine.getHandshakeStatus()) {
      case NEED_TASK -> engine.getDelegatedTask().run();
      case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
      default -> {
        engine.unwrap(in.flip(), ByteBuffer.allocate(BUFFER_BYTES));
        in.compact();
      }
    }
  }
}
