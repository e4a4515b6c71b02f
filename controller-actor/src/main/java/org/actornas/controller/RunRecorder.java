package org.actornas.controller;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.actornas.checkpoint.FencedOffException;
import org.actornas.controller.policy.PolicySnapshot;
import org.actornas.controller.recorder.ProgressFile;
import org.actornas.controller.recorder.RunStorage;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.runs.RunProgress;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.TrainingPoint;

/**
 * Writes the files of a run: its record (history, epochs and TensorBoard's files) and its
 * checkpoints. The actor blocks on the disk, so it needs a dispatcher for blocking calls. No other
 * actor waits for it during a search. If the disk fails, new output is buffered in memory until a
 * checkpoint succeeds.
 */
public final class RunRecorder extends AbstractBehavior<RunRecorder.Command> {

  /** Messages to this actor, from the controller. */
  public sealed interface Command {}

  /** Records evaluated architectures. */
  public record RecordHistory(List<Trial> lines) implements Command {
    public RecordHistory {
      lines = List.copyOf(lines);
    }
  }

  /** Records an epoch that has ended. */
  public record RecordEpoch(EpochSummary epoch, Duration took) implements Command {}

  /** Records a point of a learning curve. */
  public record RecordTraining(TrainingPoint point) implements Command {}

  /** Shows readers of the run's folder how far the search is. */
  public record RecordProgress(RunProgress progress) implements Command {}

  /**
   * Saves a checkpoint that covers everything recorded before this message. Answered by {@link
   * SaveEnded}.
   *
   * @param policy a snapshot of the policy at the time of this message. The snapshots {@code
   *     buffer} and {@code weights} are taken at the same time
   * @param isLast whether the search is over
   */
  public record Save(
      SearchSnapshot search,
      CompletionStage<PolicySnapshot> policy,
      CompletionStage<BufferSnapshot> buffer,
      CompletionStage<WeightsSnapshot> weights,
      boolean isLast,
      ActorRef<SaveEnded> replyTo)
      implements Command {}

  /**
   * Answer to {@link Save}.
   *
   * @param failure why the checkpoint could not be saved; empty if it is on disk
   */
  public record SaveEnded(Optional<String> failure) {}

  private final RunStorage storage;
  private final LongSupplier nanoTime;
  private final ProgressFile progress;

  private RunRecorder(ActorContext<Command> context, RunStorage storage, LongSupplier nanoTime) {
    super(context);
    this.storage = storage;
    this.progress = new ProgressFile(storage.fence());
    this.nanoTime = nanoTime;
  }

  /**
   * The recorder's actor.
   *
   * @param storage the run's files, which the actor closes when it stops
   * @param nanoTime a monotonic clock
   */
  public static Behavior<Command> create(RunStorage storage, LongSupplier nanoTime) {
    return Behaviors.setup(context -> new RunRecorder(context, storage, nanoTime));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(RecordHistory.class, this::onHistory)
        .onMessage(RecordEpoch.class, this::onEpoch)
        .onMessage(RecordTraining.class, this::onTraining)
        .onMessage(RecordProgress.class, this::onProgress)
        .onMessage(Save.class, this::onSave)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<Command> onHistory(RecordHistory command) {
    storage.record(command.lines());
    return this;
  }

  private Behavior<Command> onEpoch(RecordEpoch command) {
    storage.files().epoch(command.epoch(), command.took());
    return this;
  }

  private Behavior<Command> onTraining(RecordTraining command) {
    storage.files().training(command.point());
    return this;
  }

  private Behavior<Command> onProgress(RecordProgress command) {
    progress.show(command.progress());
    return this;
  }

  private Behavior<Command> onSave(Save command) throws FencedOffException {
    if (command.isLast()) {
      progress.delete();
    }
    Optional<String> failure = Optional.empty();
    try {
      long began = nanoTime.getAsLong();
      Path manifest =
          storage.save(
              command.search(),
              command.policy().toCompletableFuture().join(),
              command.buffer().toCompletableFuture().join(),
              command.weights().toCompletableFuture().join(),
              command.isLast());
      Duration took = Duration.ofNanos(nanoTime.getAsLong() - began);
      LogEvent.CHECKPOINT_WRITTEN.log(getContext().getLog(), manifest, took.toMillis() / 1000.0);
    } catch (FencedOffException e) {
      throw e; // another leader has taken the run over
    } catch (IOException | CompletionException e) {
      failure = Optional.of(String.valueOf(e.getMessage()));
    }
    command.replyTo().tell(new SaveEnded(failure));
    return this;
  }

  private Behavior<Command> onStop() {
    progress.delete();
    storage.close();
    return this;
  }
}
