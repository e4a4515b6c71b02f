package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.actornas.protocol.trial.Phase;
import org.junit.jupiter.api.Test;

class PhaseClockTest {
  private final PhaseClock clock = new PhaseClock(Phase.SHARED, Map.of(Phase.SHARED, 1000L), 100);

  @Test
  void the_times_of_a_phase_are_added_to_those_of_earlier_processes() {
    assertThat(clock.enter(Phase.SHARED, 120)).isFalse();
    assertThat(clock.enter(Phase.CONTROLLER, 150)).isTrue();
    assertThat(clock.enter(Phase.CONTROLLER, 155)).isFalse();
    assertThat(clock.enter(Phase.SHARED, 160)).isTrue();

    assertThat(clock.spent(165))
        .hasSize(2)
        .containsEntry(Phase.SHARED, 1055L)
        .containsEntry(Phase.CONTROLLER, 10L);
  }

  @Test
  void an_epoch_lasts_from_the_end_of_the_one_before() {
    assertThat(clock.epochEnded(130)).isEqualTo(Duration.ofNanos(30));
    assertThat(clock.epochEnded(135)).isEqualTo(Duration.ofNanos(5));
  }
}
