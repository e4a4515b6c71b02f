package org.actornas.worker.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.protocol.work.Work;
import org.actornas.runs.ProblemDefinition;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.ResultRules;

/** A problem that a search can run: its definition, and the work behind it. */
public interface Problem extends ProblemDefinition {
  /**
   * Whether a strategy may propose an architecture again for shared training. A small search space
   * needs that, or only bad architectures would be left to train.
   */
  default boolean revisitsArchitectures() {
    return true;
  }

  default ResultRules resultRules() {
    return ResultRules.USUAL;
  }

  /**
   * Whether the problem's {@link Trainable} can train a model together with other workers; see
   * {@link JointWeights}.
   */
  default boolean trainsJointly() {
    return false;
  }

  /** Exports the model of an unfinished training, without a worker. */
  @FunctionalInterface
  interface StateExporter {

    /**
     * Writes the model into a folder.
     *
     * @param work any lease of the model
     * @param state a folder that {@link Trainable#save} has written
     */
    void export(Work.TrainModel work, Path state, Path folder)
        throws IOException, SearchFailedException;

    /** Whether it only copies files, and so needs neither the data nor much heap. */
    default boolean copies() {
      return false;
    }
  }

  /** Empty if only a worker can export a model. */
  default Optional<StateExporter> stateExporter() {
    return Optional.empty();
  }

  /**
   * Loads the data and checks that it fits the settings.
   *
   * @throws SearchFailedException if no search can run; the message says why
   */
  Workload load() throws SearchFailedException;
}
