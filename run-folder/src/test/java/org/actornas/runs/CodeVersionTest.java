package org.actornas.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CodeVersionTest {
  private static Trial trial(int step, double reward, String code) {
    return Trial.of(
        step, Architecture.of(0), Report.of(reward, List.of()).with(Course.untimed(code)));
  }

  @ParameterizedTest
  @CsvSource({
    "0123456789ab, 0123456789ab",
    "0123456789ab+a+b.py@1, 0123456789ab",
    "0123456789ab.py@1, ''",
    "../x, ''"
  })
  void only_a_hash_names_a_snapshot(String text, String snapshot) {
    assertThat(CodeVersion.of(text).snapshot()).isEqualTo(snapshot);
    assertThat(CodeVersion.of(text).text()).isEqualTo(text);
  }

  @Test
  void results_of_two_versions_are_a_doubt_but_a_corrected_failure_is_not() {
    List<Trial> trials =
        List.of(
            trial(0, 1, ""), trial(1, Double.NaN, "a@0"), trial(2, 1, "a@1"), trial(3, 1, "a@2"));
    assertThat(CodeVersion.of("a@1").doubt(trials.subList(0, 3))).isEmpty();
    assertThat(CodeVersion.of("").doubt(trials).orElseThrow())
        .contains("2 versions", "a@2 gave 1, first in trial 3");
  }

  @Test
  void another_script_than_the_submitted_one_is_a_doubt() {
    assertThat(CodeVersion.of("a@1").doubt(List.of(trial(0, 1, "a@2"))).orElseThrow())
        .contains("differs from the submitted a@1");
  }

  @Test
  void a_script_that_only_the_node_has_is_a_doubt_beside_a_snapshot() {
    assertThat(
            CodeVersion.of("0123456789ab")
                .doubt(List.of(trial(0, 1, "0123456789ab+a@2")))
                .orElseThrow())
        .contains("not submitted");
    assertThat(CodeVersion.of("").doubt(List.of(trial(0, 1, "a@2")))).isEmpty();
  }
}
