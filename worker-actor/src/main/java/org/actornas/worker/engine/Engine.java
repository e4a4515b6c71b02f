package org.actornas.worker.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Rungs;
import org.actornas.protocol.work.Work;

/**
 * Executes a worker's tasks on one model. The result depends only on the task, the weights and the
 * data. Calls may come from any thread but must not overlap. If a call fails, the model's weights
 * are undefined afterwards.
 */
public interface Engine extends AutoCloseable {

  /**
   * The result of training.
   *
   * @param deltas the change that training made to each block of the task. The list is empty if
   *     every minibatch was dropped because of a non-finite loss or gradient
   * @param advanced the blocks with the deltas added. They still have their old version numbers. A
   *     block without a delta replaces the store's; a new one has the version {@link
   *     BlockValue#ABSENT}. In a round, the list has only such blocks
   * @param inRound whether the deltas are {@linkplain Bfloat16 packed} for a round
   */
  record Training(
      Outcome.Trained outcome,
      List<BlockDelta> deltas,
      List<BlockValue> advanced,
      boolean inRound) {

    /**
     * Builds the result of an engine that computes its deltas itself.
     *
     * @param delta returns the change of a block, which is packed in a round
     */
    public static Training of(
        Work.TrainShared work,
        Outcome.Trained outcome,
        List<BlockValue> base,
        Function<BlockValue, float[]> delta) {
      if (outcome.dropped() == outcome.minibatches()) {
        return new Training(outcome, List.of(), List.of(), work.inRound());
      }
      List<BlockDelta> deltas = new ArrayList<>();
      List<BlockValue> advanced = new ArrayList<>();
      for (BlockValue block : base) {
        BlockDelta made = new BlockDelta(block.name(), block.version(), delta.apply(block));
        deltas.add(made);
        if (!work.inRound()) {
          advanced.add(
              new BlockValue(block.name(), block.version(), made.addedTo(block.values(), 1f)));
        }
      }
      return new Training(outcome, deltas, advanced, work.inRound());
    }
  }

  /** Receives the progress of an engine, on the engine's thread. */
  @FunctionalInterface
  interface Listener {
    /** Called when the engine starts the last part of a task, such as its last minibatch. */
    void nearlyDone();

    /**
     * Called when the program that evaluates an architecture has reached a {@linkplain Rungs rung}.
     * Never called for a task with several architectures.
     */
    default void reached(int rung, Report report) {}

    /**
     * Waits for the other workers that train the same model, and returns the mean of their deltas;
     * see {@link JointWeights}.
     *
     * @throws CancellationException if the thread was interrupted
     */
    default List<BlockDelta> average(long step, List<BlockDelta> deltas) {
      throw new UnsupportedOperationException("this worker trains alone");
    }

    /** Called when steps of training follow other work, which must not count as their time. */
    default void stepsBegin() {}

    /** Called after the steps of shared training, if the engine must still fetch their changes. */
    default void stepsEnd() {}

    /** Called after one or more steps of a model's training. */
    default void stepped(StepMeter.Steps steps) {}

    /**
     * Whether the lease should end now. All workers of a team learn that from the same {@link
     * #average}.
     */
    default boolean endsEarly() {
      return false;
    }

    /** Whether the lease will end at the next {@link #average}, if this worker has a team. */
    default boolean isAskedToEnd() {
      return endsEarly();
    }
  }

  /** Returns the untrained blocks of an {@link OpenSupernet}, at version 0. */
  default List<BlockValue> initialValues() {
    throw new UnsupportedOperationException("the store has the initial values of this engine");
  }

  /** Compiles the steps that most leases take. The model's weights are undefined afterwards. */
  default void warmUp() {}

  /** Replaces the values of these blocks in the model. */
  void install(List<BlockValue> blocks);

  /**
   * Trains on consecutive minibatches, one per architecture. {@link #advance} builds the result.
   *
   * @param base the blocks that the work uses, with their current values in the model
   */
  Training train(Work.TrainShared work, List<BlockValue> base, Listener listener);

  /**
   * Computes each block's delta. Outside a round, it then overwrites the trained values with {@code
   * base + delta}. The two can differ by a rounding error, and the store computes the sum. The
   * model therefore matches the store exactly after the push, unless another worker changes the
   * blocks.
   *
   * @param trained returns the current values of a block, in a new array
   */
  default Training advance(
      Work.TrainShared work,
      Outcome.Trained outcome,
      List<BlockValue> base,
      Function<BlockName, float[]> trained) {
    Training training =
        Training.of(
            work,
            outcome,
            base,
            block -> {
              float[] delta = trained.apply(block.name());
              for (int i = 0; i < delta.length; i++) {
                delta[i] -= block.values()[i];
              }
              return work.inRound() ? Bfloat16.pack(delta) : delta;
            });
    install(training.advanced());
    return training;
  }

  /**
   * Evaluates the architectures of a controller step. The policy learns from their rewards.
   *
   * @param weightsVersion the store's version of the weights, which is copied to the result
   */
  Outcome.Evaluated evaluate(Work.Evaluate work, long weightsVersion, Listener listener);

  /**
   * Evaluates final candidates on the whole validation split. The result of one that cannot win may
   * be an estimate. By default they are evaluated like the architectures of the first step.
   *
   * @param weightsVersion the store's version of the weights, which is copied to the result
   */
  default Outcome.Evaluated score(Work.Score work, long weightsVersion, Listener listener) {
    return evaluate(new Work.Evaluate(work.architectures(), 0), weightsVersion, listener);
  }

  /**
   * Trains an architecture with weights of its own, usually through a {@link ResumableTraining}.
   * The objective is not finite if the training has diverged.
   *
   * @throws CancellationException if the thread was interrupted
   */
  default Outcome.Evaluated trainModel(Work.TrainModel work, Listener listener) {
    throw new UnsupportedOperationException("this engine trains no single model");
  }

  /** Does any work other than shared training. */
  default Outcome.Evaluated assess(Work work, long weightsVersion, Listener listener) {
    return switch (work) {
      case Work.Evaluate evaluate -> evaluate(evaluate, weightsVersion, listener);
      case Work.Score score -> score(score, weightsVersion, listener);
      case Work.TrainModel training -> {
        Outcome.Evaluated done = trainModel(training, listener);
        // without a report, an assistant's result can never count as that of its task
        yield training.assists() ? new Outcome.Evaluated(List.of(), done.tokens(), 0) : done;
      }
      case Work.TrainShared _ ->
          throw new IllegalArgumentException("shared training has no report");
    };
  }

  /** The mean loss of evaluated architectures, for the log; NaN if it is unknown. */
  default double loss(Outcome.Evaluated outcome) {
    return Double.NaN;
  }

  @Override
  default void close() {}
}
