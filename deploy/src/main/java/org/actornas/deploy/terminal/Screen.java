package org.actornas.deploy.terminal;

import org.actornas.runs.Summary;
import org.actornas.search.lifecycle.ProgressListener;

/** Shows the progress, the log and the summary of a search. */
public interface Screen extends ProgressListener, AutoCloseable {
  void log(String line);

  void summary(Summary summary);

  /** Suggests commands to run after a search has ended. */
  void nextSteps(Summary summary);

  /** Writes the remaining output and stops. */
  @Override
  void close();
}
