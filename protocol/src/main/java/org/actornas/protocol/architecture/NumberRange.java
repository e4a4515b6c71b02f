package org.actornas.protocol.architecture;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The numbers between two bounds, in ascending order. Without a step, these are all numbers with
 * six significant digits, or with more in a narrow range.
 *
 * <p>A range is divided into a few <em>bins</em>, which are the choices of its decision. Networks,
 * conditions and statistics see only the bins.
 */
public final class NumberRange implements Levels {

  private static final int BINS = 10;
  private static final int FEWEST_DIGITS = 6;
  private static final int MOST_DIGITS = 15;
  private static final int FEWEST_REALS = 800;

  private final Bounds bounds;
  private final DecimalGrid grid;
  private final long firstIndex;
  private final int count;

  /** The positions 0 and 1 on the {@linkplain #scaled scale}. */
  private final double low;

  private final double high;

  /** The first level of each bin. */
  private final int[] starts;

  /**
   * A range as users write it. The constructor throws an {@link IllegalArgumentException} that says
   * what is wrong.
   *
   * @param step the distance of two values; 0 for any real number
   * @param log whether each power of ten is equally likely
   * @param integer whether the values are written without a decimal point
   */
  public record Bounds(
      BigDecimal min, BigDecimal max, BigDecimal step, boolean log, boolean integer) {

    public Bounds {
      min = min.stripTrailingZeros();
      max = max.stripTrailingZeros();
      step = step.stripTrailingZeros();
      require(
          Stream.of(min, max, step)
              .allMatch(x -> Math.abs(x.precision() - 1L - x.scale()) <= DecimalGrid.MAX_EXPONENT),
          "expected 0 or magnitudes from 1e-100 to 1e100");
      require(min.compareTo(max) <= 0, "expected a min that is not above max");
      require(!log || min.signum() > 0, "log = true needs a min above 0");
      require(
          step.signum() == 0 || max.subtract(min).divideToIntegralValue(step).doubleValue() < 2e9,
          "expected at most 2,000,000,000 values. Use a larger step, or real bounds without one");
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  /**
   * @param edges the levels at which a bin must begin, because conditions tell them from the level
   *     before
   */
  public NumberRange(Bounds bounds, Set<Integer> edges) {
    this.bounds = bounds;
    int digits = FEWEST_DIGITS;
    while (digits < MOST_DIGITS && reals(new DecimalGrid(digits)) < FEWEST_REALS) {
      digits++;
    }
    this.grid = new DecimalGrid(digits);
    this.firstIndex = grid.index(bounds.min, RoundingMode.CEILING);
    this.count = (int) Math.max(1, index(bounds.max, RoundingMode.FLOOR) + 1);
    // the first and the last value get a whole step, as the others do
    BigDecimal half = bounds.step.divide(BigDecimal.valueOf(2));
    BigDecimal below = bounds.log ? half.min(bounds.min.divide(BigDecimal.valueOf(2))) : half;
    this.low = scaled(number(0).subtract(below));
    this.high = scaled(number(count - 1).add(half));
    this.starts = starts(edges);
  }

  public static NumberRange real(double min, double max, boolean log) {
    return new NumberRange(
        new Bounds(BigDecimal.valueOf(min), BigDecimal.valueOf(max), BigDecimal.ZERO, log, false),
        Set.of());
  }

  public static NumberRange integer(long min, long max, boolean log) {
    return new NumberRange(
        new Bounds(BigDecimal.valueOf(min), BigDecimal.valueOf(max), BigDecimal.ONE, log, true),
        Set.of());
  }

  private long reals(DecimalGrid on) {
    return on.index(bounds.max, RoundingMode.FLOOR) - on.index(bounds.min, RoundingMode.CEILING);
  }

  private int[] starts(Set<Integer> edges) {
    if (count <= BINS) {
      return IntStream.range(0, count).toArray();
    }
    List<Integer> needed = edges.stream().filter(edge -> edge > 0 && edge < count).toList();
    MathContext round =
        hasStep()
            ? MathContext.UNLIMITED
            : new MathContext(grid.digits() - (count < 10_000 ? 1 : 3));
    Stream<Integer> even =
        IntStream.range(1, BINS)
            .mapToObj(bin -> nearest(number(level((double) bin / BINS)).round(round)))
            .filter(start -> needed.stream().allMatch(edge -> distance(start, edge) > 0.3 / BINS));
    return Stream.concat(Stream.of(0), Stream.concat(needed.stream(), even))
        .mapToInt(start -> start)
        .distinct()
        .sorted()
        .toArray();
  }

  public Bounds bounds() {
    return bounds;
  }

  private boolean hasStep() {
    return bounds.step.signum() > 0;
  }

  private double scaled(BigDecimal value) {
    return bounds.log
        ? StrictMath.log(value.doubleValue())
        : value.subtract(bounds.min).doubleValue();
  }

  private long index(BigDecimal value, RoundingMode rounding) {
    return hasStep()
        ? value.subtract(bounds.min).divide(bounds.step, 0, rounding).longValue()
        : grid.index(value, rounding) - firstIndex;
  }

  private int nearest(BigDecimal value) {
    return (int) Math.max(0, Math.min(count - 1, index(value, RoundingMode.HALF_UP)));
  }

  public BigDecimal number(int level) {
    return hasStep()
        ? bounds.min.add(bounds.step.multiply(BigDecimal.valueOf(level)))
        : grid.value(firstIndex + level);
  }

  /** The value that a program gets. A real number always has a decimal point. */
  public JsonLiteral value(int level) {
    String text = number(level).stripTrailingZeros().toPlainString();
    return new JsonLiteral(bounds.integer || text.contains(".") ? text : text + ".0");
  }

  /** Finds a value, rounded to the digits of the range; empty if it is outside or between steps. */
  public Optional<Integer> levelOf(BigDecimal value) {
    // tolerates a double's error, as in 0.30000000000000004
    BigDecimal meant = bounds.integer ? value : value.round(new MathContext(MOST_DIGITS));
    return Stream.of(value, meant)
        .filter(x -> x.compareTo(bounds.min) >= 0 && x.compareTo(bounds.max) <= 0)
        .filter(x -> !hasStep() || isSame(number(nearest(x)), x))
        .map(this::nearest)
        .findFirst();
  }

  /** The multiples of a step such as 1/3 have more digits than a program's double can return. */
  private boolean isSame(BigDecimal own, BigDecimal given) {
    return bounds.integer ? own.compareTo(given) == 0 : own.doubleValue() == given.doubleValue();
  }

  /** The number of levels below a value. If {@code inclusive}, its own level counts too. */
  public int levelsBelow(BigDecimal value, boolean inclusive) {
    int near = nearest(value.max(bounds.min).min(bounds.max));
    return near + (number(near).compareTo(value) < (inclusive ? 1 : 0) ? 1 : 0);
  }

  @Override
  public int count() {
    return count;
  }

  @Override
  public boolean isOrdered() {
    return true;
  }

  @Override
  public double position(int level) {
    return high > low ? (scaled(number(level)) - low) / (high - low) : 0.5;
  }

  @Override
  public int level(double position) {
    if (position <= 0 || position >= 1) {
      return position <= 0 ? 0 : count - 1;
    }
    double scaled = low + position * (high - low);
    return nearest(
        bounds.log
            ? new BigDecimal(StrictMath.exp(scaled))
            : bounds.min.add(new BigDecimal(scaled)));
  }

  @Override
  public int choice(int level) {
    int found = Arrays.binarySearch(starts, level);
    return found >= 0 ? found : -found - 2;
  }

  @Override
  public int draw(RandomGenerator random) {
    return level((random.nextLong() >>> 11) * 0x1p-53);
  }

  /** Draws a level of a bin. */
  public int drawIn(int bin, RandomGenerator random) {
    double from = edge(starts[bin]);
    int level = level(from + random.nextFloat() * (edge(end(bin)) - from));
    return Math.max(starts[bin], Math.min(end(bin) - 1, level));
  }

  private double edge(int level) {
    return level == 0 ? 0 : level == count ? 1 : (position(level - 1) + position(level)) / 2;
  }

  private int end(int bin) {
    return bin + 1 < starts.length ? starts[bin + 1] : count;
  }

  /** Names the bins, each by its only value or as in {@code 16 to 31}. */
  List<Object> bins() {
    return IntStream.range(0, starts.length).mapToObj(bin -> bins(bin, bin)).toList();
  }

  /** Names some consecutive bins. */
  Object bins(int first, int last) {
    List<String> ends = ends(first, last);
    return ends.size() == 1 ? value(starts[first]) : String.join(" to ", ends);
  }

  /** The lowest and the highest value of some consecutive bins, or their only value. */
  List<String> ends(int first, int last) {
    int highest = end(last) - 1;
    return highest == starts[first]
        ? List.of(value(highest).text())
        : List.of(boundText(starts[first], -1), boundText(highest, 1));
  }

  /** Writes the real bound 0.199999 as its neighbour 0.2. */
  private String boundText(int level, int side) {
    String own = value(level).text();
    String next = value(Math.max(0, Math.min(count - 1, level + side))).text();
    return hasStep() || own.length() <= next.length() ? own : next;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NumberRange that
        && bounds.equals(that.bounds)
        && Arrays.equals(starts, that.starts);
  }

  @Override
  public int hashCode() {
    return bounds.hashCode();
  }

  @Override
  public String toString() {
    return "%s to %s%s"
        .formatted(
            value(0),
            value(count - 1),
            hasStep() ? " in steps of " + bounds.step.toPlainString() : "");
  }
}
