package org.actornas.programs.trial;

import java.util.concurrent.CancellationException;
import org.actornas.protocol.work.Report;

/** Evaluates architectures, one at a time. Each worker has an instance of its own. */
public interface EvaluationMethod extends AutoCloseable {

  /** Receives intermediate results. May be called from any thread. */
  @FunctionalInterface
  interface StepListener {
    /**
     * Receives the result after a step, such as an epoch of training. The result is marked as
     * failed if the loss or reward is not finite.
     */
    void reached(long step, Report result);

    /** Receives a step's own reward before {@link #reached}, which may get the best one so far. */
    default void measured(double step, double reward) {}

    /** Receives a result that has no step. */
    default void printed(Report result) {}

    /**
     * Receives a reason to doubt the result, with its remedy. The summary lists each distinct text
     * once, so it should not differ between trials.
     */
    default void doubted(String reason) {}

    /**
     * Receives the reason why the search would give a wrong result, with its remedy. The search
     * ends after this trial, unless the program itself fails.
     */
    default void rejected(String reason) {}

    /**
     * Receives the unit of a number that a text gave; empty if it has none. The last one counts.
     */
    default void sawUnit(String name, String unit) {}

    /** Receives a text that the trial records. It replaces an earlier one of this name. */
    default void recorded(String name, String text) {}

    /** Receives the line from which a number of the result was read. */
    default void quoted(String name, String line) {}
  }

  /**
   * Evaluates an architecture and waits for the result.
   *
   * @param name the name of the evaluation, unique among the search's running evaluations
   * @param architectureJson the content of {@code architecture.json}
   * @param steps the listener for intermediate results
   * @throws CancellationException if {@link #close} was called or the thread was interrupted
   */
  Report run(String name, String architectureJson, StepListener steps);

  /** The version of the code in the latest evaluation; empty if it is unknown. */
  default String code() {
    return "";
  }

  /** Whether the latest evaluation may have read a decision. */
  default boolean hasRead(String decision) {
    return true;
  }

  /** Ends a running evaluation. */
  @Override
  void close();
}
