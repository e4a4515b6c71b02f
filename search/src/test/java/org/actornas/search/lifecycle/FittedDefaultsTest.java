package org.actornas.search.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.languagemodel.fit.ExpectedWorkers;
import org.actornas.languagemodel.fit.ExpectedWorkers.Announced;
import org.actornas.languagemodel.fit.ExpectedWorkers.Node;
import org.actornas.languagemodel.fit.ExpectedWorkers.Teamwork;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.tensorflow.Device;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FittedDefaultsTest {
  @ParameterizedTest
  @CsvSource({"1,60", "10,39", "100,30"})
  void a_long_reading_leaves_the_search_less_time_but_at_least_half(long reading, long left)
      throws Exception {
    AtomicLong clock = new AtomicLong();

    ResolvedConfig fitted =
        FittedDefaults.of(
            new ConfigSources().demo().assignment("budget.time=60s").resolve(),
            new ExpectedWorkers(
                List.of(new Node(List.of(Device.CPU, Device.CPU), 0)),
                Announced.NOTHING,
                new Teamwork(OptionalInt.empty(), true),
                Device.CPU,
                false),
            () -> clock.getAndAdd(reading * 1_000_000_000 + 100_000_000),
            line -> {});

    assertThat(fitted.settings().search().budget().time()).hasSeconds(left);
  }

  @ParameterizedTest
  @CsvSource({"3000000, true", "50000, false"})
  void a_model_that_is_too_large_for_its_time_gets_a_warning(int parameters, boolean warns)
      throws Exception {
    List<String> lines = new ArrayList<>();
    ConfigSources sources =
        new ConfigSources()
            .demo()
            .assignment("run.recipe=parts")
            .assignment("budget.time=15s")
            .assignment("from-scratch.parameters=" + parameters);

    var _ = FittedDefaults.of(sources.resolve(), 2, first -> lines.addAll(first.lines()));

    assertThat(lines.toString().contains("several times as long as --time")).isEqualTo(warns);
  }
}
