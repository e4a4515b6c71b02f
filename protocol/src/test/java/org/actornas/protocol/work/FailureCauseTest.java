package org.actornas.protocol.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class FailureCauseTest {
  private static final Report CRASH = Report.failed("exit code 1");

  @Test
  void only_a_malfunction_is_worth_repeating() {
    assertThat(CRASH.isWorthRepeating()).isTrue();
    assertThat(CRASH.timedOut(Duration.ofSeconds(1)).isWorthRepeating()).isTrue();
    assertThat(CRASH.asInvalid().isWorthRepeating()).isFalse();
    assertThat(CRASH.ofNormalEnd().isWorthRepeating()).isFalse();
    assertThat(Report.rejection("the script has changed").isWorthRepeating()).isFalse();
  }

  @Test
  void another_sentence_keeps_the_cause() {
    Report late = CRASH.timedOut(Duration.ofSeconds(5)).explained("too slow");

    assertThat(late.failure()).isEqualTo("too slow");
    assertThat(late.timeout()).contains(Duration.ofSeconds(5));
    assertThat(CRASH.timeout()).isEmpty();
  }
}
