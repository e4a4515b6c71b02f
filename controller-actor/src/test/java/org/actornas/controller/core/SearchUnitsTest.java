package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchUnitsTest {
  private static final Objective TIME = new Objective("time", Objective.Goal.MIN, -1);
  private static final Objectives FASTEST = new Objectives(TIME, Objectives.Span.SEARCH);

  private static Report report(double value, String unit) {
    Remarks remarks =
        Remarks.of(
            List.of(), Map.of(), Map.of("time", "time " + value + unit), Map.of("time", unit));
    return Report.of(-value, List.of(new Report.NamedNumber("time", value)))
        .with(new Course(1, 1, List.of(new Course.Point(1, value)), "", remarks));
  }

  private static List<Trial> history(String unit) {
    return List.of(Trial.of(0, Architecture.of(0), report(400, unit)));
  }

  @Test
  void a_result_gets_the_unit_of_the_first_one_also_after_a_resume() {
    Report result = new SearchUnits(FASTEST, false, history("ms")).converted(report(1.1, "s"));

    assertThat(result.reward()).isEqualTo(-1100);
    assertThat(result.number("time")).isEqualTo(1100);
    assertThat(result.course().orElseThrow().curve()).containsExactly(new Course.Point(1, 1100));
    assertThat(result.remarks().quotesByName()).containsValue("time 1.1s (read as 1100 ms)");
  }

  @ParameterizedTest
  @CsvSource({"ms, MB", "'', %", "s, ''"})
  void a_unit_that_cannot_be_converted_ends_the_search_with_both_lines(String first, String later) {
    Report result = new SearchUnits(FASTEST, false, history(first)).converted(report(2, later));

    assertThat(result.endsSearch()).isTrue();
    assertThat(result.failure()).contains("time 400.0" + first, "time 2.0" + later);
  }

  @Test
  void a_bound_or_a_target_needs_a_declared_unit_only_if_the_printed_one_changes() {
    Objectives bounded =
        new Objectives(
            TIME, Objectives.Span.SEARCH, List.of(), List.of(new Constraint("time", 0, 1)));
    for (SearchUnits units :
        List.of(
            new SearchUnits(bounded, false, history("seconds")),
            new SearchUnits(FASTEST, true, history("seconds")))) {
      assertThat(units.converted(report(1, "second")).reward()).isEqualTo(-1);
      assertThat(units.converted(report(9, "ms")).failure()).contains("unit = ms");
    }
  }
}
