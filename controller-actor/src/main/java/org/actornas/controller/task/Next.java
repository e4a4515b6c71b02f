package org.actornas.controller.task;

import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.runs.results.EpochSummary;
import org.actornas.strategies.proposal.Results;

/** An action that the controller takes next. */
public sealed interface Next {

  /** Wait for workers. */
  record Wait() implements Next {}

  /**
   * Let the policy sample architectures {@code firstCounter .. firstCounter + count - 1}.
   *
   * @param confirmed the architecture that the step repeats instead
   */
  record Sample(Purpose purpose, long firstCounter, int count, Optional<Architecture> confirmed)
      implements Next {
    public Sample(Purpose purpose, long firstCounter, int count) {
      this(purpose, firstCounter, count, Optional.empty());
    }
  }

  enum Purpose {
    TRAINING,
    STEP,
    MEMORY,
    CANDIDATES
  }

  /**
   * Let the strategy learn.
   *
   * @param results the results that the strategy learns from
   * @param remembered how many entries of the memory buffer the strategy reconstructs
   * @param counter the number of the update, from 0. It seeds the sample from the memory buffer
   */
  record Update(Results results, int remembered, long counter) implements Next {}

  /**
   * Let the strategy begin its next update, while workers evaluate.
   *
   * @param remembered how many entries of the memory buffer the strategy reconstructs
   * @param counter the number of the update, from 0
   */
  record Preparation(int remembered, long counter) implements Next {}

  /** Record the epoch that has ended. */
  record EndEpoch(EpochSummary epoch) implements Next {}

  /** The search is over. */
  record Finish() implements Next {}
}
