package org.actornas.worker.engine;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.actornas.protocol.work.StepTally;

/** Sums up the steps of one lease for the controller. Only the engine's thread uses it. */
public final class StepMeter {

  private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  private final LongSupplier nanoTime;
  private final Consumer<StepTally> receiver;
  private long since;
  private long nanos;
  private long waited;
  private int count;
  private long tokens;
  private double lossSum;

  /**
   * Consecutive steps, with the components of a {@link StepTally}.
   *
   * @param areLast whether they end the lease
   */
  public record Steps(
      long minibatches, int count, long tokens, double loss, double rate, boolean areLast) {}

  public StepMeter(LongSupplier nanoTime, Consumer<StepTally> receiver) {
    this.nanoTime = nanoTime;
    this.receiver = receiver;
  }

  /** Starts the clock for the next steps. */
  public void begin() {
    since = nanoTime.getAsLong();
  }

  /** Returns the time since {@link #begin}, for steps that are not tallied. */
  public Duration end() {
    return Duration.ofNanos(lap());
  }

  /** Stops the clock until the next {@link #begin}. */
  public void pause() {
    nanos += lap();
  }

  /** Makes a call that waits for the team. */
  public <T> T waiting(Supplier<T> call) {
    nanos += lap();
    T result = call.get();
    waited += lap();
    return result;
  }

  public void add(Steps steps) {
    nanos += lap();
    count += steps.count();
    tokens += steps.tokens();
    lossSum += steps.count() == 0 ? 0 : steps.count() * steps.loss();
    if (count > 0 && (steps.areLast() || nanos + waited >= INTERVAL_NANOS)) {
      receiver.accept(
          new StepTally(
              steps.minibatches(),
              count,
              tokens,
              lossSum / count,
              steps.rate(),
              Duration.ofNanos(nanos),
              Duration.ofNanos(waited)));
      nanos = 0;
      waited = 0;
      count = 0;
      tokens = 0;
      lossSum = 0;
    }
  }

  private long lap() {
    long before = since;
    begin();
    return since - before;
  }
}
