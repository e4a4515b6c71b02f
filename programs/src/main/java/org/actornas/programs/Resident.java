package org.actornas.programs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.actornas.protocol.transfer.DaemonThreads;
import org.actornas.worker.engine.ExplainedFailureException;
import org.actornas.worker.engine.UnfitEngineException;
import org.jspecify.annotations.Nullable;

/**
 * A user's program that stays alive between tasks, and exchanges messages with its worker. Not
 * thread-safe.
 *
 * <p>Any failure ends the process, and the next {@link #start} begins another one. Methods throw
 * {@link ExplainedFailureException} if the program misbehaves, and {@link CancellationException} if
 * the thread is interrupted.
 */
public final class Resident implements AutoCloseable {

  private static final JsonMapper JSON = new JsonMapper();

  /** How long a program may take to end by itself once its socket is closed. */
  private static final Duration FAREWELL = Duration.ofSeconds(2);

  private record Running(
      Process process, ProcessFamily family, ControlSocket socket, List<Thread> readers) {}

  @FunctionalInterface
  private interface Exchange {
    void over(ControlSocket socket) throws IOException;
  }

  private final ProgramSettings settings;
  private final String role;
  private final Path folder;
  private final Launch launch;
  private final Watchdog watchdog;
  private final Runnable progress;
  private volatile String lastError = "";
  private @Nullable Running running;

  /**
   * Finds the program, and creates a folder for its output.
   *
   * @param role what the program must call itself in its first message
   * @param parent the parent of that folder
   * @param environment the variables for the program, in addition to those of this process
   * @param progress is called at least every second while a method waits for the program
   * @throws ProgramMissingException if the program does not exist or is not executable
   */
  public Resident(
      ProgramSettings settings,
      String role,
      Path parent,
      Map<String, String> environment,
      Runnable progress) {
    this.settings = settings;
    this.role = role;
    this.progress = progress;
    CommandLine commands = Launch.commands(settings, environment);
    this.launch = new Launch(settings, commands, environment);
    this.watchdog = new Watchdog(commands.resolve(Watchdog.COMMAND));
    this.folder = newFolder(parent.toAbsolutePath().normalize());
  }

  private static Path newFolder(Path parent) {
    try {
      Files.createDirectories(parent);
      for (int number = 1; ; number++) {
        try {
          return Files.createDirectory(parent.resolve("program-" + number));
        } catch (FileAlreadyExistsException e) {
          // It belongs to another worker, or to an earlier start of the search.
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("%s can't be written: %s".formatted(parent, e), e);
    }
  }

  /** The folder that has the program's output. */
  public Path folder() {
    return folder;
  }

  /** Returns a new message of a type. */
  public static ObjectNode message(String type) {
    return JSON.createObjectNode().put("type", type);
  }

  /** Starts the program unless it runs. Returns whether the process is new. */
  public boolean start() {
    if (running != null) {
      return false;
    }
    try {
      spawn();
    } catch (IOException e) {
      stop();
      throw new UncheckedIOException("the program can't be started: " + e, e);
    }
    exchange(ControlSocket::accept, "before it connected to NAS_CHANNEL");
    JsonNode hello = receive();
    if (!ControlSocket.greetsAs(role, hello)) {
      stop();
      throw new UnfitEngineException(
          "the program began with %.200s, but this search needs version %d of the protocol and the role %s. Use the package actornas of this nas, and check evaluation.kind"
              .formatted(hello, ControlSocket.PROTOCOL, role));
    }
    return true;
  }

  private void spawn() throws IOException {
    ProcessFamily.killOrphans();
    launch.link(folder);
    watchdog.start();
    ProcessBuilder builder = launch.builder(folder);
    ProcessFamily family = ProcessFamily.create(builder.environment());
    ControlSocket socket = new ControlSocket(this::requirePatience);
    builder.environment().put(ControlSocket.VARIABLE, socket.path().toString());
    Process process;
    try {
      process = builder.start();
    } catch (IOException e) {
      socket.close();
      throw e;
    }
    watchdog.watch(process, family);
    List<Thread> readers = new ArrayList<>();
    running = new Running(process, family, socket, readers);
    lastError = "";
    process.getOutputStream().close();
    readers.add(save(process.getInputStream(), Program.STDOUT, line -> {}));
    readers.add(save(process.getErrorStream(), Program.STDERR, line -> lastError = line));
  }

  private Thread save(InputStream stream, String name, Consumer<String> lines) throws IOException {
    OutputFile file = new OutputFile(folder.resolve(name), settings.maxOutput());
    Thread thread =
        DaemonThreads.named("program-output").newThread(new ProgramOutput(stream, file, lines));
    thread.start();
    return thread;
  }

  private void requirePatience(Duration silence) throws IOException {
    progress.run();
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException();
    }
    // A child of the program may keep the socket open.
    if (!silence.isZero() && !Objects.requireNonNull(running).process().isAlive()) {
      throw new EOFException();
    }
    if (silence.compareTo(settings.timeout()) > 0) {
      throw new ProtocolException(
          "The program was killed because it sent no message for %s s, the evaluation.timeout"
              .formatted(settings.timeoutSeconds()));
    }
  }

  public void send(ObjectNode message) {
    exchange(socket -> socket.send(message));
  }

  /** Sends raw bytes. */
  public void write(ByteBuffer bytes) {
    exchange(socket -> socket.write(bytes));
  }

  /** Fills a buffer with raw bytes. */
  public void read(ByteBuffer into) {
    exchange(socket -> socket.read(into));
  }

  /** Returns the next message that is neither progress nor an error. */
  public JsonNode receive() {
    while (true) {
      StringBuilder line = new StringBuilder();
      exchange(socket -> line.append(socket.readLine()));
      JsonNode message;
      try {
        message = JSON.readTree(line.toString());
      } catch (JsonProcessingException e) {
        throw failure("The program sent a line that is not JSON: %.100s".formatted(line));
      }
      String type = message.path("type").asText();
      if (type.equals("error")) {
        throw failure("The program failed with %.600s".formatted(message.path("message").asText()));
      } else if (!type.equals("progress")) {
        return message;
      }
    }
  }

  private void exchange(Exchange exchange) {
    exchange(exchange, "before it answered");
  }

  private void exchange(Exchange exchange, String when) {
    Running now = Objects.requireNonNull(running, "the program was not started");
    try {
      requirePatience(Duration.ZERO);
      exchange.over(now.socket());
    } catch (ProtocolException e) {
      throw failure(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      boolean hasEnded = await(now.process());
      stop();
      if (Thread.currentThread().isInterrupted()) {
        throw new CancellationException("The task was cancelled.");
      }
      String end =
          !hasEnded
              ? "The program closed its socket"
              : now.process().exitValue() == 0
                  ? "The program ended"
                  : ProgramExit.explain(now.process().exitValue());
      String words =
          lastError.isEmpty() ? "" : ". Its stderr ends with: %.300s".formatted(lastError);
      throw failure(end + " " + when + words);
    }
  }

  /** Ends the program, and returns the exception that tells the user why. */
  public ExplainedFailureException failure(String reason) {
    stop();
    String text = reason.replaceAll("\u001B\\[[\\d;]*[A-Za-z]", "").replaceAll("\\p{Cc}+", " ");
    return new ExplainedFailureException(
        "%s. Its output is in %s".formatted(text.strip().replaceFirst("\\.$", ""), folder));
  }

  /** Ends the program and all processes that it has started. */
  public void stop() {
    Running old = running;
    if (old == null) {
      return;
    }
    running = null;
    try {
      old.socket().close();
      await(old.process());
      launch.unlink(folder);
    } catch (IOException e) {
      // What remains costs no space, and the process ends in any case.
    }
    old.family().end(old.process(), progress);
    watchdog.release();
    try {
      for (Thread reader : old.readers()) {
        reader.join(FAREWELL.toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns whether a process has ended by itself. */
  private static boolean await(Process process) {
    try {
      return process.waitFor(FAREWELL.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void close() {
    stop();
    watchdog.close();
  }
}
