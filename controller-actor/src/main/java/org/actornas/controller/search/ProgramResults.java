package org.actornas.controller.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.Untried;
import org.actornas.protocol.work.Ranking;

/** The {@link Ranking} of the lines of a history that have a program's report. Not thread-safe. */
public final class ProgramResults {
  private final Ranking ranking = new Ranking();

  /** The first line of each architecture that counts in its mean. */
  private final Map<Architecture, EvaluatedArchitecture> firstLines = new HashMap<>();

  public static ProgramResults of(List<EvaluatedArchitecture> history) {
    ProgramResults results = new ProgramResults();
    history.forEach(results::add);
    return results;
  }

  void add(EvaluatedArchitecture line) {
    if (line.report().isPresent()
        && ranking.add(line.step(), line.architecture(), line.report().get()).step()
            == line.step()) {
      firstLines.put(line.architecture(), line);
    }
  }

  public Ranking ranking() {
    return ranking;
  }

  /** Whether each architecture of the space has been evaluated. */
  public boolean covers(SearchSpace space) {
    Untried untried = new Untried(space);
    firstLines.keySet().forEach(untried::remove);
    return untried.isEmpty();
  }

  /** The best architectures, each as one line with the mean of its reports. */
  List<EvaluatedArchitecture> best(int most) {
    return ranking.best(most).stream().map(this::line).toList();
  }

  Optional<EvaluatedArchitecture> best() {
    return ranking.best().map(this::line);
  }

  private EvaluatedArchitecture line(Ranking.Entry entry) {
    EvaluatedArchitecture first = Objects.requireNonNull(firstLines.get(entry.architecture()));
    return new EvaluatedArchitecture(
        first.position(),
        entry.architecture(),
        Double.NaN,
        entry.report().reward(),
        first.origin(),
        Optional.of(entry.report()));
  }
}
