package org.actornas.benchmarks.transfers;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.actornas.protocol.transfer.TlsContexts;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection that only copies bytes from memory to memory, with or without TLS 1.3. It
 * is the baseline for weight transfers.
 */
final class BareSocket implements Closeable {

  private final SocketChannel socket;
  private final @Nullable SSLSocket secured;
  private final ByteBuffer content;
  private final ByteBuffer acknowledgement = ByteBuffer.allocate(1);

  /**
   * @param socket a connected socket
   * @param bytes the number of bytes in the payload
   */
  BareSocket(SocketChannel socket, Optional<TlsContexts> tls, boolean client, int bytes)
      throws IOException {
    this.socket = socket;
    socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
    if (tls.isPresent()) {
      InetSocketAddress peer = (InetSocketAddress) socket.getRemoteAddress();
      this.secured =
          (SSLSocket)
              tls.get()
                  .current()
                  .getSocketFactory()
                  .createSocket(socket.socket(), peer.getHostString(), peer.getPort(), true);
      secured.setUseClientMode(client);
      secured.setNeedClientAuth(!client);
      this.content = ByteBuffer.allocate(bytes);
    } else {
      this.secured = null;
      this.content = ByteBuffer.allocateDirect(bytes);
    }
  }

  /** Sends the payload and waits for the acknowledgement. */
  void send() throws IOException {
    write(content);
    read(acknowledgement);
  }

  /** Receives the payload and acknowledges it. */
  void receive() throws IOException {
    read(content);
    write(acknowledgement);
  }

  private void write(ByteBuffer buffer) throws IOException {
    if (secured != null) {
      secured.getOutputStream().write(buffer.array(), buffer.arrayOffset(), buffer.capacity());
      return;
    }
    buffer.clear();
    while (buffer.hasRemaining()) {
      socket.write(buffer);
    }
  }

  private void read(ByteBuffer buffer) throws IOException {
    if (secured != null) {
      new DataInputStream(secured.getInputStream())
          .readFully(buffer.array(), buffer.arrayOffset(), buffer.capacity());
      return;
    }
    buffer.clear();
    while (buffer.hasRemaining()) {
      if (socket.read(buffer) < 0) {
        throw new EOFException("The peer closed the connection.");
      }
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
