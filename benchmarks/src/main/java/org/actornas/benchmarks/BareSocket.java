package org.actornas.benchmarks;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.actornas.protocol.transfer.TlsContexts;

/**
 * One end of a connection that only copies bytes from memory to memory, with or without TLS 1.3. It
 * is the baseline for weight transfers.
 */
final class BareSocket implements Closeable {
  /**
   * Moves bytes between a buffer and the peer. Returns the byte count, or -1 if the peer has closed
   * the connection.
   */
  private interface Transfer {
    int move(ByteBuffer buffer) throws IOException;
  }

  private final SocketChannel socket;
  private final Transfer reads;
  private final Transfer writes;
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
      SSLSocket secured =
          (SSLSocket)
              tls.get()
                  .current()
                  .getSocketFactory()
                  .createSocket(socket.socket(), peer.getHostString(), peer.getPort(), true);
      secured.setUseClientMode(client);
      secured.setNeedClientAuth(!client);
      InputStream in = secured.getInputStream();
      OutputStream out = secured.getOutputStream();
      this.reads = buffer -> read(in, buffer);
      this.writes = buffer -> write(out, buffer);
      this.content = ByteBuffer.allocate(bytes);
    } else {
      this.reads = socket::read;
      this.writes = socket::write;
      this.content = ByteBuffer.allocateDirect(bytes);
    }
  }

  private static int read(InputStream in, ByteBuffer buffer) throws IOException {
    int count =
        in.read(buffer.array(), buffer.arrayOffset() + buffer.position(), buffer.remaining());
    buffer.position(buffer.position() + Math.max(count, 0));
    return count;
  }

  private static int write(OutputStream out, ByteBuffer buffer) throws IOException {
    int count = buffer.remaining();
    out.write(buffer.array(), buffer.arrayOffset() + buffer.position(), count);
    buffer.position(buffer.limit());
    return count;
  }

  /** Sends the payload and waits for the acknowledgement. */
  void send() throws IOException {
    moveAll(writes, content);
    moveAll(reads, acknowledgement);
  }

  /** Receives the payload and acknowledges it. */
  void receive() throws IOException {
    moveAll(reads, content);
    moveAll(writes, acknowledgement);
  }

  private static void moveAll(Transfer transfer, ByteBuffer buffer) throws IOException {
    buffer.clear();
    while (buffer.hasRemaining()) {
      if (transfer.move(buffer) < 0) {
        throw new EOFException("The peer closed the connection.");
      }
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
