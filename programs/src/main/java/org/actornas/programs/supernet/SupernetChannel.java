package org.actornas.programs.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.actornas.programs.Program;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.files.TrialFiles;
import org.actornas.programs.process.AttemptOutput;
import org.actornas.programs.process.ControlSocket;
import org.actornas.programs.process.ProgramExit;
import org.actornas.programs.process.Supervisor;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Report;
import org.actornas.worker.engine.ExplainedFailureException;
import org.actornas.worker.engine.UnfitEngineException;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges messages with a supernet's or a strategy's program, which stays alive between tasks.
 * Not thread-safe.
 *
 * <p>Any failure ends the process, and the next {@link #start} begins another one. Methods throw
 * {@link ExplainedFailureException} if the program misbehaves, and {@link CancellationException} if
 * the thread is interrupted.
 */
public final class SupernetChannel implements AutoCloseable {

  @FunctionalInterface
  private interface Exchange {
    void over(ControlSocket socket) throws IOException;
  }

  private final Supervisor supervisor;
  private final ProgramSettings settings;
  private final Path folder;
  private final String role;
  private final String timeoutKey;
  private @Nullable AttemptOutput output;
  private @Nullable TrialFiles leader;
  private long sent;

  /** Creates a folder for the program's output in {@code parent}. */
  public SupernetChannel(Supervisor supervisor, Path parent) {
    this(
        supervisor,
        newFolder(parent.toAbsolutePath().normalize()),
        "supernet",
        "evaluation.timeout");
  }

  /**
   * @param folder an existing folder for the program's output
   * @param timeoutKey the key that sets the supervisor's timeout
   */
  public SupernetChannel(Supervisor supervisor, Path folder, String role, String timeoutKey) {
    this.supervisor = supervisor;
    this.settings = supervisor.launch().settings();
    this.folder = folder;
    this.role = role;
    this.timeoutKey = timeoutKey;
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
      throw Program.unwritable(parent, e);
    }
  }

  /** The folder that has the program's output. */
  public Path folder() {
    return folder;
  }

  /** Adds the version of the program's code to a report. */
  public Report signed(Report report) {
    return supervisor.code().isEmpty() ? report : report.with(Course.untimed(supervisor.code()));
  }

  /** Lets {@link #sendOutput} reach a leader that does not share this node's storage. */
  public void sendTo(TrialFiles files) {
    leader = files;
  }

  /** Sends what the program has printed, if it has printed more. */
  public void sendOutput() {
    if (leader != null) {
      sent = leader.sendOutput(String.valueOf(folder.getFileName()), folder, sent);
    }
  }

  /** Returns a new message of a type. */
  public static ObjectNode message(String type) {
    return ControlSocket.message(type);
  }

  /** Starts the program unless it runs. Returns whether the process is new. */
  public boolean start() {
    if (output != null) {
      return false;
    }
    try {
      supervisor.launch().link(folder);
      supervisor.start(supervisor.launch().builder(folder), folder, true);
      AttemptOutput saved = new AttemptOutput(folder, settings.maxOutput(), line -> {}, line -> {});
      supervisor.read(saved);
      output = saved;
    } catch (IOException e) {
      supervisor.end();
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
    return receive(progress -> {});
  }

  /** Also passes on each message of progress. */
  public JsonNode receive(Consumer<JsonNode> progress) {
    while (true) {
      List<JsonNode> received = new ArrayList<>();
      exchange(socket -> received.add(socket.receive()));
      JsonNode message = received.get(0);
      String type = message.path("type").asText();
      if (type.equals("error")) {
        throw failure("The program failed with %.600s".formatted(message.path("message").asText()));
      } else if (!type.equals("progress")) {
        return message;
      }
      progress.accept(message);
    }
  }

  private void exchange(Exchange exchange) {
    exchange(exchange, "before it answered");
  }

  private void exchange(Exchange exchange, String when) {
    AttemptOutput printed = Objects.requireNonNull(output, "the program was not started");
    try {
      supervisor.allow(settings.timeout());
      supervisor.waited(Duration.ZERO); // notices an interrupt even if no call has to wait
      exchange.over(supervisor.socket());
    } catch (ProtocolException e) {
      throw failure(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      boolean wasSilent = supervisor.isLate();
      OptionalInt exitCode = stop();
      if (Thread.currentThread().isInterrupted()) {
        throw Supervisor.cancelled();
      }
      if (wasSilent) {
        throw failure(
            "The program was killed because it sent no message for %s s, the %s"
                .formatted(settings.timeoutSeconds(), timeoutKey));
      }
      String end =
          exitCode.isEmpty()
              ? "The program closed its socket"
              : ProgramExit.explain(exitCode.getAsInt());
      String lastError = printed.lastError();
      String words =
          lastError.isEmpty() ? "" : ". Its stderr ends with: %.300s".formatted(lastError);
      throw failure(end + " " + when + words);
    }
  }

  /** Ends the program, and returns the exception that tells the user why. */
  public ExplainedFailureException failure(String reason) {
    stop();
    sendOutput();
    String text = reason.replaceAll("\u001B\\[[\\d;]*[A-Za-z]", "").replaceAll("\\p{Cc}+", " ");
    return new ExplainedFailureException(
        "%s. Its output is in %s".formatted(text.strip().replaceFirst("\\.$", ""), folder));
  }

  /** Ends the program, and saves its last output. Returns the exit code if it ends by itself. */
  private OptionalInt stop() {
    OptionalInt exitCode = supervisor.dismiss();
    try {
      var _ = output != null && output.awaitEnd();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    output = null;
    return exitCode;
  }

  @Override
  public void close() {
    stop();
    supervisor.close();
  }
}
