package org.actornas.search.recorder;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import org.actornas.checkpoint.FencedOffException;
import org.actornas.controller.RecorderProtocol;
import org.actornas.controller.RecorderProtocol.RecordEpoch;
import org.actornas.controller.RecorderProtocol.RecordHistory;
import org.actornas.controller.RecorderProtocol.RecordProgress;
import org.actornas.controller.RecorderProtocol.RecordTraining;
import org.actornas.controller.RecorderProtocol.Save;
import org.actornas.controller.RecorderProtocol.SaveEnded;
import org.actornas.protocol.log.LogEvent;

/**
 * Writes the files of a run: its record (history, epochs and TensorBoard's files) and its
 * checkpoints. The actor blocks on the disk, so it needs a dispatcher for blocking calls. No other
 * actor waits for it during a search. If the disk fails, new output is buffered in memory until a
 * checkpoint succeeds.
 */
public final class RunRecorder extends AbstractBehavior<RecorderProtocol> {

  private final RunStorage storage;
  private final LongSupplier nanoTime;
  private final ProgressFile progress;

  private RunRecorder(
      ActorContext<RecorderProtocol> context, RunStorage storage, LongSupplier nanoTime) {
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
  public static Behavior<RecorderProtocol> create(RunStorage storage, LongSupplier nanoTime) {
    return Behaviors.setup(context -> new RunRecorder(context, storage, nanoTime));
  }

  @Override
  public Receive<RecorderProtocol> createReceive() {
    return newReceiveBuilder()
        .onMessage(RecordHistory.class, this::onHistory)
        .onMessage(RecordEpoch.class, this::onEpoch)
        .onMessage(RecordTraining.class, this::onTraining)
        .onMessage(RecordProgress.class, this::onProgress)
        .onMessage(Save.class, this::onSave)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<RecorderProtocol> onHistory(RecordHistory command) {
    storage.record(command.lines());
    return this;
  }

  private Behavior<RecorderProtocol> onEpoch(RecordEpoch command) {
    storage.files().epoch(command.epoch(), command.took());
    return this;
  }

  private Behavior<RecorderProtocol> onTraining(RecordTraining command) {
    storage.files().training(command.point());
    return this;
  }

  private Behavior<RecorderProtocol> onProgress(RecordProgress command) {
    progress.show(command.progress());
    return this;
  }

  private Behavior<RecorderProtocol> onSave(Save command) throws FencedOffException {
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

  private Behavior<RecorderProtocol> onStop() {
    progress.delete();
    storage.close();
    return this;
  }
}
