package org.actornas.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RunningClockTest {
  // starts near the maximum, because a monotonic clock may overflow
  private long time = Long.MAX_VALUE - 5;
  private final RunningClock clock = new RunningClock(() -> time, Duration.ofNanos(10));

  @Test
  void a_gap_that_is_too_long_counts_as_the_longest_gap() {
    time += 7;
    assertThat(clock.getAsLong()).isEqualTo(7);
    time += 1_000;
    assertThat(clock.getAsLong()).isEqualTo(17);
    time += 3;
    assertThat(clock.getAsLong()).isEqualTo(20);
  }
}
