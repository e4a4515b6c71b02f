package org.actornas.controller.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.actornas.protocol.status.Limit;
import org.junit.jupiter.api.Test;

class TimeUseTest {

  @Test
  void the_advice_does_not_flip_while_the_workers_compute_about_the_same_share() {
    TimeUse time = new TimeUse();
    TimeUse.Moment busy = new TimeUse.Moment(2, 2, Limit.Cause.POLICY);
    time.enter(busy, 0);
    List<Boolean> helps = new ArrayList<>();
    // a third worker pays if the two wait less than 80 of their 200
    for (int waited : List.of(82, 74, 88, 72, 0)) {
      time.enter(busy, 100L * (helps.size() + 1));
      time.waited(Duration.ofNanos(waited), Limit.Cause.TRANSFER);
      helps.add(time.advice(16, Limit.Cause.FEW_TASKS).usefulWorkers() > 2);
    }

    assertThat(helps).containsExactly(false, false, false, false, true);
  }

  @Test
  void the_number_of_useful_workers_changes_only_with_a_clear_change_of_the_share() {
    TimeUse time = new TimeUse();
    TimeUse.Moment busy = new TimeUse.Moment(2, 2, Limit.Cause.POLICY);
    time.enter(busy, 0);
    List<Integer> useful = new ArrayList<>();
    // the estimates are 10.5, 9.4, 11.3, 9.8 and 4.8
    for (int waited : List.of(32, 38, 20, 46, 160)) {
      time.enter(busy, 100L * (useful.size() + 1));
      time.waited(Duration.ofNanos(waited), Limit.Cause.TRANSFER);
      useful.add(time.advice(16, Limit.Cause.FEW_TASKS).usefulWorkers());
    }

    assertThat(useful).containsExactly(10, 10, 10, 10, 4);
  }
}
