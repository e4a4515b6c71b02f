package org.actornas.programs;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import org.actornas.checkpoint.Disk;
import org.actornas.programs.command.CommandTemplate;
import org.actornas.programs.command.ProgramMissingException;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.output.OutputReading;
import org.actornas.programs.process.AttemptOutput;
import org.actornas.programs.process.ControlSocket;
import org.actornas.programs.process.Launch;
import org.actornas.programs.process.MarkedStream;
import org.actornas.programs.process.Supervisor;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.programs.trial.Scoring;
import org.actornas.programs.trial.TrialFileNames;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.work.Report;
import org.actornas.runs.FailedAttempt;
import org.actornas.runs.KeptFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates architectures, one at a time, with a user-supplied program.
 *
 * <p>The program finds the architecture in the file {@code architecture.json} of its working
 * folder, and in the environment variable {@code NAS_ARCHITECTURE}. {@code NAS_ARCHITECTURE_FILE}
 * is the path of the file, and {@code NAS_TRIAL_DIRECTORY} that of the evaluation's folder. The
 * program prints a line such as {@code {"reward": 0.9}} or {@code {"loss": 0.3, "accuracy": 0.9}}
 * and ends with exit code 0. All attempts to evaluate an architecture use the same folder, so that
 * a program can resume from files that it saved earlier. When a program ends, so do the processes
 * that it has started.
 */
public final class Program implements EvaluationMethod {

  private static final Logger LOG = LoggerFactory.getLogger(Program.class);

  private final Supervisor supervisor;
  private final ProgramSettings settings;
  private final CommandTemplate template;
  private final Scoring scoring;
  private final Path folder;

  /** Whether a process waits for its next trial. */
  private final AtomicBoolean isIdle = new AtomicBoolean();

  private boolean keepsAlive;
  private boolean isOnCluster;
  private boolean limitsSilence;

  /**
   * @param placeholders the decisions that the arguments may name in braces
   * @param folder the parent of the evaluations' working folders
   */
  public Program(
      Supervisor supervisor,
      List<SearchSpace.Decision> placeholders,
      Scoring scoring,
      Path folder) {
    this.supervisor = supervisor;
    this.settings = supervisor.launch().settings();
    this.template = new CommandTemplate(settings.command(), placeholders);
    this.scoring = scoring;
    this.folder = folder.toAbsolutePath().normalize();
  }

  /** Lets one process serve many trials from now on, if the program connects to its channel. */
  public void keepAlive() {
    keepsAlive = true;
  }

  /**
   * Lets other nodes repeat failed trials, and finds data that a user copies to this node later.
   */
  public void joinCluster() {
    isOnCluster = true;
  }

  /** Lets the timeout begin anew whenever the program prints anything. */
  public void limitOnlySilence() {
    limitsSilence = true;
  }

  /** The folder in which the program evaluates an architecture. */
  Path folder(String name) {
    return folder.resolve(name);
  }

  /** Whether a process that waits for its next trial may still use an evaluation's folder. */
  boolean mayUse(String name, String latest) {
    return isIdle.get() && (name.equals(latest) || supervisor.livesIn(folder(name)));
  }

  public Report run(String name, String architectureJson) {
    return run(name, architectureJson, (step, result) -> {});
  }

  /**
   * Runs the program until an attempt succeeds or no attempts remain.
   *
   * @throws UncheckedIOException if the folder or its files cannot be written
   */
  @Override
  public Report run(String name, String architectureJson, StepListener steps) {
    return run(name, architectureJson, steps, settings);
  }

  /**
   * Runs the program once in an empty folder, which remains only if the program fails in time. The
   * folder's last name is that of the evaluation, because a program may take its seed from it.
   */
  Report runBriefly(String name, String architectureJson, Duration limit) {
    Duration timeout = Collections.min(List.of(limit, settings.timeout()));
    ProgramSettings once =
        new ProgramSettings(
            settings.command(), timeout, 1, settings.maxOutput(), settings.folders());
    String top = "check-" + name.replace('/', '-');
    delete(folder(top));
    Report result = run(top + "/" + name, architectureJson, (step, report) -> {}, once);
    dismissIdle();
    if (!result.hasFailed() || result.timeout().isPresent()) {
      delete(folder(top));
    }
    return result;
  }

  private static void delete(Path own) {
    try {
      Disk.deleteAny(own);
    } catch (IOException e) {
      throw unwritable(own, e);
    }
  }

  public static UncheckedIOException unwritable(Path own, IOException e) {
    return new UncheckedIOException("%s can't be written: %s".formatted(own, e.getMessage()), e);
  }

  private Report run(
      String name, String architectureJson, StepListener steps, ProgramSettings limits) {
    Path own = folder(name);
    Path file = own.resolve(TrialFileNames.ARCHITECTURE);
    template.doubts(architectureJson).forEach(steps::doubted);
    Launch filled = supervisor.launch().filled(template, architectureJson, isOnCluster);
    try {
      if (isOnCluster) {
        FailedAttempt.clear(folder, name);
        Files.deleteIfExists(
            own.resolve(KeptFiles.LEFT)); // late files must not replace the new ones
      }
      if (Files.exists(file) && !Files.readString(file).equals(architectureJson)) {
        Disk.deleteAll(own); // stale files from another architecture, left over from a crash
      }
      Files.createDirectories(own);
      Files.writeString(file, architectureJson);

      try {
        Report result = attempt(filled, architectureJson, own, steps, limits);
        for (int i = 1; i < limits.attempts() && result.isWorthRepeating(); i++) {
          LogEvent.EVALUATION_REPEATED.log(LOG, name, result.failure());
          result = attempt(filled, architectureJson, own, steps, limits);
        }
        if (isOnCluster && result.isWorthRepeating()) {
          Files.write(Files.createDirectories(own).resolve(FailedAttempt.MARK), new byte[0]);
        }
        return result;
      } finally {
        if (!supervisor.livesIn(own)) {
          filled.unlink(own);
        } else {
          filled.markInUse(own);
        }
      }
    } catch (IOException e) {
      throw unwritable(own, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Supervisor.cancelled();
    }
  }

  private Report attempt(
      Launch filled, String json, Path own, StepListener steps, ProgramSettings limits)
      throws IOException, InterruptedException {
    OutputReading reading = OutputReading.of(scoring, steps);
    AttemptOutput output =
        new AttemptOutput(
            own, settings.maxOutput(), reading.stdout()::readLine, reading.stderr()::readLine);
    ProcessBuilder builder = filled.builder(own, json);
    boolean isOfSilence = limitsSilence && limits.equals(settings);
    OptionalInt exitCode;
    try {
      if (isIdle.getAndSet(false) && supervisor.isAlive()) {
        filled.link(own);
      } else {
        supervisor.end(); // an idle process may have died
        filled.link(own);
        supervisor.start(builder, own, keepsAlive);
      }
      supervisor.read(output);
      supervisor.allow(limits.timeout(), isOfSilence ? output::bytes : () -> 0);
      exitCode = keepsAlive ? inKeptProcess(builder, own, output, steps) : supervisor.awaitExit();
    } finally {
      if (!isIdle.get()) {
        supervisor.end();
      }
    }
    var _ = output.awaitEnd();
    supervisor.requireOpen();
    return exitCode.isPresent()
        ? output.result(exitCode.getAsInt(), reading, filled)
        : output
            .failed(
                "The program was killed because it %s %s s, the evaluation.timeout"
                    .formatted(
                        isOfSilence ? "printed nothing for" : "ran longer than",
                        limits.timeoutSeconds()))
            .timedOut(limits.timeout());
  }

  /** Returns the exit code, which is 0 if the process stays alive; empty if the time is up. */
  private OptionalInt inKeptProcess(
      ProcessBuilder builder, Path own, AttemptOutput output, StepListener steps)
      throws InterruptedException {
    boolean isDone = serve(own, String.valueOf(builder.directory()));
    boolean isStopped = Thread.interrupted();
    boolean stays = isDone && output.awaitEnd();
    synchronized (supervisor) {
      supervisor.requireOpen(); // or nobody would clean up after the idle process
      isIdle.set(stays);
    }
    if (isStopped) {
      throw new InterruptedException();
    }
    if (stays) {
      return OptionalInt.of(0);
    }
    OptionalInt exitCode = supervisor.awaitExit();
    if (exitCode.orElse(1) == 0 && (isDone || !supervisor.socket().wasConnected())) {
      keepsAlive = false;
      steps.doubted(
          "evaluation.keep-alive has no effect, because "
              + (isDone
                  ? "the command redirects stdout or stderr"
                  : "the program does not loop over actornas.trials()"));
    }
    return exitCode;
  }

  /**
   * Sends a trial to the kept process, and waits. docs/protocol.md describes the messages.
   *
   * @return whether the program has ended the trial and waits for another one
   * @throws ProgramMissingException if the program speaks another protocol
   */
  private boolean serve(Path own, String working) {
    ControlSocket socket = supervisor.socket();
    try {
      if (!socket.wasConnected()) {
        socket.accept();
        JsonNode hello = socket.receive();
        if (!ControlSocket.greetsAs("trials", hello)) {
          throw new ProtocolException("It began with " + hello);
        }
      }
      socket.send(
          ControlSocket.message("trial")
              .put("folder", own.toString())
              .put("working_directory", working)
              .put("mark", MarkedStream.MARK));
      JsonNode answer = answer(socket);
      if (!answer.path("type").asText().equals("done")) {
        throw new ProtocolException("It answered a trial with " + answer);
      }
      return true;
    } catch (ProtocolException e) {
      throw new ProgramMissingException(
          "evaluation.keep-alive needs version %d of the protocol and the role trials. Let the program use actornas.trials() of this nas. %.200s"
              .formatted(
                  ControlSocket.PROTOCOL,
                  String.valueOf(e.getMessage()).replaceAll("\\p{Cc}+", " ")));
    } catch (IOException e) {
      return false; // the process is ending, or its time is up
    }
  }

  /** An interrupt asks the program to leave the trial, and stays set. */
  private JsonNode answer(ControlSocket socket) throws IOException {
    try {
      return socket.receive();
    } catch (InterruptedIOException e) {
      var _ = Thread.interrupted();
      try {
        supervisor.allow(Supervisor.FAREWELL);
        socket.send(ControlSocket.message("stop"));
        return socket.receive();
      } finally {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void dismissIdle() {
    if (isIdle.getAndSet(false)) {
      supervisor.dismiss();
    }
  }

  /** Ends the running program and its descendants, and prevents further evaluations. */
  @Override
  public void close() {
    synchronized (supervisor) { // no trial may start a process between the two calls
      dismissIdle();
      supervisor.close();
    }
  }

  @Override
  public String code() {
    return supervisor.code();
  }
}
