package org.actornas.strategies.steering;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Constraint;

/** A constraint whose number can be estimated before a trial. */
public final class SteeringBound {
  /** The number of trials that a fit needs. */
  private static final int FIRST = 8;

  /** The number of latest trials that correct a table. */
  private static final int RECENT = 25;

  /** Smaller relative differences come from rounding, or from the penalty of a fit. */
  private static final double TOLERANCE = 1e-5;

  private final SearchSpace space;
  private final Constraint constraint;
  private final Optional<CostTable> table;

  /**
   * @param terms the known costs; empty to fit them to the trials
   */
  public SteeringBound(SearchSpace space, Constraint constraint, List<CostTable.Term> terms) {
    this.space = space;
    this.constraint = constraint;
    this.table = terms.isEmpty() ? Optional.empty() : Optional.of(new CostTable(space, terms));
  }

  /** The ratio of an architecture's known cost to the upper bound; 0 if either is missing. */
  public double load(Architecture architecture) {
    return table
        .filter(any -> constraint.max() > 0)
        .map(known -> known.of(architecture) / constraint.max())
        .orElse(0.0);
  }

  public Constraint constraint() {
    return constraint;
  }

  /**
   * Returns the expected {@linkplain Constraint#violation violation} of any architecture.
   *
   * @param reported the finite numbers of trials, the oldest first
   */
  public ToDoubleFunction<Architecture> violation(Map<Architecture, Float> reported) {
    ToDoubleFunction<Architecture> estimated =
        table.map(known -> corrected(known, reported)).orElseGet(() -> fitted(reported));
    // rounded as the reported numbers are, so that one on its bound still meets it
    Constraint rounded =
        new Constraint(constraint.name(), (float) constraint.min(), (float) constraint.max());
    return one -> {
      Float number = reported.get(one);
      return number == null ? estimated.applyAsDouble(one) : rounded.violation(number);
    };
  }

  private ToDoubleFunction<Architecture> corrected(
      CostTable known, Map<Architecture, Float> reported) {
    double[] ratios =
        reported.entrySet().stream()
            .skip(Math.max(0, reported.size() - RECENT))
            .mapToDouble(trial -> trial.getValue() / known.of(trial.getKey()))
            .filter(ratio -> ratio > 0 && Double.isFinite(ratio))
            .sorted()
            .toArray();
    double median = ratios.length == 0 ? 1 : ratios[ratios.length / 2];
    double factor = Math.abs(median - 1) < TOLERANCE ? 1 : median;
    return one -> constraint.violation(factor * known.of(one));
  }

  private ToDoubleFunction<Architecture> fitted(Map<Architecture, Float> reported) {
    if (reported.size() < FIRST) {
      return any -> 0;
    }
    CostFit fit =
        CostFit.to(
            space,
            List.copyOf(reported.keySet()),
            reported.values().stream().mapToDouble(Float::doubleValue).toArray());
    return one -> Math.max(0, constraint.violation(fit.of(one)) - TOLERANCE);
  }
}
