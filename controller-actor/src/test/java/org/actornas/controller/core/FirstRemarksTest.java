package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

class FirstRemarksTest {
  private static Trial trial(String unit) {
    Remarks remarks =
        Remarks.of(List.of("old"), Map.of(), Map.of("time", "time 1" + unit), Map.of("time", unit));
    return Trial.of(
        0,
        Architecture.of(0),
        Report.of(1, List.of()).with(new Course(1, 1, List.of(), "", remarks)));
  }

  @Test
  void the_history_gets_each_doubt_and_unit_once() {
    FirstRemarks remarks =
        new FirstRemarks(
            List.of(trial("ms")), new SearchLog(() -> NOPLogger.NOP_LOGGER, Optional.empty()));

    Remarks sifted = remarks.sift(trial("ms")).result().remarks();

    assertThat(sifted.doubts()).isEmpty();
    assertThat(sifted.units()).isEmpty();
    assertThat(sifted.quotes()).hasSize(1);
  }
}
