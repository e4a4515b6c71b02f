package org.actornas.search.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.actornas.recurrent.TextFit;
import org.actornas.search.config.ConfigSources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FittedDefaultsTest {
  @ParameterizedTest
  @CsvSource({"1,60", "10,39", "100,30"})
  void a_long_reading_leaves_the_search_less_time_but_at_least_half(long reading, long left)
      throws Exception {
    FittedDefaults defaults =
        new FittedDefaults(new ConfigSources().demo().assignment("budget.time=60s").resolve());
    AtomicLong clock = new AtomicLong();

    var unused =
        new TextFit(defaults, () -> clock.getAndAdd(reading * 1_000_000_000 + 100_000_000))
            .apply(new TextFit.Workers(2, false, false));

    assertThat(defaults.problem().schedule().budget().time()).hasSeconds(left);
  }
}
