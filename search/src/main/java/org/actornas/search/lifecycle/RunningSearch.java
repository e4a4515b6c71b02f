package org.actornas.search.lifecycle;

import org.actornas.runs.SearchFailedException;
import org.actornas.runs.Summary;

public interface RunningSearch {
  /**
   * Waits until the search has ended, all files are written and all resources are released.
   *
   * @throws SearchFailedException if the search has failed
   */
  Summary await() throws SearchFailedException, InterruptedException;

  /**
   * Asks the search to end with its results so far, and returns at once. {@link #await} then
   * returns a summary of these results. Any thread may call this method, any number of times.
   *
   * @param reason who or what stops the search, for the log
   */
  void stop(String reason);
}
