package org.actornas.strategies.predictor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;

/** Looks for the new architecture with the highest rating, by varying the best ones in rounds. */
public record AcquisitionSearch(
    SearchSpace space,
    Function<List<Architecture>, double[]> rating,
    Predicate<Architecture> isNew) {

  private static final int LEADERS = 6;

  private record Rated(Architecture architecture, double rating) {}

  /**
   * Returns the best candidate.
   *
   * @param good the architectures around which the first round looks, besides random ones
   * @param width the number of candidates in a round
   * @return empty if no candidate was new
   */
  public Optional<Architecture> from(
      List<Architecture> good, int rounds, int width, RandomGenerator random) {
    Set<Architecture> seen = new HashSet<>();
    List<Rated> rated = new ArrayList<>();
    List<Architecture> leaders = good;
    for (int round = 0; round < rounds; round++) {
      List<Architecture> candidates = new ArrayList<>();
      for (int i = 0; i < width; i++) {
        candidates.add(
            near(leaders.get(random.nextInt(1 + random.nextInt(leaders.size()))), random));
        if (round == 0) {
          candidates.add(space.draw(random));
        }
      }
      candidates.removeIf(one -> !seen.add(one) || !isNew.test(one));
      double[] ratings = rating.apply(candidates);
      for (int i = 0; i < ratings.length; i++) {
        rated.add(new Rated(candidates.get(i), ratings[i]));
      }
      rated.sort(Comparator.comparingDouble(one -> -one.rating));
      leaders =
          rated.isEmpty() ? good : rated.stream().limit(LEADERS).map(Rated::architecture).toList();
    }
    return rated.stream().findFirst().map(Rated::architecture);
  }

  /** Moves all ranges a little, or changes one or two decisions. */
  private Architecture near(Architecture origin, RandomGenerator random) {
    if (random.nextInt(2) == 0) {
      double radius = 0.2 * StrictMath.pow(0.005, random.nextFloat());
      int[] values = origin.decisions();
      for (int step = 0; step < values.length; step++) {
        if (space.levels(step) instanceof NumberRange range) {
          values[step] =
              range.level(
                  range.position(values[step])
                      + radius * (random.nextFloat() + random.nextFloat() - 1));
        }
      }
      Architecture moved = space.architecture(values);
      if (!moved.equals(origin)) {
        return moved;
      }
    }
    Architecture changed = space.mutate(origin, random);
    return random.nextInt(3) == 0 ? space.mutate(changed, random) : changed;
  }
}
