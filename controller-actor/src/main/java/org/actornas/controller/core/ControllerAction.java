package org.actornas.controller.core;

import java.time.Duration;
import java.util.List;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.controller.task.Next;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.results.Effort;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.TrainingPoint;
import org.actornas.strategies.proposal.Guidance;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;

/**
 * An instruction from {@link ControllerCore} to the actor that owns it.
 *
 * @param <W> the type of a worker's address, for example {@code ActorRef}
 */
public sealed interface ControllerAction<W> {

  /** Send a message to a worker. */
  record Tell<W>(W worker, WorkerProtocol message) implements ControllerAction<W> {}

  /** Call {@link ControllerCore#onWorkerGone} when this worker has ended. */
  record Watch<W>(String workerId, W worker) implements ControllerAction<W> {}

  /** Let the strategy propose architectures; answered by {@link ControllerCore#onDrawn}. */
  record Draw<W>(Next.Sample sample, Guidance guidance) implements ControllerAction<W> {
    /** Asks the strategy, which may take long. */
    public List<SampledArchitecture> from(SearchStrategy strategy) {
      return switch (sample.purpose()) {
        case TRAINING -> strategy.forTraining(sample.firstCounter(), sample.count());
        case STEP, MEMORY -> guidance.proposals(strategy, sample.firstCounter(), sample.count());
        case CANDIDATES -> guidance.candidates(strategy, sample.firstCounter(), sample.count());
      };
    }
  }

  /** Store cells in the memory buffer; answered by {@link ControllerCore#onStored}. */
  record Store<W>(int epoch, List<Architecture> cells) implements ControllerAction<W> {}

  /** Sample cells from the memory buffer; answered by {@link ControllerCore#onRemembered}. */
  record Remember<W>(long counter, int count) implements ControllerAction<W> {}

  /** Let the strategy begin its next update. No answer is expected. */
  record Prepare<W>(List<Architecture> remembered) implements ControllerAction<W> {}

  /** Let the strategy learn; answered by {@link ControllerCore#onLearned}. */
  record Learn<W>(Results results, List<Architecture> remembered) implements ControllerAction<W> {}

  /** Let the store merge the pushes of the round. No answer is expected. */
  record MergeRound<W>() implements ControllerAction<W> {}

  /** Call {@link ControllerCore#onTick} after a delay. A later delay replaces this one. */
  record Wake<W>(Duration delay) implements ControllerAction<W> {}

  /** Add lines to the history. */
  record RecordHistory<W>(List<Trial> lines) implements ControllerAction<W> {}

  /** Record a point of a learning curve. */
  record RecordTraining<W>(TrainingPoint point) implements ControllerAction<W> {}

  /** Record an epoch's metrics and duration. */
  record RecordEpoch<W>(EpochSummary epoch, Standing standing, Duration took)
      implements ControllerAction<W> {}

  /**
   * Save a checkpoint of the search, together with the current state of the policy, the memory
   * buffer, the weights and the files. Answered by {@link ControllerCore#onSaved} or {@link
   * ControllerCore#onNotSaved}.
   *
   * @param isLast whether the search is over
   */
  record Save<W>(SearchSnapshot search, boolean isLast) implements ControllerAction<W> {}

  /** Report that the search is paused. Issued after the checkpoint attempt, even if it failed. */
  record Rest<W>() implements ControllerAction<W> {}

  /**
   * Report that the search is over. Its final state is not saved yet.
   *
   * @param epochs the number of finished epochs
   * @param effort the cost of the whole search
   */
  record End<W>(SearchEnd how, int epochs, Effort effort) implements ControllerAction<W> {}

  /**
   * Report that nothing more will be saved: the final checkpoint is on disk, or the search has
   * failed.
   */
  record Finish<W>() implements ControllerAction<W> {}

  /**
   * Fail, because the final checkpoint cannot be saved. The search can be resumed from its last
   * checkpoint.
   */
  record Break<W>(String reason) implements ControllerAction<W> {}
}
