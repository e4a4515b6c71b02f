package org.actornas.worker.program;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

/**
 * Settings for running the user's evaluation program.
 *
 * @param command the program and its arguments, run without a shell. Empty if there is no program
 * @param timeout the time limit of each attempt
 * @param attempts the maximum number of attempts per architecture
 * @param maxOutput the maximum number of bytes in each of stdout.txt and stderr.txt
 */
public record ProgramSettings(
    List<String> command, Duration timeout, int attempts, long maxOutput) {
  public ProgramSettings {
    command = List.copyOf(command);
  }

  /** The timeout in seconds, such as {@code 0.5}. */
  public String timeoutSeconds() {
    return BigDecimal.valueOf(timeout.toMillis(), 3).stripTrailingZeros().toPlainString();
  }
}
