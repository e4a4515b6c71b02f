package org.actornas.controller.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.actornas.protocol.work.Claim;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClaimsTest {
  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private final Claims claims = new Claims();

  @BeforeEach
  void reserve() {
    claims.reserve(List.of(new Claim(3, "a"), new Claim(4, "b")), 0);
  }

  @Test
  void a_kept_trial_goes_to_its_worker_who_takes_nothing_else_first() {
    assertThat(claims.allows("b", 3, 1)).isFalse();
    assertThat(claims.allows("b", 5, 1)).isFalse();
    assertThat(claims.allows("b", 4, 1)).isTrue();
    assertThat(claims.allows("c", 5, 1)).isTrue();
  }

  @Test
  void new_trials_wait_only_until_one_worker_is_back() {
    assertThat(claims.holdsNewTrials(1)).isTrue();
    claims.leased(4);
    assertThat(claims.holdsNewTrials(1)).isFalse();
    assertThat(claims.allows("b", 5, 1)).isTrue();
  }

  @Test
  void a_worker_that_stays_away_loses_its_claim() {
    assertThat(claims.allows("c", 3, MINUTE)).isTrue();
    assertThat(claims.holdsNewTrials(MINUTE)).isFalse();
  }
}
