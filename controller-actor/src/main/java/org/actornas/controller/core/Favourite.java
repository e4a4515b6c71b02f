package org.actornas.controller.core;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * The most frequent choice of each decision among some samples.
 *
 * @param architecture belongs to the {@linkplain SearchSpace#binned binned} space
 * @param agreement the mean share of the samples that have these choices, from 0 to 1
 */
record Favourite(Architecture architecture, double agreement) {
  /** Counts the choices of samples. */
  static final class Tally {
    private final SearchSpace space;
    private final List<int[]> counts;

    Tally(SearchSpace space) {
      this.space = space;
      this.counts =
          IntStream.range(0, space.size()).mapToObj(step -> new int[space.choices(step)]).toList();
    }

    void add(Architecture sample) {
      boolean[] active = space.active(sample.decisions());
      for (int step = 0; step < active.length; step++) {
        if (active[step]) {
          counts.get(step)[space.levels(step).choice(sample.decision(step))]++;
        }
      }
    }

    /** Returns the favourite since the last call; empty without a sample. */
    Optional<Favourite> take() {
      int[] choices = counts.stream().mapToInt(Tally::mostFrequent).toArray();
      boolean[] active = space.binned().active(choices);
      OptionalDouble agreement =
          IntStream.range(0, choices.length)
              .filter(step -> active[step] && counts.get(step)[choices[step]] > 0)
              .mapToDouble(
                  step ->
                      (double) counts.get(step)[choices[step]]
                          / IntStream.of(counts.get(step)).sum())
              .average();
      counts.forEach(ofStep -> Arrays.fill(ofStep, 0));
      Arrays.setAll(choices, step -> active[step] ? choices[step] : 0);
      return agreement.stream()
          .mapToObj(share -> new Favourite(Architecture.of(choices), share))
          .findAny();
    }

    private static int mostFrequent(int[] counts) {
      return IntStream.range(0, counts.length)
          .reduce(0, (best, next) -> counts[next] > counts[best] ? next : best);
    }
  }
}
