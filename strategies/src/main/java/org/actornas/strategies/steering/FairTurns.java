package org.actornas.strategies.steering;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Draws architectures in which the options of each decision take turns, as in FairNAS (Chu et al.,
 * 2019). Otherwise an option that learns first is sampled more, and so looks better still.
 */
public final class FairTurns {
  private final SearchSpace space;
  private final RandomGenerator random;

  /** The options of each decision that have not had their turn. */
  private final List<List<Integer>> waiting = new ArrayList<>();

  public FairTurns(SearchSpace space, RandomGenerator random) {
    this.space = space;
    this.random = random;
    space.decisions().forEach(any -> waiting.add(new ArrayList<>()));
  }

  public Architecture next() {
    int[] bins = new int[space.size()];
    SearchSpace binned = space.binned();
    for (int step = 0; step < bins.length; step++) {
      List<Integer> options = waiting.get(step);
      if (options.isEmpty()) {
        IntStream.range(0, space.choices(step)).forEach(options::add);
      }
      if (binned.active(bins)[step]) {
        bins[step] = options.remove(/* index */ random.nextInt(options.size()));
      }
    }
    return space.drawIn(binned.architecture(bins), random);
  }
}
