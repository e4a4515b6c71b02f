package org.actornas.deploy.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** Begins TLS connections and resets them once the server has answered. */
final class BrokenHandshake {
  private final byte[] greeting;

  BrokenHandshake() throws IOException, NoSuchAlgorithmException {
    SSLEngine client = SSLContext.getDefault().createSSLEngine();
    client.setUseClientMode(true);
    ByteBuffer packet = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
    client.wrap(ByteBuffer.allocate(0), packet);
    greeting = new byte[packet.flip().remaining()];
    packet.get(greeting);
  }

  /** Breaks the handshake with a server on this machine. */
  void with(int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoLinger(true, 0); // makes close() reset the connection
      socket.getOutputStream().write(greeting);
      if (socket.getInputStream().read() < 0) {
        throw new IOException("the server on port %d did not answer".formatted(port));
      }
    }
  }
}
