package org.actornas.strategies.steering;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/** Known costs. The cost of an architecture is the sum of the terms whose conditions hold. */
public final class CostTable {
  /** A cost that arises if all conditions hold. */
  public record Term(double value, List<SearchSpace.Condition> conditions) {}

  private final SearchSpace space;
  private final double[] values;

  /** The terms that each choice of each decision rules out. A last entry stands for "inactive". */
  private final BitSet[][] excluded;

  CostTable(SearchSpace space, List<Term> terms) {
    this.space = space;
    this.values = terms.stream().mapToDouble(Term::value).toArray();
    this.excluded = new BitSet[space.size()][];
    for (int step = 0; step < excluded.length; step++) {
      excluded[step] = new BitSet[space.choices(step) + 1];
      Arrays.setAll(excluded[step], choice -> new BitSet());
    }
    for (int term = 0; term < values.length; term++) {
      for (SearchSpace.Condition condition : terms.get(term).conditions()) {
        for (int choice = 0; choice <= space.choices(condition.step()); choice++) {
          if (!condition.values().contains(choice)) {
            excluded[condition.step()][choice].set(term);
          }
        }
      }
    }
  }

  double of(Architecture architecture) {
    boolean[] active = space.active(architecture.decisions());
    BitSet absent = new BitSet(values.length);
    for (int step = 0; step < active.length; step++) {
      int choice = space.levels(step).choice(architecture.decision(step));
      absent.or(excluded[step][active[step] ? choice : space.choices(step)]);
    }
    double sum = 0;
    for (int at = absent.nextClearBit(0); at < values.length; at = absent.nextClearBit(at + 1)) {
      sum += values[at];
    }
    return sum;
  }
}
