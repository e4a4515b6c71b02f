package org.actornas.programs.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;

class StepWatchTest {
  private final StepWatch watch = new StepWatch(3, Scoring.DEFAULT);

  private static Report with(String... names) {
    return Report.of(1, Stream.of(names).map(name -> new Report.NamedNumber(name, 1)).toList());
  }

  @Test
  void the_warning_names_the_counter_of_earlier_results_and_comes_once() {
    watch.printed(with("global_step", "accuracy"));

    assertThat(watch.succeeded(with()).orElseThrow()).contains("It has \"global_step\" instead");
    assertThat(watch.succeeded(with())).isEmpty();
  }

  @Test
  void a_step_that_was_never_reported_was_on_stderr() {
    assertThat(watch.succeeded(with("step")).orElseThrow()).contains("is on stderr");
  }

  @Test
  void a_program_that_ends_before_the_first_comparison_gets_a_warning() {
    watch.reached(2, true);

    assertThat(watch.succeeded(with()).orElseThrow()).contains("at step 3", "ended at step 2");
  }

  @Test
  void there_is_no_warning_if_a_program_was_compared_or_early_stopping_is_off() {
    watch.reached(3, true);

    assertThat(List.of(watch, new StepWatch(0, Scoring.DEFAULT)))
        .allMatch(one -> one.succeeded(with()).isEmpty());
  }

  @Test
  void an_objective_that_comes_only_at_the_last_step_gets_a_warning_but_a_sparse_curve_does_not() {
    StepWatch sparse = new StepWatch(3, Scoring.DEFAULT);
    watch.reached(6, true);
    sparse.reached(5, true);
    sparse.reached(10, false);

    assertThat(watch.succeeded(with()).orElseThrow()).contains("only at the last step, 6");
    assertThat(sparse.succeeded(with())).isEmpty();
  }
}
