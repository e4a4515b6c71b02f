package org.actornas.search.lifecycle;

import org.actornas.runs.SearchFailedException;

/** Starts searches in this process. */
@FunctionalInterface
public interface SearchRunner {
  /**
   * Starts a search without waiting for it to finish.
   *
   * @throws SearchFailedException if the search cannot begin
   */
  RunningSearch start(SearchRequest request) throws SearchFailedException, InterruptedException;
}
