package org.actornas.transfer;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSocket;
import org.actornas.protocol.weights.WeightsAddress;

/**
 * One end of a connection between a worker and a store, with or without TLS. Reads and writes
 * block. Another thread can abort a blocked call by calling {@link #close} or by interrupting the
 * blocked thread.
 *
 * <p>The worker first sends a 36-byte handshake: {@link #VERSION} and the SHA-256 of the store's
 * key. {@link FrameChannel} describes the messages that follow.
 */
final class Connection implements Closeable {
  /** The letters "NAS" and the version of the format. */
  static final int VERSION = 0x4E415304;

  private static final int DIGEST_BYTES = 32;
  private static final String[] PROTOCOLS = {"TLSv1.3"};

  /** The allowed ciphers, the fastest first. */
  private static final String[] CIPHERS = {"TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384"};

  /**
   * Moves some bytes between a buffer and the peer. Returns the byte count, or -1 if the peer has
   * closed the connection.
   */
  private interface Transfer {
    int move(ByteBuffer buffer) throws IOException;
  }

  private final SocketChannel socket;
  private final boolean encrypted;
  private final Transfer reads;
  private final Transfer writes;

  private final AtomicLong moves = new AtomicLong();
  private volatile boolean moving;
  private volatile boolean stalled;
  private long movesBefore;

  private Connection(SocketChannel socket, Optional<TlsContexts> tls, boolean client)
      throws IOException {
    this.socket = socket;
    this.encrypted = tls.isPresent();
    socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
    socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    if (tls.isPresent()) {
      SSLSocket secured = secure(socket, tls.get(), client);
      InputStream in = secured.getInputStream();
      OutputStream out = secured.getOutputStream();
      this.reads = buffer -> read(in, buffer);
      this.writes = buffer -> write(out, buffer);
    } else {
      this.reads = socket::read;
      this.writes = socket::write;
    }
  }

  /** Connects to a store and presents its key. */
  static Connection open(WeightsAddress address, Duration timeout, Optional<TlsContexts> tls)
      throws IOException {
    SocketChannel socket = SocketChannel.open();
    try {
      int millis = Math.toIntExact(timeout.toMillis());
      socket.socket().connect(new InetSocketAddress(address.host(), address.port()), millis);
      Connection connection = new Connection(socket, tls, true);
      ByteBuffer opening = ByteBuffer.allocate(Integer.BYTES + DIGEST_BYTES);
      connection.write(opening.putInt(VERSION).put(digest(address.key())).flip());
      return connection;
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  /** Opens the store's end of a connection. Closes the socket if this fails. */
  static Connection accept(SocketChannel socket, Optional<TlsContexts> tls) throws IOException {
    try {
      return new Connection(socket, tls, false);
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Reads the version and the key that the worker sends first.
   *
   * @throws WrongKeyException if the worker does not present the store's key
   * @throws ProtocolException if the worker uses another version of the format
   */
  void requireKey(String key) throws IOException {
    ByteBuffer version = ByteBuffer.allocate(Integer.BYTES);
    read(version);
    if (version.getInt(0) != VERSION) {
      throw new ProtocolException("the peer does not speak this version of the weights protocol");
    }
    ByteBuffer presented = ByteBuffer.allocate(DIGEST_BYTES);
    read(presented);
    if (!MessageDigest.isEqual(presented.array(), digest(key))) {
      throw new WrongKeyException();
    }
  }

  private static byte[] digest(String key) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  private static SSLSocket secure(SocketChannel socket, TlsContexts tls, boolean client)
      throws IOException {
    InetSocketAddress peer = (InetSocketAddress) socket.getRemoteAddress();
    SSLSocket secured =
        (SSLSocket)
            tls.current()
                .getSocketFactory()
                .createSocket(socket.socket(), peer.getHostString(), peer.getPort(), true);
    secured.setUseClientMode(client);
    secured.setNeedClientAuth(!client);
    secured.setEnabledProtocols(PROTOCOLS);
    secured.setEnabledCipherSuites(CIPHERS);
    return secured;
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

  /**
   * Creates a buffer of the kind that is fastest for this connection. TLS needs an array-backed
   * buffer.
   */
  ByteBuffer newBuffer(int bytes) {
    return encrypted ? ByteBuffer.allocate(bytes) : ByteBuffer.allocateDirect(bytes);
  }

  /**
   * Blocks until the next message arrives, with no timeout, and reads its first bytes.
   *
   * @return false if the peer has closed the connection
   */
  boolean awaitMessage(ByteBuffer buffer) throws IOException {
    return reads.move(buffer) > 0;
  }

  /** Fills the rest of the buffer. */
  void read(ByteBuffer buffer) throws IOException {
    moveAll(reads, buffer);
  }

  /** Writes the rest of the buffer. */
  void write(ByteBuffer buffer) throws IOException {
    moveAll(writes, buffer);
  }

  private void moveAll(Transfer transfer, ByteBuffer buffer) throws IOException {
    moves.incrementAndGet();
    moving = true;
    try {
      while (buffer.hasRemaining()) {
        if (transfer.move(buffer) < 0) {
          throw new EOFException("the peer closed the connection in the middle of a message");
        }
      }
    } catch (IOException e) {
      if (stalled) {
        throw new SocketTimeoutException("the peer was silent or too slow");
      }
      throw e;
    }
    moving = false;
  }

  /**
   * Closes the connection if it is in the middle of a message and no whole buffer has been
   * transferred since the last call. A buffer holds at most 1 MiB. One thread calls this method at
   * regular intervals.
   */
  void closeIfStalled() {
    long now = moves.get();
    if (moving && now == movesBefore) {
      stalled = true;
      close();
    }
    movesBefore = now;
  }

  /** Closes the socket at once, because a graceful TLS shutdown could block. */
  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // the connection is closed in any case
    }
  }
}
