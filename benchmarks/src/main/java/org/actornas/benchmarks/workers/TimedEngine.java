package org.actornas.benchmarks.workers;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Work;
import org.actornas.worker.engine.Engine;

/** Wraps an engine and times each task. */
final class TimedEngine implements Engine {
  private final Engine engine;
  private final Consumer<IdleShare.Busy> trained;
  private final Consumer<IdleShare.Busy> evaluated;
  private OptionalLong installing = OptionalLong.empty();

  /**
   * @param engine the engine to time; closing the wrapper closes it
   * @param trained a callback that receives the time of each training task
   * @param evaluated a callback that receives the time of each evaluation or scoring task
   */
  TimedEngine(Engine engine, Consumer<IdleShare.Busy> trained, Consumer<IdleShare.Busy> evaluated) {
    this.engine = engine;
    this.trained = trained;
    this.evaluated = evaluated;
  }

  private <T> T timed(Supplier<T> call, Consumer<IdleShare.Busy> times) {
    long begin = installing.orElse(System.nanoTime());
    installing = OptionalLong.empty();
    T result = call.get();
    times.accept(new IdleShare.Busy(begin, System.nanoTime()));
    return result;
  }

  /** Installs weights. The time for this counts as part of the next task. */
  @Override
  public void install(List<BlockValue> blocks) {
    installing = OptionalLong.of(System.nanoTime());
    engine.install(blocks);
  }

  @Override
  public Training train(Work.TrainShared work, List<BlockValue> base, Listener listener) {
    return timed(() -> engine.train(work, base, listener), trained);
  }

  @Override
  public Outcome.Evaluated evaluate(Work.Evaluate work, long weightsVersion, Listener listener) {
    return timed(() -> engine.evaluate(work, weightsVersion, listener), evaluated);
  }

  @Override
  public Outcome.Evaluated score(Work.Score work, long weightsVersion, Listener listener) {
    return timed(() -> engine.score(work, weightsVersion, listener), evaluated);
  }

  @Override
  public void close() {
    engine.close();
  }
}
