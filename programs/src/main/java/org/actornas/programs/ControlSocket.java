package org.actornas.programs;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The worker's end of the Unix socket to one process that stays alive. */
final class ControlSocket implements Closeable {

  /** The environment variable with the socket's path. */
  static final String VARIABLE = "NAS_CHANNEL";

  static final int PROTOCOL = 1;

  private static final int LONGEST_LINE = 16 << 20;
  private static final Duration TICK = Duration.ofMillis(100);

  /** The path of a socket has at most 104 bytes, of which our own names take up to 30. */
  private static final int LONGEST_FOLDER = 70;

  /** Decides whether to wait longer, and throws if not. */
  @FunctionalInterface
  interface Patience {
    void require(Duration silence) throws IOException;
  }

  private final Patience patience;
  private final Path path;
  private final ServerSocketChannel server;
  private final Selector selector;
  private final ByteBuffer unread = ByteBuffer.allocate(1 << 16).limit(0);
  private @Nullable SocketChannel socket;

  /** Listens in a folder that only this user can enter. */
  ControlSocket(Patience patience) throws IOException {
    this.patience = patience;
    Path usual = Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
    boolean fits = usual.toString().getBytes(StandardCharsets.UTF_8).length <= LONGEST_FOLDER;
    this.path = Files.createTempDirectory(fits ? usual : Path.of("/tmp"), "nas-").resolve("s");
    this.server =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(path));
    server.configureBlocking(false);
    this.selector = Selector.open();
  }

  Path path() {
    return path;
  }

  /** Waits for the program. Afterwards nobody else can connect, and a crash leaves no file. */
  void accept() throws IOException {
    SocketChannel accepted = server.accept();
    while (accepted == null) {
      server.register(selector, SelectionKey.OP_ACCEPT);
      await();
      accepted = server.accept();
    }
    socket = accepted;
    accepted.configureBlocking(false);
    stopListening();
  }

  private void stopListening() throws IOException {
    server.close();
    Files.deleteIfExists(path);
    Files.deleteIfExists(path.resolveSibling(""));
  }

  /** Counts ticks instead of reading a clock, so a suspended machine kills no program. */
  private void await() throws IOException {
    Duration silence = Duration.ZERO;
    while (selector.select(key -> {}, TICK.toMillis()) == 0) {
      silence = silence.plus(TICK);
      patience.require(silence);
    }
  }

  /** Whether a program's first message has our version of the protocol, and this role. */
  static boolean greetsAs(String role, JsonNode hello) {
    return hello.path("protocol").asInt() == PROTOCOL && hello.path("role").asText().equals(role);
  }

  void send(JsonNode message) throws IOException {
    write(ByteBuffer.wrap((message + "\n").getBytes(StandardCharsets.UTF_8)));
  }

  void write(ByteBuffer bytes) throws IOException {
    SocketChannel open = Objects.requireNonNull(socket);
    while (bytes.hasRemaining()) {
      if (open.write(bytes) == 0) {
        open.register(selector, SelectionKey.OP_WRITE);
        await();
      }
    }
  }

  /** Fills a buffer. */
  void read(ByteBuffer into) throws IOException {
    int buffered = Math.min(unread.remaining(), into.remaining());
    into.put(unread.slice(unread.position(), buffered));
    unread.position(unread.position() + buffered);
    while (into.hasRemaining()) {
      readSome(into);
    }
  }

  String readLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    while (line.size() <= LONGEST_LINE) {
      if (!unread.hasRemaining()) {
        readSome(unread.clear());
        unread.flip();
      }
      byte next = unread.get();
      if (next == '\n') {
        return line.toString(StandardCharsets.UTF_8);
      }
      line.write(next);
    }
    throw new ProtocolException("The program sent a line of more than 16 MiB");
  }

  private void readSome(ByteBuffer into) throws IOException {
    SocketChannel open = Objects.requireNonNull(socket);
    for (int count = open.read(into); count <= 0; count = open.read(into)) {
      if (count < 0) {
        throw new EOFException();
      }
      open.register(selector, SelectionKey.OP_READ);
      await();
    }
  }

  @Override
  public void close() throws IOException {
    selector.close();
    if (socket != null) {
      socket.close();
    }
    stopListening();
  }
}
