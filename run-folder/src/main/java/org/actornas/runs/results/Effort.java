package org.actornas.runs.results;

import java.time.Duration;
import java.util.Map;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.work.Outcome;

/**
 * The cost of a search so far, summed over all processes that have led it.
 *
 * @param nanos the nanoseconds spent in each phase
 * @param minibatches the number of minibatches of shared training
 * @param evaluatedTokens the number of tokens processed while evaluating cells
 */
public record Effort(Map<Phase, Long> nanos, long minibatches, long evaluatedTokens) {
  public static final Effort NONE = new Effort(Map.of(), 0, 0);

  public Effort {
    nanos = Map.copyOf(nanos);
  }

  /** Adds a result that the controller has accepted. */
  public Effort plus(Outcome outcome) {
    if (outcome instanceof Outcome.Trained trained) {
      return new Effort(nanos, minibatches + trained.minibatches(), evaluatedTokens);
    }
    Outcome.Evaluated evaluated = (Outcome.Evaluated) outcome;
    return new Effort(nanos, minibatches, evaluatedTokens + evaluated.tokens() * evaluated.size());
  }

  /** Returns a copy with the given phase times. */
  public Effort lasting(Map<Phase, Long> spent) {
    return new Effort(spent, minibatches, evaluatedTokens);
  }

  /** The time of all phases. */
  public Duration time() {
    return Duration.ofNanos(nanos.values().stream().mapToLong(Long::longValue).sum());
  }
}
