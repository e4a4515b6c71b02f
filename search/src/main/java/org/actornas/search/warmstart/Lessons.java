package org.actornas.search.warmstart;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.protocol.trial.Merit;
import org.actornas.protocol.trial.Ranking;
import org.actornas.search.config.SearchConfig;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SearchStrategy;

/** Trains a new strategy on results that it has not proposed. */
public final class Lessons {

  /** The largest number of updates in which a policy network learns from the results. */
  private static final int MOST_UPDATES = 500;

  private Lessons() {}

  public static void teach(
      SearchStrategy strategy, SearchConfig config, List<Ranking.Entry> results) {
    if (results.isEmpty()) {
      return;
    }
    List<Ranking.Entry> entries =
        results.stream().sorted(Comparator.comparingLong(Ranking.Entry::step)).toList();
    List<Merit> merits =
        entries.stream()
            .map(Ranking.Entry::report)
            .map(config.problem().objectives()::merit)
            .toList();
    boolean hasPolicy = config.run().strategy().hasPolicy();
    // A policy network needs as many updates as it would have had in the earlier search.
    int updates =
        hasPolicy
            ? Math.min(entries.stream().mapToInt(Ranking.Entry::evaluations).sum(), MOST_UPDATES)
            : 1;
    int size = (entries.size() + updates - 1) / updates;
    for (int update = 0; update < updates; update++) {
      List<Integer> some =
          IntStream.range(update * size, (update + 1) * size)
              .mapToObj(i -> i % entries.size())
              .toList();
      var _ =
          strategy.learn(
              new Results(
                  some.stream().map(i -> entries.get(i).architecture()).toList(),
                  some.stream().map(i -> entries.get(i).report()).toList(),
                  some.stream()
                      .map(i -> hasPolicy ? merits.get(i).rankAmong(merits) : 0.0)
                      .toList(),
                  Optional.empty(),
                  List.of(),
                  1),
              List.of());
    }
  }
}
