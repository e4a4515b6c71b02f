package org.actornas.protocol.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumberRangeTest {

  private final Random random = new Random(1);

  private static NumberRange range(String min, String max, String step, boolean log) {
    return new NumberRange(
        new NumberRange.Bounds(
            new BigDecimal(min), new BigDecimal(max), new BigDecimal(step), log, false),
        Set.of());
  }

  @ParameterizedTest
  @CsvSource({
    "1e-5, 1e-1, 0, true, 1e-3",
    "-5, 15, 0, false, 5",
    "0, 0.5, 0.1, false, 0.25",
    "0.999998, 0.999999, 0, false, 0.9999985",
    "-1e100, 1e100, 0, false, 0",
    "1, 1000000000, 1, true, 22360"
  })
  void half_of_the_draws_are_below_the_middle(
      String min, String max, String step, boolean log, double middle) {
    NumberRange range = range(min, max, step, log);
    List<Integer> levels = Stream.generate(() -> range.draw(random)).limit(2000).toList();

    assertThat(range.number(0)).isEqualByComparingTo(min);
    assertThat(range.number(range.count() - 1)).isEqualByComparingTo(max);
    assertThat(levels.stream().filter(level -> range.number(level).doubleValue() < middle).count())
        .isBetween(930L, 1070L);
    assertThat(levels)
        .allMatch(level -> range.level(range.position(level)) == level)
        .allMatch(level -> range.levelOf(range.number(level)).equals(Optional.of(level)));
  }

  @Test
  void stored_levels_keep_their_values() {
    assertThat(NumberRange.real(1e-5, 1, true).value(1_100_001)).hasToString("0.000300001");
    assertThat(NumberRange.real(0, 1, false).value(90_000_001)).hasToString("1.0");
    assertThat(range("0", "1", "0.1", false).value(3)).hasToString("0.3");
    assertThat(NumberRange.integer(-10, 500, false).value(110)).hasToString("100");
  }

  @Test
  void a_value_is_rounded_but_never_moved_to_another_step() {
    NumberRange real = NumberRange.real(0, 1, false);
    NumberRange tenths = range("0", "1", "0.1", false);

    assertThat(real.levelOf(new BigDecimal("0.12345678")).map(real::value))
        .contains(new JsonLiteral("0.123457"));
    assertThat(real.levelOf(new BigDecimal("1.1"))).isEmpty();
    assertThat(tenths.levelOf(BigDecimal.valueOf(0.1 + 0.2))).contains(3);
    assertThat(tenths.levelOf(new BigDecimal("0.35"))).isEmpty();
    assertThat(tenths.levelsBelow(new BigDecimal("0.3"), true)).isEqualTo(4);
    assertThat(tenths.levelsBelow(new BigDecimal("0.3"), false)).isEqualTo(3);
  }

  @Test
  void a_value_is_found_again_after_a_program_has_read_it_as_a_double() {
    NumberRange thirds = range("0", "100", Double.toString(1.0 / 3), false);

    assertThat(thirds.count()).isEqualTo(301);
    for (int level = 0; level < thirds.count(); level++) {
      double read = Double.parseDouble(thirds.value(level).text());
      assertThat(thirds.levelOf(BigDecimal.valueOf(read))).contains(level);
    }
    assertThat(thirds.levelOf(new BigDecimal("0.667"))).isEmpty();
  }

  @Test
  void a_draw_in_bins_falls_into_these_bins() {
    SearchSpace space =
        new SearchSpace(
            List.of(
                new Decision("x", NumberRange.real(0, 1, false), List.of()),
                new Decision(
                    "n",
                    NumberRange.integer(1, 500, true),
                    List.of(new Condition(0, Set.of(0, 1)))),
                new Decision("n", List.of("a", "b"), List.of(new Condition(0, Set.of(2))))));

    assertThat(space.label(1)).isEqualTo("n (x = 0.0 to 0.2)");
    assertThat(Stream.generate(() -> space.binned().draw(random)).limit(500))
        .allMatch(bins -> space.binned(space.drawIn(bins, random)).equals(bins));
  }

  @Test
  void a_mutation_prefers_near_numbers_in_any_written_order() {
    Decision width =
        new Decision("width", List.of(64, 1024, 8, 32, 256, 16, 512, new JsonLiteral("1.28e2")));
    List<Object> changed =
        Stream.generate(() -> width.value(width.levels().other(2, random))).limit(1000).toList();

    assertThat(changed).doesNotContain(8).contains(64);
    assertThat(Collections.frequency(changed, 16)).isGreaterThan(500);
    assertThat(width.levels().distance(0, 7)).isEqualTo(1 / 8.0);
  }
}
