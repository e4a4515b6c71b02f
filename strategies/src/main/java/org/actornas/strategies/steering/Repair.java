package org.actornas.strategies.steering;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.jspecify.annotations.Nullable;

/**
 * Moves architectures into the bounds by small random changes, and keeps only the necessary ones.
 */
public final class Repair {

  /** The number of descents that look for the {@link #anchor()}. */
  private static final int STARTS = 8;

  /** One in this many changes that drop decisions is taken, or most networks would end shallow. */
  private static final int DROPS = 4;

  private final SearchSpace space;
  private final List<ToDoubleFunction<Architecture>> violations;
  private final CounterRandom random;
  private @Nullable Architecture anchor;

  /** The useless changes in a row that end a descent: about one for each choice. */
  private final int patience;

  public Repair(
      SearchSpace space, List<ToDoubleFunction<Architecture>> violations, CounterRandom random) {
    this.space = space;
    this.violations = violations;
    this.random = random;
    int choices = IntStream.range(0, space.size()).map(space::choices).sum();
    this.patience = Math.max(32, Math.min(choices, 64 * space.size()));
  }

  /** How far an architecture is expected to be beyond the bounds; 0 if it meets all. */
  public double violation(Architecture architecture) {
    double sum = 0;
    for (ToDoubleFunction<Architecture> one : violations) {
      sum += one.applyAsDouble(architecture);
    }
    return sum;
  }

  /**
   * Returns a similar architecture within the bounds. If none is found, it only comes nearer. The
   * estimates may be wrong then, and only varied trials correct them.
   */
  public Architecture of(Architecture proposal, long counter) {
    RandomGenerator draws = random.at(CounterRandom.Purpose.REPAIR, counter);
    if (violation(anchor()) > 0) {
      return descend(proposal, patience / 8, draws);
    }
    Architecture reached = descend(proposal, patience, draws);
    int[] levels = reached.decisions();
    while (violation(reached) > 0) {
      int step = draws.nextInt(levels.length);
      levels[step] = anchor().decision(step);
      reached = space.architecture(levels);
    }
    return restored(reached, proposal, draws);
  }

  /**
   * Takes back each change that the bounds do not need. A descent also lowers the cheap decisions,
   * and its last step may save far too much.
   */
  private Architecture restored(
      Architecture repaired, Architecture proposal, RandomGenerator draws) {
    boolean[] proposed = space.active(proposal.decisions());
    List<Integer> changed =
        new ArrayList<>(
            IntStream.range(0, space.size())
                .filter(
                    step -> proposed[step] && repaired.decision(step) != proposal.decision(step))
                .boxed()
                .toList());
    Architecture reached = repaired;
    while (!changed.isEmpty()) {
      int undone = changed.remove(/* index */ draws.nextInt(changed.size()));
      int[] levels = reached.decisions();
      boolean[] active = space.active(levels);
      Arrays.setAll(
          levels, step -> active[step] && step != undone ? levels[step] : proposal.decision(step));
      Architecture nearer = space.architecture(levels);
      reached = violation(nearer) == 0 ? nearer : reached;
    }
    return reached;
  }

  private Architecture descend(Architecture start, int tries, RandomGenerator draws) {
    Architecture reached = start;
    double left = violation(start);
    int useless = 0;
    while (left > 0 && useless++ < tries) {
      Architecture changed = space.mutate(reached, draws);
      double violation = violation(changed);
      if (violation < left
          && (decisions(changed) >= decisions(reached) || draws.nextInt(DROPS) == 0)) {
        reached = changed;
        left = violation;
        useless = 0;
      }
    }
    return reached;
  }

  private int decisions(Architecture architecture) {
    int count = 0;
    for (boolean isActive : space.active(architecture.decisions())) {
      count += isActive ? 1 : 0;
    }
    return count;
  }

  /** The result of a more thorough search. A descent that is stuck takes over its choices. */
  private Architecture anchor() {
    if (anchor == null) {
      RandomGenerator draws = random.at(CounterRandom.Purpose.REPAIR, -1);
      Architecture best = space.draw(draws);
      for (int i = 0; i < STARTS && violation(best) > 0; i++) {
        Architecture next = descend(space.draw(draws), 4 * patience, draws);
        best = violation(next) < violation(best) ? next : best;
      }
      anchor = best;
    }
    return anchor;
  }
}
