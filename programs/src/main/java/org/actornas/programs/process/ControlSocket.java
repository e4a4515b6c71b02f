package org.actornas.programs.process;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
public final class ControlSocket implements Closeable {

  /** The environment variable with the socket's path. */
  static final String VARIABLE = "NAS_CHANNEL";

  public static final int PROTOCOL = 1;

  private static final JsonMapper JSON = new JsonMapper();
  private static final int LONGEST_LINE = 16 << 20;
  private static final Duration TICK = Duration.ofMillis(100);

  /** The path of a socket has at most 104 bytes, of which our own names take up to 30. */
  private static final int LONGEST_FOLDER = 70;

  /** Decides whether to wait longer, and throws if not. */
  @FunctionalInterface
  interface Patience {
    void waited(Duration time) throws IOException;
  }

  private final Patience patience;
  private final Path path;
  private final ServerSocketChannel server;
  private final Selector selector;
  private final ByteBuffer unread = ByteBuffer.allocate(1 << 16).limit(0);
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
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
  public void accept() throws IOException {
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

  public boolean wasConnected() {
    return socket != null;
  }

  private void stopListening() throws IOException {
    server.close();
    Files.deleteIfExists(path);
    Files.deleteIfExists(path.resolveSibling(""));
  }

  private void await() throws IOException {
    while (selector.select(key -> {}, TICK.toMillis()) == 0) {
      patience.waited(TICK);
    }
  }

  /** Whether a program's first message has our version of the protocol, and this role. */
  public static boolean greetsAs(String role, JsonNode hello) {
    return hello.path("protocol").asInt() == PROTOCOL && hello.path("role").asText().equals(role);
  }

  public static ObjectNode message(String type) {
    return JSON.createObjectNode().put("type", type);
  }

  public void send(JsonNode message) throws IOException {
    write(ByteBuffer.wrap((message + "\n").getBytes(StandardCharsets.UTF_8)));
  }

  public void write(ByteBuffer bytes) throws IOException {
    SocketChannel open = Objects.requireNonNull(socket);
    while (bytes.hasRemaining()) {
      if (open.write(bytes) == 0) {
        open.register(selector, SelectionKey.OP_WRITE);
        await();
      }
    }
  }

  /** Fills a buffer. */
  public void read(ByteBuffer into) throws IOException {
    int buffered = Math.min(unread.remaining(), into.remaining());
    into.put(unread.slice(unread.position(), buffered));
    unread.position(unread.position() + buffered);
    while (into.hasRemaining()) {
      readSome(into);
    }
  }

  /** Returns the next message. After an interrupt, another call continues to read it. */
  public JsonNode receive() throws IOException {
    String text = readLine();
    line.reset();
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw new ProtocolException(
          "The program sent a line that is not JSON: %.100s".formatted(text));
    }
  }

  private String readLine() throws IOException {
    while (line.size() <= LONGEST_LINE) {
      if (!unread.hasRemaining()) {
        try {
          readSome(unread.clear());
        } finally {
          unread.flip();
        }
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
  public void close() {
    try {
      selector.close();
      if (socket != null) {
        socket.close();
      }
      stopListening();
    } catch (IOException e) {
      // What remains costs no space.
    }
  }
}
