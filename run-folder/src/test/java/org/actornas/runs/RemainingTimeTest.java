package org.actornas.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.plan.BudgetUse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RemainingTimeTest {
  private static final int EPOCHS = 5;

  private final RemainingTime remaining = new RemainingTime(0, 0);

  @Test
  void there_is_no_estimate_before_an_epoch_has_ended() {
    assertThat(estimate(3, "shared", 0, 10, 1)).isNull();
    assertThat(estimate(3, "epoch-end", 1, 1, 100)).isNull();
  }

  @Test
  void each_later_epoch_is_assumed_to_take_as_long_as_the_last() {
    epochEnded(100, 100);
    assertThat(estimate(2, "shared", 0, 10, 100)).isEqualTo(Duration.ofSeconds(400));

    epochEnded(40, 140);
    assertThat(estimate(3, "shared", 0, 10, 140)).isEqualTo(Duration.ofMinutes(2));
  }

  @Test
  void a_resumed_search_counts_only_the_epochs_that_it_has_seen() {
    epochEnded(30, 30); // this is epoch 3, because epochs 1 and 2 ran before the search resumed

    assertThat(estimate(4, "shared", 0, 10, 30)).isEqualTo(Duration.ofSeconds(60));
  }

  @Test
  void the_time_that_this_epoch_has_taken_is_subtracted() {
    epochEnded(100, 100);

    assertThat(estimate(2, "controller", 3, 10, 130)).isEqualTo(Duration.ofSeconds(370));
  }

  @Test
  void an_epoch_that_takes_longer_than_the_last_does_not_shorten_later_ones() {
    epochEnded(100, 100);

    assertThat(estimate(2, "controller", 3, 10, 250)).isEqualTo(Duration.ofMinutes(5));
  }

  @Test
  void the_candidates_are_assumed_to_be_scored_at_three_times_the_speed_so_far() {
    RemainingTime scoring = new RemainingTime(3_000, 0);
    scoring.epochEnded(Duration.ofSeconds(125), Duration.ofSeconds(500));

    // one epoch of 125 seconds remains, followed by scoring 3,000 tokens at 30 tokens per second
    assertThat(scoring.estimate(standing(EPOCHS, "shared", 0, 10), Duration.ofSeconds(500), 5_000))
        .isEqualTo(Duration.ofSeconds(125 + 100));
  }

  @Test
  void cells_are_assumed_to_be_trained_from_scratch_at_the_speed_so_far() {
    RemainingTime study = new RemainingTime(0, 3_000);
    study.epochEnded(Duration.ofSeconds(100), Duration.ofSeconds(500));
    Standing scored = standing(EPOCHS, "derivation", 10, 10);
    Standing halfTrained = standing(EPOCHS, "retraining", 3, 6);

    // 3,000 tokens remain, at 10 tokens per second
    assertThat(study.estimate(scored, Duration.ofSeconds(500), 5_000))
        .isEqualTo(Duration.ofSeconds(300));
    assertThat(study.estimate(standing(EPOCHS, "retraining", 0, 6), Duration.ofSeconds(500), 5_000))
        .isNull();
    assertThat(study.estimate(halfTrained, Duration.ofSeconds(620), 6_000))
        .isEqualTo(Duration.ofSeconds(120));
  }

  @Test
  void each_later_candidate_is_assumed_to_take_as_long_as_those_before() {
    epochEnded(100, 500);

    assertThat(estimate(5, "derivation", 0, 10, 500)).isNull();
    assertThat(estimate(5, "derivation", 2, 10, 520)).isEqualTo(Duration.ofSeconds(80));
    assertThat(estimate(5, "derivation", 2, 10, 530)).isEqualTo(Duration.ofSeconds(70));
    assertThat(estimate(5, "derivation", 10, 10, 600)).isEqualTo(Duration.ZERO);
  }

  @Test
  void candidates_that_were_scored_before_a_resumption_took_no_time() {
    assertThat(estimate(5, "derivation", 90, 100, 10)).isNull();
    assertThat(estimate(5, "derivation", 92, 100, 14)).isEqualTo(Duration.ofSeconds(16));
  }

  @Test
  void a_search_that_is_done_has_no_time_left() {
    assertThat(estimate(5, "done", 1, 1, 600)).isEqualTo(Duration.ZERO);
  }

  private void epochEnded(int tookSeconds, int elapsedSeconds) {
    remaining.epochEnded(Duration.ofSeconds(tookSeconds), Duration.ofSeconds(elapsedSeconds));
  }

  private @Nullable Duration estimate(
      int epoch, String phase, int done, int total, int elapsedSeconds) {
    return remaining.estimate(
        standing(epoch, phase, done, total), Duration.ofSeconds(elapsedSeconds), 1_000);
  }

  private static Standing standing(int epoch, String phase, int done, int total) {
    return new Standing(epoch, EPOCHS, phase, done, total, 4, 0, Objectives.PERPLEXITY, List.of());
  }

  @Test
  void a_budget_gives_an_estimate_in_the_first_epoch() {
    Standing now =
        new Standing(
            1,
            1,
            "controller",
            5,
            200,
            0,
            0,
            Objectives.REWARD,
            new BudgetUse(5, 10, 0.25).metrics());

    assertThat(new RemainingTime(0, 0).estimate(now, Duration.ofSeconds(1), 0))
        .isEqualTo(Duration.ofSeconds(30));
  }
}
