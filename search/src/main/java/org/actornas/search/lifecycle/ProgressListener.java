package org.actornas.search.lifecycle;

import java.util.List;
import org.actornas.protocol.trial.Trial;

/**
 * Receives the progress of a search. All methods return at once and can be called by any thread.
 */
public interface ProgressListener {
  /** The search has made progress. Called several times a second. */
  void progress(Progress now);

  /** Architectures were evaluated. */
  default void evaluated(List<Trial> lines) {}

  /** Called with the final progress of each epoch. */
  void epochFinished(Progress end);
}
