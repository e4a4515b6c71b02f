package org.actornas.benchmarks.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.actornas.benchmarks.workers.IdleShare.Busy;
import org.junit.jupiter.api.Test;

class IdleShareTest {

  @Test
  void time_counts_from_the_start_of_the_first_task_to_the_start_of_the_last() {
    // two workers: one computes until 40 and from 50 on, the other from 10 to 60
    IdleShare idle = IdleShare.of(2, List.of(new Busy(50, 90), new Busy(0, 40), new Busy(10, 60)));

    // each worker is busy for 40 of the first 50 ns
    assertThat(idle.share()).isCloseTo(0.2, within(1e-12));
    assertThat(idle.tasks()).isEqualTo(3);
    assertThat(idle.meanTaskSeconds()).isCloseTo(130e-9 / 3, within(1e-18));
  }
}
