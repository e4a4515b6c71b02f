package org.actornas.benchmarks.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.actornas.benchmarks.harness.Spread;
import org.junit.jupiter.api.Test;

class WritingProcessTest {
  private static final String LINE = "user=anna has opened file 12 of folder 3 at noon\r\n";

  private static List<Double> judged(String sample) {
    return new WritingProcess(LINE)
        .row("", List.of(sample)).values().values().stream().map(Spread::median).toList();
  }

  @Test
  void a_copied_line_that_repeats_is_known_and_well_formed() {
    assertThat(judged(LINE + LINE)).containsExactly(100.0, 100.0, 100.0 / 3, 200.0 / 3);
  }

  @Test
  void invented_words_and_a_broken_line_count() {
    assertThat(judged("user=bo has opened file 77 of folder 1 at noon\nzz=["))
        .containsExactly(80.0, 50.0, 0.0, 0.0);
  }
}
