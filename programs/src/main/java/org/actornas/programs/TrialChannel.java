package org.actornas.programs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Gives trials to one process that stays alive. docs/protocol.md describes the messages. */
final class TrialChannel implements Closeable {
  /** How long a program may take to leave a stopped trial, or to end after its last trial. */
  static final Duration GRACE = Duration.ofSeconds(2);

  private static final JsonMapper JSON = new JsonMapper();

  private final Runnable progress;
  private final ControlSocket socket;
  private BooleanSupplier isAlive = () -> false;
  private Duration left = Duration.ZERO;
  private Duration lastSilence = Duration.ZERO;
  private boolean isConnected;
  private boolean isStopped;

  TrialChannel(Runnable progress) throws IOException {
    this.progress = progress;
    this.socket = new ControlSocket(this::requirePatience);
  }

  Path path() {
    return socket.path();
  }

  boolean isConnected() {
    return isConnected;
  }

  /** The unused part of the last trial's time. */
  Duration left() {
    return left;
  }

  /**
   * Sends a trial, and waits. An interrupt asks the program to leave the trial, and stays set.
   *
   * @return whether the program has ended the trial and waits for another one
   * @throws ProgramMissingException if the program speaks another protocol
   */
  boolean serve(Process process, Path own, Path working, Duration timeout) {
    isAlive = process::isAlive;
    left = timeout;
    isStopped = false;
    try {
      if (!isConnected) {
        connect();
      }
      socket.send(
          Resident.message("trial")
              .put("folder", own.toString())
              .put("working_directory", working.toString())
              .put("mark", MarkedStream.MARK));
      JsonNode answer = JSON.readTree(socket.readLine());
      if (!answer.path("type").asText().equals("done")) {
        throw new ProtocolException("It answered a trial with " + answer);
      }
      return true;
    } catch (ProtocolException | JsonProcessingException e) {
      throw new ProgramMissingException(
          "evaluation.keep-alive needs version %d of the protocol and the role trials. Let the program use actornas.trials() of this nas. %.200s"
              .formatted(
                  ControlSocket.PROTOCOL,
                  String.valueOf(e.getMessage()).replaceAll("\\p{Cc}+", " ")));
    } catch (IOException e) {
      return false; // the process is ending, or its time is up
    } finally {
      if (isStopped) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void connect() throws IOException {
    socket.accept();
    JsonNode hello = JSON.readTree(socket.readLine());
    if (!ControlSocket.greetsAs("trials", hello)) {
      throw new ProtocolException("It began with " + hello);
    }
    isConnected = true;
  }

  private void requirePatience(Duration silence) throws IOException {
    progress.run();
    left = left.minus(silence.compareTo(lastSilence) > 0 ? silence.minus(lastSilence) : silence);
    lastSilence = silence;
    if (Thread.interrupted() && !isStopped) {
      isStopped = true;
      if (!isConnected) {
        throw new InterruptedIOException();
      }
      left = GRACE;
      socket.send(Resident.message("stop"));
    }
    // A child of the program may keep the socket open.
    if (left.isNegative() || !isAlive.getAsBoolean()) {
      throw new EOFException();
    }
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // What remains costs no space.
    }
  }
}
