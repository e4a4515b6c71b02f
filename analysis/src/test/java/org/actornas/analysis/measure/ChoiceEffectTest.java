package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChoiceEffectTest {
  private final Random random = new Random(1);

  private static final SearchSpace SPACE = MadeUpRun.space(4);

  private record Candidate(Architecture architecture, double value) {}

  private static List<ChoiceEffect> ofEpochs(Objective objective, List<List<Candidate>> epochs) {
    List<Trial> history = new ArrayList<>();
    for (int epoch = 0; epoch < epochs.size(); epoch++) {
      for (Candidate cell : epochs.get(epoch)) {
        Trial.Position position = new Trial.Position(Phase.CONTROLLER, epoch + 1, history.size());
        history.add(MadeUpRun.trial(objective, position, cell.architecture(), cell.value()));
      }
    }
    return ChoiceEffect.of(SPACE, new Objectives(objective, Objectives.Span.STAGE), history);
  }

  @Test
  void values_that_are_not_all_positive_have_absolute_effects() {
    Objective likelihood = new Objective("likelihood", Objective.Goal.MAX, 2);

    ChoiceEffect best = ofEpochs(likelihood, List.of(epoch(-100), epoch(-100))).get(0);

    assertThat(best).extracting("decision", "choice").containsExactly(0, 0);
    assertThat(best.effect()).isCloseTo(7.5, within(1.0));
  }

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
    List<ChoiceEffect> effects = ofEpochs(Objective.PERPLEXITY, List.of(epoch(100), epoch(50)));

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
        ofEpochs(Objective.PERPLEXITY, List.of(epoch(100), epoch(50))).stream()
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
                new Decision(
                    "seed", IntStream.range(0, 10).<Object>mapToObj(Integer::toString).toList())));
    Map<Architecture, Double> rewards = new HashMap<>();
    for (int seed = 0; seed < 10; seed++) {
      rewards.put(Architecture.of(0, 0, seed), 0.0);
      rewards.put(Architecture.of(1, 0, seed), 0.7);
      rewards.put(Architecture.of(1, 1, seed), 0.9);
    }

    List<ChoiceEffect> effects = ChoiceEffect.of(space, Objectives.REWARD, complete(rewards));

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
                new Decision(
                    "seed", IntStream.range(0, 20).<Object>mapToObj(Integer::toString).toList())));
    Map<Architecture, Double> rewards = new HashMap<>();
    for (int seed = 0; seed < 20; seed++) {
      rewards.put(Architecture.of(0, seed), seed == 7 ? -1e100 : 0.5);
      rewards.put(Architecture.of(1, seed), 0.7);
    }

    assertThat(ChoiceEffect.of(space, Objectives.REWARD, complete(rewards)))
        .extracting(
            ChoiceEffect::choice, effect -> effect.effect() > 0, effect -> effect.high() < 1)
        .containsExactly(tuple(1, true, true), tuple(0, false, true));
  }

  private static List<Trial> complete(Map<Architecture, Double> rewards) {
    List<Trial> trials = new ArrayList<>();
    rewards.forEach((cell, reward) -> trials.add(Trial.of(0, cell, Report.of(reward, List.of()))));
    return trials;
  }

  @Test
  void a_good_cell_that_the_controller_repeats_does_not_make_all_choices_look_bad() {
    Architecture favourite = Architecture.of(0, 0, 1, 1, 1, 1, 1);
    List<List<Candidate>> epochs = new ArrayList<>();
    for (double level : new double[] {100, 70, 50}) {
      List<Candidate> cells = new ArrayList<>(epoch(level));
      cells.addAll(Collections.nCopies(300, new Candidate(favourite, 0.8 * level)));
      epochs.add(cells);
    }

    List<ChoiceEffect> effects = ofEpochs(Objective.PERPLEXITY, epochs);

    for (int step = 0; step < SPACE.size(); step++) {
      int decision = step;
      assertThat(
              effects.stream()
                  .filter(effect -> effect.decision() == decision)
                  .mapToDouble(effect -> effect.cells() * Math.log1p(effect.effect()))
                  .sum())
          .isCloseTo(0, within(1e-9));
    }
    assertThat(effects)
        .filteredOn(effect -> effect.decision() > 0)
        .allMatch(effect -> Math.abs(effect.effect()) < 0.01);
  }

  @Test
  void a_sure_harm_comes_before_a_larger_gain_that_may_be_chance() {
    SearchSpace space = space(3, 3, 100);
    Map<Architecture, Double> rewards = new HashMap<>();
    for (int seed = 0; seed < 100; seed++) {
      for (int first = 0; first < 3; first++) {
        rewards.put(Architecture.of(first, 0, seed), (first == 2 ? -0.5 : 0) + seed % 2);
      }
    }
    for (int seed = 0; seed < 5; seed++) {
      rewards.put(Architecture.of(0, 1, seed), seed == 0 ? 8.0 : 0.0);
    }

    List<ChoiceEffect> effects = ChoiceEffect.of(space, Objectives.REWARD, complete(rewards));

    assertThat(effects.get(0)).extracting("decision", "choice").containsExactly(0, 2);
    assertThat(effects.get(0).high()).isNegative();
    assertThat(effects.subList(3, effects.size())).anyMatch(effect -> effect.effect() > 1);
  }

  @Test
  void the_interval_is_that_of_welchs_test() {
    Map<Architecture, Double> rewards = new HashMap<>();
    for (int seed = 0; seed < 5; seed++) {
      rewards.put(Architecture.of(0, seed), 1e9 + seed);
      rewards.put(Architecture.of(1, seed), 1e9 + seed + 4);
    }

    ChoiceEffect effect = ChoiceEffect.of(space(2, 5), Objectives.REWARD, complete(rewards)).get(0);

    // the means differ by 4 with a standard error of 1, and t(0.975, 8) is 2.306
    assertThat(effect.effect()).isEqualTo(2);
    assertThat(effect.high()).isCloseTo(2 + 2.306 / 2, within(1e-3));
  }

  @ParameterizedTest
  @ValueSource(doubles = {-1000, 0.6, 1000})
  void a_stopped_architecture_counts_as_the_worst_complete_one(double early) {
    List<Trial> trials = new ArrayList<>();
    for (int seed = 0; seed < 6; seed++) {
      trials.add(
          Trial.of(0, Architecture.of(0, seed), Report.of(seed % 2 == 0 ? 0.5 : 0.9, List.of())));
      trials.add(Trial.of(0, Architecture.of(0, seed), Report.of(early, List.of()).asLast()));
      trials.add(Trial.of(0, Architecture.of(1, seed), Report.of(early, List.of()).asLast()));
      trials.add(Trial.of(0, Architecture.of(2, seed), Report.failed("no")));
    }

    assertThat(ChoiceEffect.of(space(3, 6), Objectives.REWARD, trials))
        .filteredOn(effect -> effect.decision() == 0)
        .extracting(ChoiceEffect::choice, effect -> Math.round(1000 * effect.effect()))
        .containsExactly(tuple(0, 100L), tuple(1, -100L));
  }

  private static SearchSpace space(int... choices) {
    return new SearchSpace(
        IntStream.range(0, choices.length)
            .mapToObj(
                step ->
                    new Decision(
                        "d" + step,
                        IntStream.range(0, choices[step])
                            .<Object>mapToObj(Integer::toString)
                            .toList()))
            .toList());
  }

  @Test
  void infinite_perplexities_and_rare_choices_are_left_out() {
    List<Candidate> cells =
        List.of(
            new Candidate(Architecture.of(0, 0, 1, 0, 1, 0, 1), Double.POSITIVE_INFINITY),
            new Candidate(Architecture.of(1, 0, 1, 0, 1, 0, 1), 5),
            new Candidate(Architecture.of(2, 0, 2, 0, 1, 0, 1), 6));

    assertThat(ofEpochs(Objective.PERPLEXITY, List.of(cells))).isEmpty();
    assertThat(ofEpochs(Objective.PERPLEXITY, List.of())).isEmpty();
  }

  @Test
  void rare_numbers_are_joined_in_their_order() {
    List<Integer> sizes = List.of(9, 0, 8, 1, 7, 2, 6, 3, 5, 4);
    SearchSpace space = new SearchSpace(List.of(new Decision("size", List.<Object>copyOf(sizes))));
    Map<Architecture, Double> rewards = new HashMap<>();
    sizes.forEach(size -> rewards.put(Architecture.of(sizes.indexOf(size)), size.doubleValue()));

    assertThat(ChoiceEffect.of(space, Objectives.REWARD, complete(rewards)))
        .extracting(effect -> effect.values() + ": " + effect.effect())
        .containsExactly("5 to 9: 2.5", "0 to 4: -2.5");
  }
}
