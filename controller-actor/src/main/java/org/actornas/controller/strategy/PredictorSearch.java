package org.actornas.controller.strategy;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.controller.strategy.RewardPredictor.Prediction;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Proposes the candidate that a {@link RewardPredictor} rates highest. The candidates are random
 * architectures and mutations of the best architectures so far.
 *
 * @param isProgressive true for progressive search (Liu et al., 2018), false for Bayesian
 *     optimization (Jones et al., 1998). Progressive search maximizes the predicted reward and
 *     gradually varies more decisions, starting with the first. Bayesian optimization maximizes the
 *     expected improvement
 */
record PredictorSearch(SearchSpace space, boolean isProgressive) implements Explorer {
  /** The number of results required before the predictor is used. */
  private static final int FIRST = 10;

  /**
   * Controls how quickly a progressive search widens. After {@code GROWTH - FIRST} results, the
   * search varies all decisions.
   */
  private static final int GROWTH = 50;

  private static final int CANDIDATES = 32;
  private static final int PARENTS = 5;

  @Override
  public int capacity() {
    return 300;
  }

  @Override
  public Function<RandomGenerator, Architecture> explore(List<Member> population) {
    int open =
        isProgressive
            ? Math.min(space.size(), space.size() * (population.size() + FIRST) / GROWTH + 1)
            : space.size();
    if (population.size() < FIRST) {
      return random -> cut(space.draw(random), open);
    }
    RewardPredictor predictor = RewardPredictor.of(population);
    ToDoubleFunction<Prediction> value =
        isProgressive ? Prediction::mean : Prediction::expectedImprovement;
    Set<Architecture> known = new HashSet<>();
    population.forEach(member -> known.add(member.architecture()));
    List<Architecture> best = Member.best(population, PARENTS);
    return random -> {
      List<Architecture> candidates =
          Stream.concat(
                  Stream.generate(() -> space.draw(random)).limit(CANDIDATES / 2),
                  Stream.generate(() -> variant(best, random)).limit(CANDIDATES / 2))
              .map(architecture -> cut(architecture, open))
              .toList();
      return candidates.stream()
          .filter(architecture -> !known.contains(architecture))
          .max(
              Comparator.comparingDouble(
                  architecture -> value.applyAsDouble(predictor.predict(architecture))))
          .orElse(candidates.get(0));
    };
  }

  /** Picks one of the best architectures and mutates it one to three times. */
  private Architecture variant(List<Architecture> best, RandomGenerator random) {
    Architecture variant = best.get(random.nextInt(best.size()));
    for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
      variant = space.mutate(variant, random);
    }
    return variant;
  }

  /** Keeps the first {@code open} decisions, and sets all later ones to their first choice. */
  private Architecture cut(Architecture architecture, int open) {
    return space.architecture(
        IntStream.range(0, space.size())
            .map(step -> step < open ? architecture.decision(step) : 0)
            .toArray());
  }
}
