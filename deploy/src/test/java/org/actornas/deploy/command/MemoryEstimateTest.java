package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;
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
    // benchmarks/run --only step: the peak RSS is about 800 MiB
    assertThat(MemoryEstimate.bytes(settings("demo"), 2000, 1_700_000) / MIB)
        .isCloseTo(800, within(160.0));
  }

  /** The measured values are the peak RSS of short searches. */
  @ParameterizedTest
  @CsvSource({"200,1050", "650,2427", "1000,3642"})
  void the_estimate_for_larger_models_is_close_to_the_measured_memory(int hidden, double measured)
      throws Exception {
    SearchConfig settings = settings("paper", "model.hidden-size=" + hidden);

    assertThat(MemoryEstimate.bytes(settings, 10_000, 1_000_000) / MIB)
        .isCloseTo(measured, within(0.2 * measured));
  }

  /** The measured values are the peak RSS of short searches, on a folder and on one file. */
  @ParameterizedTest
  @CsvSource({"1124", "1209"})
  void the_estimate_for_100_million_tokens_covers_the_measured_memory(double measured)
      throws Exception {
    assertThat(MemoryEstimate.bytes(settings("demo"), 2000, 100_000_000) / MIB)
        .isBetween(measured, 1.2 * measured);
  }

  @Test
  void every_worker_needs_the_same_additional_memory() throws Exception {
    long one = MemoryEstimate.bytes(settings("paper", "weights.momentum=always"), 10_000, 0);
    long two = MemoryEstimate.bytes(settings("paper", "workers.count=2"), 10_000, 0);
    long three = MemoryEstimate.bytes(settings("paper", "workers.count=3"), 10_000, 0);

    assertThat(two - one).isEqualTo(three - two).isGreaterThan(1L << 30);
    assertThat(one - MemoryEstimate.bytes(settings("paper"), 10_000, 0))
        .as("the memory of rounds")
        .isGreaterThan(2L << 30);
  }
}
