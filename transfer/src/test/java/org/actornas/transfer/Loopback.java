package org.actornas.transfer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.actornas.protocol.weights.WeightsAddress;

/** A local port on which a test acts as the store's node. */
final class Loopback implements AutoCloseable {
  static final String KEY = "0f1e";

  /** A placeholder for tests that copy no folders. This folder is never created. */
  static final Path NO_COPIES = Path.of("no-copies");

  private final ServerSocketChannel listener;

  private Loopback(ServerSocketChannel listener) {
    this.listener = listener;
  }

  static Loopback listen() throws IOException {
    ServerSocketChannel listener = ServerSocketChannel.open();
    return new Loopback(listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
  }

  WeightsAddress address() throws IOException {
    InetSocketAddress bound = (InetSocketAddress) listener.getLocalAddress();
    return new WeightsAddress(bound.getHostString(), bound.getPort(), KEY);
  }

  /** Accepts a worker's next connection and checks its key. */
  SocketChannel acceptSocket() throws IOException {
    SocketChannel socket = listener.accept();
    Connection.accept(socket, Optional.empty()).requireKey(KEY);
    return socket;
  }

  /** Calls {@link #acceptSocket} and wraps the socket in a frame channel. */
  FrameChannel accept() throws IOException {
    return frames(acceptSocket());
  }

  static FrameChannel frames(SocketChannel socket) throws IOException {
    return new FrameChannel(Connection.accept(socket, Optional.empty()));
  }

  /** A worker's end of a connection. */
  static FrameChannel connect(WeightsAddress address) throws IOException {
    return new FrameChannel(Connection.open(address, Duration.ofSeconds(5), Optional.empty()));
  }

  /** The bytes of a small frame. */
  static byte[] bytes(Frame frame) throws IOException {
    try (Loopback node = listen();
        FrameChannel worker = connect(node.address());
        SocketChannel socket = node.acceptSocket()) {
      worker.send(frame);
      worker.close();
      return socket.socket().getInputStream().readAllBytes();
    }
  }

  /** Returns a connection that delivers the given bytes, followed by end of stream. */
  static FrameChannel receiving(Loopback node, byte[] bytes) throws IOException {
    try (SocketChannel sender = SocketChannel.open(node.listener.getLocalAddress())) {
      sender.write(ByteBuffer.wrap(bytes));
    }
    return frames(node.listener.accept());
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
