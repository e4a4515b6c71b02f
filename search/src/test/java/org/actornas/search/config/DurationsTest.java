package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
  @ParameterizedTest
  @CsvSource({
    "6m10s, PT370S",
    "4m 05s, PT245S",
    "1h2m3.5s, PT3723.5S",
    "3d 04h, PT76H",
    "1.5 minutes, PT90S"
  })
  void keys_take_a_duration_as_it_is_printed(String text, Duration expected) throws Exception {
    SearchConfig settings =
        new ConfigSources()
            .option("--time", "budget.time", text)
            .assignment("workers.lease-timeout=" + text)
            .assignment("cluster.roles=[worker]")
            .assignment("cluster.leave-when-idle=" + text)
            .resolve()
            .settings();

    assertThat(settings.search().budget().time()).isEqualTo(expected);
    assertThat(settings.workers().leaseTimeout()).isEqualTo(expected);
    assertThat(settings.cluster().joining().leaveWhenIdle()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"6m10", "6m-10s", "-6m10s", "6m10x", "6 10s", "999999d1s"})
  void a_wrong_part_is_rejected(String text) {
    assertThatThrownBy(() -> new ConfigSources().assignment("budget.time=" + text).resolve())
        .hasMessageContaining("a duration with its unit");
  }
}
