package org.actornas.controller.team;

import static org.assertj.core.api.Assertions.assertThat;

import org.actornas.protocol.work.DataParallel;
import org.junit.jupiter.api.Test;

class TeamLimitTest {

  @Test
  void a_team_that_has_changed_to_weights_tries_gradients_again() {
    TeamLimit limit = new TeamLimit();
    limit.finished(4, DataParallel.EVERY_STEP, 2);
    limit.finished(4, DataParallel.EVERY_STEP, 2);
    for (int lease = 0; lease < 120; lease++) {
      assertThat(limit.allowsGradients()).isFalse();
      limit.finished(4, DataParallel.SHORTEST_PERIOD, 0.1);
    }

    assertThat(limit.allowsGradients()).isTrue();
  }
}
