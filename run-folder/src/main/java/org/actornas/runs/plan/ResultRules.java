package org.actornas.runs.plan;

import java.util.Optional;
import org.actornas.protocol.status.Remedy;

/**
 * How a search treats what the workers of a problem report.
 *
 * @param hasKnownScale whether rewards under shared weights have a known scale. Otherwise the
 *     policy learns from the rank of each reward among the latest ones
 * @param failureIsDivergence whether a finalist that reports a failure has diverged, and so starts
 *     again
 * @param ifTaskFails what the user can do about a task that keeps failing. If there is such advice,
 *     the search fails with it. Otherwise the finals go on without the model, if they can
 * @param ifDiverged what the user can do about a search that diverges
 */
public record ResultRules(
    boolean hasKnownScale,
    boolean failureIsDivergence,
    Optional<String> ifTaskFails,
    Remedy ifDiverged) {
  public static final ResultRules USUAL = advising(Remedy.DIVERGED_SUPERNET);

  /** The usual rules, with other advice for a search that diverges. */
  public static ResultRules advising(Remedy ifDiverged) {
    return new ResultRules(true, false, Optional.empty(), ifDiverged);
  }
}
