package org.actornas.benchmarks.workers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.worker.engine.Engine;

/**
 * Sleeps for about a second instead of training, and evaluates instantly. The weight deltas are all
 * zeros but have a realistic size.
 */
final class SleepingEngine implements Engine {
  private static final long SHORTEST_MILLIS = 800;
  private static final long SPREAD_MILLIS = 400;

  private final AtomicLong progress;

  SleepingEngine(AtomicLong progress) {
    this.progress = progress;
  }

  @Override
  public void install(List<BlockValue> blocks) {}

  @Override
  public Training train(Work.TrainShared work, List<BlockValue> base, Listener listener) {
    listener.nearlyDone();
    // vary the duration so that workers finish at different times
    sleep(SHORTEST_MILLIS + Math.floorMod(work.firstStep() * 7_919, SPREAD_MILLIS));
    List<BlockDelta> deltas = new ArrayList<>();
    for (BlockValue block : base) {
      int size = block.values().length;
      float[] nothing = new float[work.inRound() ? Bfloat16.packedLength(size) : size];
      deltas.add(new BlockDelta(block.name(), block.version(), nothing));
    }
    StreamCursor from = work.cursor();
    Outcome.Trained outcome = new Outcome.Trained(5, work.architectures().size(), 0, from);
    return new Training(outcome, deltas, work.inRound() ? List.of() : base, work.inRound());
  }

  @Override
  public Outcome.Evaluated evaluate(Work.Evaluate work, long weightsVersion, Listener listener) {
    listener.nearlyDone();
    return evaluated(work, weightsVersion);
  }

  @Override
  public Outcome.Evaluated score(Work.Score work, long weightsVersion, Listener listener) {
    listener.nearlyDone();
    return evaluated(work, weightsVersion);
  }

  private Outcome.Evaluated evaluated(Work work, long weightsVersion) {
    progress.incrementAndGet();
    return new Outcome.Evaluated(
        Collections.nCopies(work.architectures().size(), Objective.PERPLEXITY.report(100, 0.8)),
        1,
        weightsVersion);
  }

  private void sleep(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("The engine was interrupted.", e);
    }
    progress.incrementAndGet();
  }

  @Override
  public void close() {}
}
