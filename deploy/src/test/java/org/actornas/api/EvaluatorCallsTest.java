package org.actornas.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.programs.trial.Scoring;
import org.actornas.programs.trial.TrialSettings;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Report.NamedNumber;
import org.junit.jupiter.api.Test;

class EvaluatorCallsTest {
  private static final String ARCHITECTURE = "{\"layers\":2,\"rate\":0.5,\"activation\":\"relu\"}";

  private static ProgramSettings settings(Duration timeout, int attempts) {
    return new ProgramSettings(List.of(), timeout, attempts, 0);
  }

  private static Report run(Evaluator evaluator) {
    return new EvaluatorCalls(
            evaluator, settings(Duration.ofHours(1), 2), Scoring.DEFAULT, () -> {})
        .run("1", ARCHITECTURE, (step, result) -> {});
  }

  @Test
  void the_evaluator_gets_the_choices_by_name() {
    Report result =
        run(
            (choices, steps) ->
                Evaluation.loss(choices.integer("layers") * choices.number("rate"))
                    .with("length", choices.text("activation").length())
                    .with("nothing", Double.NaN));

    assertThat(result)
        .isEqualTo(
            Report.of(-1, List.of(new NamedNumber("loss", 1.0), new NamedNumber("length", 4.0))));
  }

  @Test
  void a_call_that_fails_is_repeated() {
    AtomicInteger calls = new AtomicInteger();

    Report result =
        run(
            (choices, steps) -> {
              if (calls.incrementAndGet() == 1) {
                throw new IllegalStateException("busy");
              }
              return Evaluation.reward(7);
            });

    assertThat(result.reward()).isEqualTo(7);
  }

  @Test
  void an_evaluator_records_texts() {
    StringBuilder texts = new StringBuilder();
    Evaluator evaluator =
        (choices, steps) -> {
          steps.text("model", "a.bin");
          return Evaluation.reward(1);
        };

    new EvaluatorCalls(evaluator, settings(Duration.ofHours(1), 1), Scoring.DEFAULT, () -> {})
        .run(
            "1",
            ARCHITECTURE,
            new EvaluationMethod.StepListener() {
              @Override
              public void reached(long step, Report result) {}

              @Override
              public void recorded(String name, String text) {
                texts.append(name).append('=').append(text);
              }
            });

    assertThat(texts).hasToString("model=a.bin");
  }

  @Test
  void an_invalid_combination_is_evaluated_once() {
    AtomicInteger calls = new AtomicInteger();
    Report result =
        run(
            (choices, steps) ->
                Evaluation.loss(calls.incrementAndGet() * Double.POSITIVE_INFINITY));

    assertThat(result.isInvalid()).isTrue();
    assertThat(calls).hasValue(1);
  }

  @Test
  void a_long_evaluation_reports_that_it_still_works() {
    CountDownLatch progress = new CountDownLatch(1);
    Evaluator evaluator =
        (choices, steps) -> {
          progress.await();
          return Evaluation.reward(1);
        };

    Report result =
        new EvaluatorCalls(
                evaluator, settings(Duration.ofHours(1), 1), Scoring.DEFAULT, progress::countDown)
            .run("1", ARCHITECTURE, (step, intermediate) -> {});

    assertThat(result.reward()).isEqualTo(1);
  }

  @Test
  void an_evaluation_that_takes_too_long_is_interrupted() {
    Report result =
        new EvaluatorCalls(
                (choices, steps) -> {
                  new CountDownLatch(1).await();
                  return Evaluation.reward(1);
                },
                settings(Duration.ofMillis(1), 1),
                Scoring.DEFAULT,
                () -> {})
            .run("1", ARCHITECTURE, (step, intermediate) -> {});

    assertThat(result.failure()).contains("was interrupted because it ran longer than 0.001 s");
    assertThat(result.timeout()).contains(Duration.ofMillis(1));
  }

  @Test
  void an_evaluation_that_is_stopped_early_ends_at_its_next_step() {
    List<Long> reported = new ArrayList<>();
    EvaluatorCalls calls =
        new EvaluatorCalls(
            (choices, steps) -> {
              for (long step = 1; ; step++) {
                steps.report(step, Evaluation.loss(1));
              }
            },
            settings(Duration.ofHours(1), 2),
            Scoring.DEFAULT,
            () -> {});
    Thread worker = Thread.currentThread();

    assertThatThrownBy(
            () ->
                calls.run(
                    "1",
                    ARCHITECTURE,
                    (step, result) -> {
                      reported.add(step);
                      if (step == 3) {
                        worker.interrupt();
                      }
                    }))
        .isInstanceOf(CancellationException.class);

    assertThat(reported).startsWith(1L, 2L, 3L);
  }

  @Test
  void named_objectives_come_from_the_best_step_and_from_the_returned_numbers() {
    Objectives objectives =
        new Objectives(
            new Objective("error", Objective.Goal.MIN, -1),
            Objectives.Span.SEARCH,
            List.of(),
            List.of(new Constraint("params", 0, 9)));
    Evaluator evaluator =
        (choices, steps) -> {
          steps.report(1, Evaluation.of(Map.of("error", 2)));
          steps.report(2, Evaluation.of(Map.of("error", 3)));
          return Evaluation.of(Map.of("params", 5L));
        };
    Report result =
        new EvaluatorCalls(
                evaluator,
                settings(Duration.ofHours(1), 1),
                new Scoring(objectives, true, "step", TrialSettings.Score.BEST),
                () -> {})
            .run("1", ARCHITECTURE, (step, intermediate) -> {});
    assertThat(result)
        .isEqualTo(
            Report.of(-2, List.of(new NamedNumber("error", 2), new NamedNumber("params", 5))));
    assertThat(run(evaluator).failure()).contains("one of [params], name it as an objective");
    assertThat(Evaluation.of(Map.of("loss", 2))).isEqualTo(Evaluation.loss(2));
  }
}
