package org.actornas.controller.scaling;

import java.util.Optional;
import org.actornas.protocol.status.Limit;

/**
 * The one estimate from which the status, the log and the autoscaler's metric follow.
 *
 * @param usefulWorkers the most workers that make the search end sooner now
 * @param limit says that another worker helps exactly if there are fewer than {@code
 *     usefulWorkers}; empty until the present workers have finished a task
 */
public record Advice(int usefulWorkers, Optional<Limit> limit) {
  /** The advice for a search that is paused or over. */
  public static final Advice NONE = new Advice(0, Optional.empty());
}
