package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.actornas.protocol.cluster.NodeLoad;
import org.junit.jupiter.api.Test;

class LoadMeterTest {
  private final LoadMeter meter = new LoadMeter();

  private static LoadMeter.Reading reading(int second, int busySeconds, double bytes) {
    return new LoadMeter.Reading(
        TimeUnit.SECONDS.toNanos(second), List.of(TimeUnit.SECONDS.toNanos(busySeconds)), bytes);
  }

  @Test
  void the_load_is_a_mean_since_the_first_reading() {
    assertThat(meter.load(reading(100, 7, 1e6))).isEmpty();
    meter.load(reading(102, 9, 1e6));

    assertThat(meter.load(reading(104, 10, 9e6))).hasValue(new NodeLoad(List.of(0.75), 2e6));
  }

  @Test
  void work_of_more_than_ten_readings_ago_does_not_count() {
    meter.load(reading(0, 0, 0));
    for (int second = 2; second < 22; second += 2) {
      meter.load(reading(second, 2, 1e6));
    }

    assertThat(meter.load(reading(22, 2, 1e6))).hasValue(new NodeLoad(List.of(0.0), 0));
  }
}
