package org.actornas.controller.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TeamSpeedsTest {
  private final TeamSpeeds speeds = new TeamSpeeds();

  /** The holder a also validates, and so reports later than its assistant b. */
  private void lease(long waitOfA, long waitOfB) {
    speeds.leased(1, 0);
    speeds.finished(1, "b", Duration.ofNanos(waitOfB), 100);
    speeds.finished(1, "a", Duration.ofNanos(waitOfA), 400);
    speeds.ended(1);
  }

  @Test
  void validation_does_not_make_the_holder_slow() {
    lease(5, 5);
    lease(5, 5);

    assertThat(speeds.isSlow("a")).isFalse();
  }

  @Test
  void a_worker_that_its_teammate_waits_for_twice_sits_out_for_a_while() {
    lease(75, 0);
    assertThat(speeds.isSlow("b")).isFalse();
    lease(75, 0);
    assertThat(speeds.isSlow("b")).isTrue();
    assertThat(speeds.isSlow("a")).isFalse();

    IntStream.range(0, 32).forEach(speeds::ended);
    assertThat(speeds.isSlow("b")).isFalse();
  }
}
