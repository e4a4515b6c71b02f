package org.actornas.protocol.architecture;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * One level for each listed choice. If there are more than two and all are numbers, their positions
 * are evenly spaced in ascending order, so that 16, 32, 64 and 128 count as equal steps.
 *
 * @param ascending the levels in the order of their numbers; empty if they have no order
 * @param ranks the place of each level in {@code ascending}
 */
record ListedLevels(int count, List<Integer> ascending, List<Integer> ranks) implements Levels {

  static ListedLevels of(List<Object> choices) {
    List<BigDecimal> numbers =
        choices.stream().flatMap(choice -> JsonLiteral.number(choice).stream()).toList();
    List<Integer> ascending =
        numbers.size() == choices.size() && numbers.size() > 2 ? order(numbers) : List.of();
    return new ListedLevels(choices.size(), ascending, order(ascending));
  }

  private static <T extends Comparable<T>> List<Integer> order(List<T> values) {
    return IntStream.range(0, values.size())
        .boxed()
        .sorted(Comparator.comparing(values::get))
        .toList();
  }

  @Override
  public boolean isOrdered() {
    return !ranks.isEmpty();
  }

  @Override
  public double position(int level) {
    return ((isOrdered() ? ranks.get(level) : level) + 0.5) / count;
  }

  @Override
  public int level(double position) {
    int rank = Math.max(0, Math.min(count - 1, (int) (position * count)));
    return isOrdered() ? ascending.get(rank) : rank;
  }

  @Override
  public int choice(int level) {
    return level;
  }

  @Override
  public int draw(RandomGenerator random) {
    return random.nextInt(count);
  }
}
