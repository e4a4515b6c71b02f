package org.actornas.programs.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.programs.output.MetricAccumulator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.worker.engine.Engine;
import org.junit.jupiter.api.Test;

class ProgramEngineTest {
  private static final Scoring ERROR =
      new Scoring(
          new Objectives(new Objective("error", Objective.Goal.MIN, -1), Objectives.Span.SEARCH),
          true,
          "step",
          TrialSettings.Score.BEST);

  private final AtomicLong nanos = new AtomicLong();
  private final List<Report> atRungs = new ArrayList<>();

  private final StepWatch watch = new StepWatch(3, ERROR);

  private List<Course> courses(int trials, int length) {
    return courses(trials, length, Report.failed("exit code 1"));
  }

  /** Each step takes a second, and step 2 is the best. */
  private List<Course> courses(int trials, int length, Report end) {
    EvaluationMethod method =
        new EvaluationMethod() {
          @Override
          public Report run(String name, String json, StepListener steps) {
            MetricAccumulator metrics = new MetricAccumulator(ERROR, "It printed", steps);
            for (int step = 1; step <= length; step++) {
              nanos.addAndGet(1_000_000_000);
              metrics.add(OptionalDouble.of(step), Map.of("error", 1.0 + Math.abs(step - 2)));
            }
            return end;
          }

          @Override
          public void close() {}
        };
    Engine.Listener listener =
        new Engine.Listener() {
          @Override
          public void nearlyDone() {}

          @Override
          public void reached(int rung, Report report) {
            atRungs.add(report);
          }
        };
    try (Engine engine = new ProgramEngine(method, any -> "{}", watch, () -> 77, nanos::get)) {
      return engine
          .evaluate(
              new Work.Evaluate(Collections.nCopies(trials, Architecture.of(0)), 0), 0, listener)
          .reports()
          .stream()
          .map(report -> report.course().orElseThrow())
          .toList();
    }
  }

  @Test
  void a_script_may_change_until_its_first_result_and_a_later_change_ends_the_search() {
    Iterator<String> versions = List.of("typo", "good", "good", "edited").iterator();
    EvaluationMethod method =
        new EvaluationMethod() {
          private String code = "";

          @Override
          public Report run(String name, String json, StepListener steps) {
            code = versions.next();
            return code.equals("typo") ? Report.failed("exit code 1") : Report.of(1, List.of());
          }

          @Override
          public String code() {
            return code;
          }

          @Override
          public void close() {}
        };
    try (Engine engine = new ProgramEngine(method, _ -> "{}", watch, () -> 77, nanos::get)) {
      Work.Evaluate work = new Work.Evaluate(Collections.nCopies(4, Architecture.of(0)), 0);
      List<Report> reports = engine.evaluate(work, 0, () -> {}).reports();
      assertThat(reports).extracting(Report::endsSearch).containsExactly(false, false, false, true);
      assertThat(reports.getLast().failure()).contains("good gave the earlier", "ran edited");
    }
  }

  @Test
  void a_rung_has_the_best_result_and_the_course_so_far() {
    assertThat(courses(1, 4).get(0).seconds()).isEqualTo(4);
    assertThat(atRungs.get(0).reward()).isEqualTo(-1);
    assertThat(atRungs.get(0).course())
        .contains(
            new Course(
                77,
                3,
                List.of(new Course.Point(1, 2), new Course.Point(2, 1), new Course.Point(3, 2)),
                ""));
  }

  private List<Double> comparedSteps(int length) {
    atRungs.clear();
    courses(1, length, Report.of(1, List.of()));
    return atRungs.stream().map(report -> report.course().orElseThrow().seconds()).toList();
  }

  @Test
  void the_last_step_of_earlier_trials_is_not_compared_but_a_longer_trial_is() {
    assertThat(comparedSteps(9)).containsExactly(3.0, 9.0);
    assertThat(comparedSteps(9)).containsExactly(3.0);
    assertThat(comparedSteps(12)).containsExactly(3.0, 10.0);
    assertThat(comparedSteps(12)).containsExactly(3.0, 9.0);
  }

  @Test
  void the_first_rung_is_compared_even_at_the_last_step() {
    assertThat(List.of(comparedSteps(3), comparedSteps(3))).containsOnly(List.of(3.0));
  }

  @Test
  void a_long_curve_keeps_its_ends_and_its_best_point() {
    List<Course.Point> curve = courses(1, 10_000).get(0).curve();
    assertThat(curve)
        .extracting(Course.Point::step)
        .hasSize(50)
        .startsWith(1.0, 2.0)
        .endsWith(10_000.0);
    assertThat(curve.get(25).step()).isBetween(4900.0, 5100.0);
  }

  @Test
  void the_repeats_of_a_task_share_a_number_of_points() {
    assertThat(courses(50, 60))
        .allMatch(course -> course.curve().size() == 30 && course.seconds() == 60);
  }
}
