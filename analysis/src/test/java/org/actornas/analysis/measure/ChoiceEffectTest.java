package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.Candidate;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.RecurrentCell;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.junit.jupiter.api.Test;

class ChoiceEffectTest {
  private final Random random = new Random(1);

  private static final SearchSpace SPACE = RecurrentCell.space(4);

  /**
   * Returns four-node cells with perplexities near {@code level}. Cells that start with tanh are 10
   * % better.
   */
  private List<Candidate> epoch(double level) {
    return Stream.generate(
            () -> {
              int first = random.nextInt(4);
              double noise = Math.exp(0.02 * random.nextGaussian());
              return new Candidate(
                  Architecture.of(
                      first,
                      0,
                      random.nextInt(4),
                      random.nextInt(2),
                      random.nextInt(4),
                      random.nextInt(3),
                      random.nextInt(4)),
                  level * noise * (first == 0 ? 0.9 : 1));
            })
        .limit(200)
        .toList();
  }

  @Test
  void the_choice_that_lowers_the_perplexity_comes_first() {
    // the overall improvement in the second epoch must not affect the result
    List<ChoiceEffect> effects = ChoiceEffect.of(SPACE, List.of(epoch(100), epoch(50)));

    ChoiceEffect best = effects.get(0);
    assertThat(best.decision()).isZero();
    assertThat(best.choice()).isZero();
    // a quarter of the cells are good, so the effect relative to the mean is 0.9^(3/4) - 1
    assertThat(best.effect()).isCloseTo(Math.pow(0.9, 0.75) - 1, within(0.01));
    assertThat(best.low()).isLessThan(best.effect());
    assertThat(best.high()).isBetween(best.effect(), -0.05);
  }

  @Test
  void intervals_of_choices_without_an_effect_mostly_contain_zero() {
    List<ChoiceEffect> others =
        ChoiceEffect.of(SPACE, List.of(epoch(100), epoch(50))).stream()
            .filter(effect -> effect.decision() > 0)
            .toList();

    assertThat(others).hasSize(4 + 2 + 4 + 3 + 4);
    assertThat(others.stream().filter(effect -> effect.low() <= 0 && effect.high() >= 0).count())
        .isGreaterThan(14);
  }

  @Test
  void rewards_are_compared_among_the_architectures_that_make_the_decision() {
    SearchSpace space =
        new SearchSpace(
            List.of(
                new Decision("layers", List.of(0, 1)),
                new Decision("units", List.of(8, 16), List.of(new Condition(0, Set.of(1)))),
                new Decision("seed", IntStream.range(0, 10).<Object>mapToObj(i -> i).toList())));
    Map<Architecture, Double> rewards = new HashMap<>();
    for (int seed = 0; seed < 10; seed++) {
      rewards.put(Architecture.of(0, 0, seed), 0.0);
      rewards.put(Architecture.of(1, 0, seed), 0.7);
      rewards.put(Architecture.of(1, 1, seed), 0.9);
    }

    List<ChoiceEffect> effects = ChoiceEffect.onRewards(space, rewards);

    // architectures without layers have no choice of units, so their low rewards do not count for
    // that decision
    assertThat(effects)
        .filteredOn(effect -> effect.decision() == 1)
        .extracting(ChoiceEffect::cells, effect -> Math.round(1000 * effect.effect()))
        .containsExactly(tuple(10, 100L), tuple(10, -100L));
  }

  @Test
  void an_extremely_low_reward_does_not_hide_the_other_effects() {
    SearchSpace space =
        new SearchSpace(
            List.of(
                new Decision("layers", List.of(0, 1)),
                new Decision("seed", IntStream.range(0, 20).<Object>mapToObj(i -> i).toList())));
    Map<Architecture, Double> rewards = new HashMap<>();
    for (int seed = 0; seed < 20; seed++) {
      rewards.put(Architecture.of(0, seed), seed == 7 ? -1e100 : 0.5);
      rewards.put(Architecture.of(1, seed), 0.7);
    }

    assertThat(ChoiceEffect.onRewards(space, rewards))
        .extracting(
            ChoiceEffect::choice, effect -> effect.effect() > 0, effect -> effect.high() < 1)
        .containsExactly(tuple(1, true, true), tuple(0, false, true));
  }

  @Test
  void infinite_perplexities_and_rare_choices_are_left_out() {
    List<Candidate> cells =
        List.of(
            new Candidate(Architecture.of(0, 0, 1, 0, 1, 0, 1), Double.POSITIVE_INFINITY),
            new Candidate(Architecture.of(1, 0, 1, 0, 1, 0, 1), 5),
            new Candidate(Architecture.of(2, 0, 2, 0, 1, 0, 1), 6));

    assertThat(ChoiceEffect.of(SPACE, List.of(cells))).isEmpty();
    assertThat(ChoiceEffect.of(SPACE, List.of())).isEmpty();
  }
}
