package org.actornas.programs.trial;

import java.util.Optional;

/**
 * What a trial gets, and how its results are read.
 *
 * @param placeholders whether {@code {name}} in an argument stands for the value of a decision
 * @param stepName the key under which the program prints its step
 * @param stepPattern finds the step in a line instead
 * @param gpus the number of GPUs of a trial, if the workers have GPUs
 * @param cores the number of cores of a trial; 0 for an equal share
 */
public record TrialSettings(
    boolean placeholders,
    String stepName,
    Optional<LinePattern> stepPattern,
    Score score,
    int gpus,
    int cores,
    TimeoutCounts timeoutCounts) {

  /** The time that {@code evaluation.timeout} limits. */
  public enum TimeoutCounts {
    /** The whole attempt. */
    RUN,
    /** The time since the program's last output. */
    SILENCE
  }

  /** The step whose result counts. */
  public enum Score {
    LAST,
    BEST
  }
}
