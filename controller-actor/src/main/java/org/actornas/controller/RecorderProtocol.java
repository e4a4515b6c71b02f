package org.actornas.controller;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.runs.RunProgress;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.TrainingPoint;
import org.actornas.strategies.proposal.PolicySnapshot;

/** The messages from the controller to the actor that writes the files of its run. */
public sealed interface RecorderProtocol {

  /** Records evaluated architectures. */
  record RecordHistory(List<Trial> lines) implements RecorderProtocol {
    public RecordHistory {
      lines = List.copyOf(lines);
    }
  }

  /** Records an epoch that has ended. */
  record RecordEpoch(EpochSummary epoch, Duration took) implements RecorderProtocol {}

  /** Records a point of a learning curve. */
  record RecordTraining(TrainingPoint point) implements RecorderProtocol {}

  /** Shows readers of the run's folder how far the search is. */
  record RecordProgress(RunProgress progress) implements RecorderProtocol {}

  /**
   * Saves a checkpoint that covers everything recorded before this message. Answered by {@link
   * SaveEnded}.
   *
   * @param policy a snapshot of the policy at the time of this message. The snapshots {@code
   *     buffer} and {@code weights} are taken at the same time
   * @param isLast whether the search is over
   */
  record Save(
      SearchSnapshot search,
      CompletionStage<PolicySnapshot> policy,
      CompletionStage<BufferSnapshot> buffer,
      CompletionStage<WeightsSnapshot> weights,
      boolean isLast,
      ActorRef<SaveEnded> replyTo)
      implements RecorderProtocol {}

  /**
   * Answer to {@link Save}.
   *
   * @param failure why the checkpoint could not be saved; empty if it is on disk
   */
  record SaveEnded(Optional<String> failure) {}
}
