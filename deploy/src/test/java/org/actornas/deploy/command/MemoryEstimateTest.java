package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.actornas.deploy.config.ConfigSources;
import org.actornas.deploy.config.SearchConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryEstimateTest {
  private static final double MIB = 1 << 20;

  private static SearchConfig settings(String preset, String... assignments) throws Exception {
    ConfigSources sources = new ConfigSources().preset(preset);
    for (String assignment : assignments) {
      sources.assignment(assignment);
    }
    return sources.resolve().settings();
  }

  @Test
  void the_estimate_for_the_demo_is_close_to_the_measured_memory() throws Exception {
    // docs/benchmarks.md: peak RSS 652 MiB
    assertThat(MemoryEstimate.bytes(settings("demo"), 2000, 1_700_000) / MIB)
        .isCloseTo(652, within(65.0));
  }

  /**
   * The measured values are the peak RSS of a training step (docs/benchmarks.md). They exclude the
   * actors and their heap.
   */
  @ParameterizedTest
  @CsvSource({"200,932", "650,1733", "1000,2737"})
  void the_estimate_for_larger_models_covers_a_training_step_and_the_store(
      int hidden, double measured) throws Exception {
    SearchConfig settings = settings("paper", "model.hidden-size=" + hidden);

    assertThat(MemoryEstimate.bytes(settings, 10_000, 1_000_000) / MIB)
        .isBetween(measured, 1.4 * measured);
  }

  @Test
  void every_worker_needs_the_same_additional_memory() throws Exception {
    long one = MemoryEstimate.bytes(settings("paper"), 10_000, 0);
    long two = MemoryEstimate.bytes(settings("paper", "workers.count=2"), 10_000, 0);
    long three = MemoryEstimate.bytes(settings("paper", "workers.count=3"), 10_000, 0);

    assertThat(two - one).isEqualTo(three - two).isGreaterThan(1L << 30);
  }
}
