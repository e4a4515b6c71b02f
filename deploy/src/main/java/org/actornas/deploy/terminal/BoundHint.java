package org.actornas.deploy.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.RunSnapshot;

/** Suggests wider ranges where the best architecture lies at a bound. */
public final class BoundHint {
  /** Among so few values, a bound is often the best by chance. */
  private static final int FEW = 10;

  /** A search rarely hits a real bound exactly, so this share of the range counts too. */
  private static final double NEAR = 0.01;

  private BoundHint() {}

  public static Optional<Diagnostic> about(RunSnapshot run) {
    return run.ranking()
        .best()
        .flatMap(best -> of(run.problem().space(), best.architecture()))
        .map(hint -> Diagnostic.note("near-bound", hint));
  }

  static Optional<String> of(SearchSpace space, Architecture best) {
    boolean[] active = space.active(best.decisions());
    List<String> reached = new ArrayList<>();
    for (int i = 0; i < space.size(); i++) {
      if (active[i] && space.levels(i) instanceof NumberRange range && range.count() > FEW) {
        int end = range.position(best.decision(i)) < 0.5 ? 0 : range.count() - 1;
        if (range.distance(best.decision(i), end) <= NEAR && range.number(end).signum() != 0) {
          reached.add(
              "%s (%s %s)"
                  .formatted(space.label(i), end == 0 ? "min" : "max", range.value(end).text()));
        }
      }
    }
    return reached.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The best architecture is at or near the bound of %s, so a wider range may give a better result."
                .formatted(String.join(" and ", reached)));
  }
}
