package org.actornas.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SuccessiveHalvingTest {
  private final SuccessiveHalving halving = new SuccessiveHalving();

  @Test
  void the_best_third_so_far_goes_on() {
    assertThat(halving.goesOn(0, 1, 0.5)).isTrue(); // nothing to compare with yet
    assertThat(halving.goesOn(0, 2, 0.4)).isFalse();
    assertThat(halving.goesOn(0, 3, 0.6)).isTrue();
    assertThat(halving.goesOn(0, 4, 0.55)).isFalse();
    assertThat(halving.goesOn(0, 5, 0.1)).isFalse();
    assertThat(halving.goesOn(0, 6, 0.55)).isTrue(); // second best of six
  }

  @Test
  void a_repeated_evaluation_does_not_compete_with_its_own_earlier_reward() {
    assertThat(halving.goesOn(0, 1, 0.5)).isTrue();

    assertThat(halving.goesOn(0, 1, 0.4)).isTrue();
    assertThat(halving.goesOn(0, 2, 0.45)).isTrue(); // the earlier reward of 0.5 no longer counts
  }

  @Test
  void a_training_that_has_diverged_never_goes_on() {
    assertThat(halving.goesOn(0, 1, Double.NaN)).isFalse();
    assertThat(halving.goesOn(0, 2, -1e9)).isTrue();
  }

  @Test
  void rungs_are_independent_of_each_other() {
    halving.goesOn(0, 1, 0.9);

    assertThat(halving.goesOn(2, 1, 0.1)).isTrue();
    assertThat(halving.goesOn(2, 2, 0.05)).isFalse();
  }

  @Test
  void of_many_random_rewards_about_a_third_goes_on() {
    Random random = new Random(1);

    long going =
        IntStream.range(0, 3000).filter(i -> halving.goesOn(0, i, random.nextDouble())).count();

    assertThat(going).isBetween(900L, 1100L);
  }

  @Test
  void a_restored_one_decides_like_the_original() {
    halving.goesOn(0, 1, 0.5);
    halving.goesOn(0, 2, 0.7);
    SuccessiveHalving restored = new SuccessiveHalving();
    restored.restore(halving.snapshot());

    assertThat(restored.goesOn(0, 3, 0.6)).isFalse();
    assertThat(restored.goesOn(0, 4, 0.8)).isTrue();
  }

  @Test
  void a_rung_keeps_only_its_latest_thousand_rewards() {
    SuccessiveHalving many = new SuccessiveHalving();
    for (int task = 0; task < 1500; task++) {
      assertThat(many.goesOn(0, task, task)).isTrue();
    }

    assertThat(many.snapshot().get(0)).hasSize(1000).containsKeys(500L, 1499L);
  }
}
