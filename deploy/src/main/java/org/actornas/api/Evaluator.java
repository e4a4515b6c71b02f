package org.actornas.api;

import java.util.concurrent.CancellationException;

/**
 * Evaluates architectures. Each call runs on a separate thread, so several calls can run at the
 * same time.
 */
@FunctionalInterface
public interface Evaluator {

  /** Receives the intermediate results of an evaluation. */
  @FunctionalInterface
  interface Steps {
    /**
     * Reports an intermediate result, so that a bad architecture can be stopped early. It needs
     * only the first objective, which makes the learning curve.
     *
     * @param step the evaluation's progress, such as the epoch number
     * @throws CancellationException if the evaluation should end. The evaluator need not catch this
     *     exception
     */
    void report(long step, Evaluation result);

    /**
     * Records a text with the trial, such as the path of its model. The last one of a name counts.
     * Steps that belong to no search drop it.
     */
    default void text(String name, String text) {}
  }

  /**
   * Evaluates an architecture. The thread is interrupted when the evaluation should end.
   *
   * @throws Exception if the architecture cannot be evaluated. The search still continues
   */
  Evaluation evaluate(Choices choices, Steps steps) throws Exception;
}
