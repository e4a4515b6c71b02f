package org.actornas.programs.command;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.work.Report;

/**
 * Settings for running the user's evaluation program.
 *
 * @param command the program and its arguments, run without a shell. Empty if there is no program
 * @param timeout the time limit of each attempt
 * @param attempts the maximum number of attempts per architecture
 * @param maxOutput the maximum number of bytes in each of stdout.txt and stderr.txt
 */
public record ProgramSettings(
    List<String> command, Duration timeout, int attempts, long maxOutput, Folders folders) {

  /** The folder in which a program runs. */
  public enum WorkingDirectory {
    /** The evaluation's own folder. */
    TRIAL,
    /** The start folder, which all evaluations share. */
    START
  }

  /**
   * How a program reaches the user's files.
   *
   * @param start the folder to which relative paths in the command refer
   * @param linksPaths whether an evaluation's folder gets links to the paths that the command names
   */
  public record Folders(Path start, WorkingDirectory working, boolean linksPaths) {}

  public ProgramSettings {
    command = List.copyOf(command);
  }

  /** Settings for a program that needs no links to the user's files. */
  public ProgramSettings(List<String> command, Duration timeout, int attempts, long maxOutput) {
    this(
        command,
        timeout,
        attempts,
        maxOutput,
        new Folders(Path.of(""), WorkingDirectory.TRIAL, false));
  }

  /** Returns a copy whose timeout is never reached. */
  public ProgramSettings unlimited() {
    return new ProgramSettings(
        command, ChronoUnit.CENTURIES.getDuration(), attempts, maxOutput, folders);
  }

  /** Returns a copy with another start folder and command. */
  public ProgramSettings startedIn(Path start, List<String> words) {
    Folders there = new Folders(start, folders.working(), folders.linksPaths());
    return new ProgramSettings(words, timeout, attempts, maxOutput, there);
  }

  /**
   * Checks that the program exists and is executable, and that its variables are set.
   *
   * @throws ProgramMissingException if not
   */
  public void requireProgram(Map<String, String> environment) {
    var _ = commandLine(environment).resolve(SecretVariables.filled(command, System.getenv()));
  }

  /** Finds commands as a shell would in the start folder, with the program's variables. */
  public CommandLine commandLine(Map<String, String> environment) {
    String inherited = System.getenv().getOrDefault("PATH", "/usr/bin:/bin");
    return new CommandLine(
        folders.start().toAbsolutePath(), environment.getOrDefault("PATH", inherited));
  }

  /** The timeout in seconds, such as {@code 0.5}. */
  public String timeoutSeconds() {
    return BigDecimal.valueOf(timeout.toMillis(), 3).stripTrailingZeros().toPlainString();
  }

  /** Whether a report is that of an evaluation that had a shorter timeout, and exceeded it. */
  public boolean allowsMoreTime(Report report) {
    return report.timeout().filter(limit -> limit.toMillis() < timeout.toMillis()).isPresent();
  }
}
