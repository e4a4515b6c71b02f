package org.actornas.strategies;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.Levels;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Differential evolution on a continuous relaxation of the decisions (Awad et al., 2020). If a
 * decision has n choices, choice i becomes a random point in the interval [i/n, (i+1)/n). A new
 * point is {@code a + F (b - c)} for three random members a, b and c (the variant rand/1). This
 * point is then crossed over with a fourth member.
 *
 * <p>Results arrive in any order, so a new architecture competes with the worst member of the
 * population instead of with its parent. If a member is evaluated again, its new result replaces
 * the old one.
 */
record DifferentialEvolution(SearchSpace space) implements Explorer {
  /** F, the factor that scales the difference {@code b - c}. */
  private static final float SCALE = 0.5f;

  /**
   * The probability that crossover takes a decision from the new point instead of the fourth
   * member.
   */
  private static final float CROSSOVER = 0.5f;

  @Override
  public int capacity() {
    return 10;
  }

  @Override
  public List<Member> add(List<Member> population, Member result) {
    if (population.size() < capacity()) {
      return Explorer.super.add(population, result);
    }
    int rival =
        IntStream.range(0, population.size())
            .boxed()
            .min(
                Comparator.comparing(
                        (Integer i) ->
                            !population.get(i).architecture().equals(result.architecture()))
                    .thenComparing(population::get, Member.WORST_FIRST))
            .orElseThrow();
    Member before = population.get(rival);
    if (Member.WORST_FIRST.compare(result, before) < 0
        && !result.architecture().equals(before.architecture())) {
      return population;
    }
    List<Member> members = new ArrayList<>(population);
    members.set(rival, result);
    return List.copyOf(members);
  }

  @Override
  public Function<RandomGenerator, Architecture> explore(List<Member> population) {
    return population.size() < capacity() ? space::draw : random -> child(population, random);
  }

  private Architecture child(List<Member> population, RandomGenerator random) {
    List<Architecture> parents = // four different members
        Stream.generate(() -> random.nextInt(population.size()))
            .distinct()
            .limit(4)
            .map(i -> population.get(i).architecture())
            .toList();
    int[] values = parents.get(3).decisions();
    int always = random.nextInt(values.length);
    for (int step = 0; step < values.length; step++) {
      if (step == always || random.nextFloat() < CROSSOVER) {
        float point =
            point(parents.get(0), step, random)
                + SCALE
                    * (point(parents.get(1), step, random) - point(parents.get(2), step, random));
        values[step] = space.levels(step).level(reflected(point));
      }
    }
    return space.architecture(values);
  }

  private float point(Architecture architecture, int step, RandomGenerator random) {
    Levels levels = space.levels(step);
    return (float)
        (levels.position(architecture.decision(step))
            + (random.nextFloat() - 0.5) / levels.count());
  }

  /** Maps a value in (-1, 2) into [0, 1] by reflecting it at the boundaries. */
  private static float reflected(float point) {
    float above = Math.abs(point);
    return above > 1 ? 2 - above : above;
  }
}
