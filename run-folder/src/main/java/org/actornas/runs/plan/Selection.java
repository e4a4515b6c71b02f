package org.actornas.runs.plan;

import java.util.List;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Trial;

/** What a problem knows about its candidates, and the finals cannot see in their results. */
public interface Selection {
  /** Candidates enter by their rank, and their results count as they are. */
  Selection RANKED = new Selection() {};

  /**
   * Returns the models that are worth a place in the finals, the most promising first.
   *
   * @param ranked the candidates, best first
   */
  default List<Trial> finalists(List<Trial> ranked) {
    return ranked;
  }

  /** Returns the result by which a model competes. It may be worse for a slow model. */
  default Trial charged(Trial trial) {
    return trial;
  }

  /**
   * The yardstick as an architecture of the search space. If there is one, it can win the finals.
   */
  default Optional<Architecture> yardstick() {
    return Optional.empty();
  }
}
