package org.actornas.search.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.actornas.search.simulation.SimulatedCluster.End;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a {@link SimulatedCluster} under many random schedules of messages and failures. */
class LeasesAcrossNodesTest {
  private static final int SCHEDULES = 400;
  private static final int MANY = 30_000;

  @Test
  void every_task_takes_effect_once_despite_lost_messages_and_crashes() {
    Map<End, Integer> ends = Schedules.run(0, SCHEDULES);

    // a few searches are aborted, because one of their tasks fails too often
    assertThat(ends.get(End.COMPLETED)).isGreaterThan(SCHEDULES * 99 / 100);
  }

  @Tag("slow")
  @Test
  void every_task_takes_effect_once_in_thirty_thousand_schedules() {
    Map<End, Integer> ends = Schedules.run(SCHEDULES, MANY);

    assertThat(ends.get(End.COMPLETED)).isGreaterThan(MANY / 100 * 99);
  }
}
