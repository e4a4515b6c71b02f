package org.actornas.programs.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.programs.trial.LinePattern;
import org.actornas.programs.trial.ProgramEngine;
import org.actornas.programs.trial.Scoring;
import org.actornas.programs.trial.StepWatch;
import org.actornas.programs.trial.TrialSettings;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.worker.engine.Engine;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Patterns, units and ambiguities. In an output, ; ends a line, and ! begins one on stderr. */
@Timeout(60)
class DoubtfulReadingTest {
  private static final Pattern SUGGESTION = Pattern.compile("pattern = \"(.*)\" reads");

  private final Map<String, LinePattern> patterns = new HashMap<>();
  private TrialSettings.Score score = TrialSettings.Score.LAST;
  private String stepName = "step";
  private List<Constraint> constraints = List.of();
  private Map<String, String> units = Map.of();

  private Report read(String name, String output) {
    return read(name, output, 1).get(0);
  }

  private List<Report> read(String name, String output, int repeats) {
    Objective main = new Objective(name, Objective.Goal.MAX, -1);
    Scoring scoring =
        new Scoring(
            new Objectives(main, Objectives.Span.SEARCH, List.of(), constraints),
            !main.measuresReward(),
            stepName,
            score,
            patterns,
            units,
            false);
    EvaluationMethod method =
        new EvaluationMethod() {
          @Override
          public Report run(String trial, String json, StepListener steps) {
            OutputReading reading = OutputReading.of(scoring, steps);
            for (String line : output.split(";")) {
              (line.startsWith("!") ? reading.stderr() : reading.stdout())
                  .readLine(line.replaceFirst("^!", ""));
            }
            return reading.result().ofNormalEnd();
          }

          @Override
          public void close() {}
        };
    try (Engine engine =
        new ProgramEngine(method, any -> "{}", new StepWatch(0, scoring), () -> 1, () -> 1)) {
      return engine
          .evaluate(
              new Work.Evaluate(Collections.nCopies(repeats, Architecture.of(0)), 0), 0, () -> {})
          .reports();
    }
  }

  private static void assertDoubt(Report result, @Nullable String doubt) {
    if (doubt == null) {
      assertThat(result.remarks().doubts()).isEmpty();
    } else {
      assertThat(result.remarks().doubts()).singleElement().asString().contains(doubt);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      textBlock =
          """
          val_accuracy ~ 0.9 ~ Epoch 1/2;9/9 - 1s - loss: 0.7 - val_accuracy: 0.8 - 1s/epoch - 3ms/step;Epoch 2/2;9/9 - 0s - loss: 0.5 - val_accuracy: 0.9 - 87ms/epoch
          loss ~ 0.4 ~ 1/9 [>...] - ETA: 2s - loss: 0.9;9/9 [====] - 1s 3ms/step - loss: 0.7;1/9 [>...] - ETA: 0s - loss: 0.6;9/9 [====] - 0s 900us/step - loss: 0.4
          Total params ~ 2410 ~ Total params: 2,410 (9.41 KB);Non-trainable params: 0 (0.00 B)
          val loss ~ 2.1 ~ step 0: train loss 4.2, val loss 4.3;iter 0: loss 4.2, time 9.1ms;step 250: train loss 1.9, val loss 2.1
          val_loss ~ 0.3 ~ Epoch 0: 100%|##| 9/9 [00:01<00:00, 9.1it/s, v_num=0, val_loss=0.5];Epoch 1: 0%| | 0/9 [00:00<?, ?it/s, v_num=0, val_loss=0.5];Epoch 1: 100%|##| 9/9 [00:09<00:00, 1.1s/it, v_num=0, val_loss=0.3]
          eval_loss ~ 0.4123 ~ {'eval_loss': 0.5, 'epoch': 1.0};{'eval_loss': 0.41234, 'epoch': 2.0};  eval_loss   =   0.4123
          test-rmse ~ 0.4 ~ [0] train-rmse:0.5+0.01 test-rmse:0.6+0.02;[1] train-rmse:0.3+0.01 test-rmse:0.4+0.02
          l2 ~ 0.2 ~ [1] valid_0's l2: 0.2;[2] valid_0's l2: 0.3;Early stopping, best iteration is:;[1] valid_0's l2: 0.2
          Accuracy ~ 0.9897 ~ Test set: Average loss: 0.03, Accuracy: 9897/10000 (99%)
          Acc@1 ~ 71.1 ~ Epoch: [0][1/9] Acc@1 12.5 ( 10.1);Test: [6/6] Acc@1 100.0 ( 71.1); *   Acc@1 71.100 Acc@5 90.2
          accuracy ~ 0.93 ~ accuracy      0.93     150
          acc ~ 0.91 ~ acc: 0.91 (+/- 0.02)
          acc ~ 91.2 ~ acc: 91.2% (912/1000)
          acc ~ 0.91 ~ acc: 0.91 (91.0%)
          acc ~ 0.91 ~ acc: 0.91, 12.5 sec
          acc ~ 0.7 ~ epoch 1 acc 0.8;Saving the model with acc 0.8;epoch 2 acc 0.7
          acc ~ 0.7 ~ Untrained acc 0.1;epoch 1 acc 0.8;epoch 2 acc 0.7
          acc ~ 0.75 ~ fold 1 acc 0.8;fold 2 acc 0.7;Mean acc 0.75
          acc ~ 0.8 ~ step 1 acc 0.8;step 2 acc 0.7;Restoring step 1;acc 0.8
          acc ~ 0.81234 ~ !9/9 [00:01, acc=0.812];acc: 0.81234
          acc ~ 0.8 ~ val acc 0.7;val acc 0.8;Saving the model with acc 0.8
          acc ~ 91.2 ~ acc: 91.2%;Saving the model with acc 91.2
          acc ~ 91.2 ~ acc: 0.85;acc: 91.2%
          params ~ 2410 ~ Total params: 2,410;Trainable params: 2,410
          acc ~ 0.7 ~ !9/9 [00:01, acc=0.9];{"acc": 0.7}
          acc ~ 0.7 ~ train acc 0.9, val acc 0.6;{"acc": 0.7}
          acc ~ 0.7 ~ {"step": 1, "acc": 0.7};acc: 70.0%;train acc: 0.9
          acc ~ 0.9 ~ acc=0,5;acc=0.9
          """)
  void healthy_output_raises_no_doubt(String name, double value, String output) {
    Report result = read(name, output);
    assertThat(result.reward()).isEqualTo(value);
    assertDoubt(result, null);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      textBlock =
          """
          Acc@1  ~ 100 49.5 ~ !Test: [6/6]  Acc@1: 100.000 ( 49.500)  Acc@5: 100.0 (80.0)
          acc    ~ 90 71.5  ~ acc 90.0% (avg: 71.5%)
          acc    ~ 0.9 0.7  ~ acc: 0.9 0.7 0.8
          acc    ~ 0.9 0.7  ~ acc: 0.9, 0.7 time: 3
          acc    ~ 0.5 0.7  ~ acc 0.5 -> 0.7
          acc    ~ 1 2      ~ val acc 1, train acc 2
          acc    ~ 1 2      ~ val acc 1;test acc 2
          acc    ~ 1200 35  ~ 1200 acc 35 ms
          acc    ~ 1 3      ~ acc=1;Lowest acc 3 epochs ago
          params ~ 2410 0   ~ Total params: 2,410;Frozen params: 0
          acc    ~ 0.5 0.9  ~ [val] epoch 1 acc 0.5;[train] epoch 1 acc 0.9
          acc    ~ 0.5 0.9  ~ epoch 1 student acc 0.5;epoch 1 teacher acc 0.9
          acc    ~ 0.6 0.1  ~ epoch 1 acc 0.5;epoch 2 acc 0.6;baseline acc 0.1
          acc    ~ 0.5 0.9  ~ {"mode": "val", "acc": 0.5};{"mode": "train", "acc": 0.9}
          acc    ~ 1 2      ~ {"step":1,"acc":1};acc=2
          acc    ~ 1 2      ~ {"acc":1};acc=2
          acc    ~ 1 2      ~ acc=1;!INFO acc=2
          """)
  void an_ambiguous_number_ends_the_search_with_a_pattern_for_each_candidate(
      String name, String values, String output) {
    Report result = read(name, output);
    assertThat(result.endsSearch()).isTrue();
    assertThat(result.failure()).contains(output.replaceFirst(".*;", "").replace("!", ""));

    List<Double> settled = new ArrayList<>();
    for (MatchResult suggested : SUGGESTION.matcher(result.failure()).results().toList()) {
      patterns.put(name, LinePattern.of(suggested.group(1)));
      settled.add(read(name, output).reward());
    }
    assertThat(settled).isEqualTo(Stream.of(values.split(" ")).map(Double::valueOf).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      textBlock =
          """
          acc    ~ several numbers ~ acc: 0.9/0.7
          acc    ~ decimal comma   ~ acc=0,91
          acc    ~ decimal comma   ~ acc=1;acc: 12,5
          params ~ separator       ~ params: 1.234.567
          params ~ separator       ~ params: 1_234
          time   ~ separator       ~ time: 1:02
          acc    ~ last fold       ~ fold 1 acc 0.8;fold 2 acc 0.7
          acc    ~ last fold       ~ Fold 1;step 1 acc 1;step 2 acc 2;Fold 2;step 1 acc 3;step 2 acc 4
          reward ~ val_loss        ~ {"loss": 0.1, "val_loss": 0.9}
          reward ~ eval_loss       ~ {'eval_loss': 0.9};{'loss': 0.1, 'learning_rate': 0.01}
          """)
  void a_number_that_no_pattern_settles_ends_the_search(String name, String reason, String output) {
    Report result = read(name, output);
    assertThat(result.endsSearch()).isTrue();
    assertThat(result.failure()).contains(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          1200 ~ ms  ~ x: 950ms;x: 1.2s
          1200 ~ mJ  ~ x: 950 mJ;x: 1.2 J
          2    ~ second ~ x: 1 second;x: 2 second
          1100 ~ KB  ~ x: 900 KB;x: 1.1 MB
          2048 ~ MiB ~ x: 3 MiB;x: 2 GiB
          1.5  ~ m   ~ x 1m30s
          1.25 ~ h   ~ x: 1 h 15 min
          1200 ~ MFLOPs ~ x: 900 MFLOPs;x: 1.2 GFLOPs
          """)
  void a_value_is_converted_to_the_first_unit(double value, String unit, String output) {
    Report result = read("x", output);
    assertThat(result.reward()).isEqualTo(value);
    assertThat(result.remarks().units()).containsExactly(new Remarks.NamedText("x", unit));
  }

  @Test
  void a_declared_unit_is_that_of_the_values_and_of_the_bound() {
    constraints = List.of(new Constraint("time", 0, 1000));
    score = TrialSettings.Score.BEST;
    String output = "step 1 acc=1 time: 950 ms;step 2 acc=2 time: 1.2 s";
    assertThat(read("acc", output).failure()).contains("unit = ms or unit = s");

    units = Map.of("time", "s");
    Report result = read("acc", output.replace("1.2 s", "1200000 ms"));

    assertThat(result.number("time")).isEqualTo(0.95);
    assertThat(result.remarks().quotesByName().get("time")).endsWith("950 ms (read as 0.95 s)");
    assertThat(read("acc", "acc=1 time: 3 MB").endsSearch()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          acc    ~ step 1 acc 1;step 2 acc 2;step 1 acc 3;step 2 acc 4
          acc    ~ !step 1 acc 1;!step 2 acc 2;!step 1 acc 3;!step 2 acc 4
          reward ~ {"step":1,"reward":1};{"step":2,"reward":2};{"step":1,"reward":3};{"step":2,"reward":4}
          acc    ~ step 1 acc 0.5;step 2 acc 4%
          acc    ~ !step 1;acc=5;!step 2;acc=4
          acc    ~ acc=5;acc=4
          """)
  void steps_that_cannot_be_compared_end_only_a_search_that_compares_them(
      String name, String output) {
    assertThat(read(name, output).reward()).isEqualTo(4);
    score = TrialSettings.Score.BEST;
    assertThat(read(name, output).endsSearch()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      textBlock =
          """
          ^ +all .* ([0-9.]+) ~ 0.927   ~ Class P loss;   all 453 0.901 0.927
          [(] *([0-9.]+)      ~ 71.1    ~ !loss: 100.0 (\033[32m 71.1\033[0m)
          x \u2502 ([^ ]+)    ~ 0.5     ~ x \u2502 Value;x \u2502 0.5
          is ([0-9.]+)        ~ 0.5     ~ It is 0.5.;loss=3;{"loss": 4};NaN loss
          x=(.*)              ~ 1200000 ~ x=900k;x=1.2M
          x=(.*)              ~ 9000    ~ {"open": 1,;x=9,000
          x=([0-9.]+)         ~ 1200    ~ x=900k;x=1.2M
          x=([0-9.]+)         ~ 2       ~ x=nan;y=inf x=2
          """)
  void only_its_pattern_gives_a_number(String pattern, double value, String output) {
    patterns.put("loss", LinePattern.of(pattern));
    Report result = read("loss", output);
    assertThat(result.reward()).isEqualTo(value);
    assertDoubt(result, null);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          x=([0-9.]+)  ~ only a part     ~ x=1e-05
          x=([0-9.]+)  ~ only a part     ~ x=9,000
          x.*([0-9.]+) ~ only a part     ~ x 0.927
          x=([0-9.]+)  ~ decimal comma   ~ x=0,91
          x=([0-9,]+)  ~ decimal comma   ~ x=0,91
          x=([0-9.]+)  ~ matches twice   ~ x=1 x=2
          x=(.*)       ~ a text in place ~ x=1;x=high
          x=([0-9.]+)  ~ and stderr      ~ x=1;!x=2
          """)
  void a_pattern_that_may_take_the_wrong_number_ends_the_search(
      String pattern, String reason, String output) {
    patterns.put("loss", LinePattern.of(pattern));
    Report result = read("loss", output);
    assertThat(result.endsSearch()).isTrue();
    assertThat(result.failure()).contains(reason);
  }

  @Test
  void a_pattern_for_digits_does_not_pass_over_nan() {
    patterns.put("loss", LinePattern.of("x=([0-9.]+)"));
    assertThat(read("loss", "x=1;x=nan").isInvalid()).isTrue();
  }

  @Test
  void a_pattern_that_finds_no_number_is_named_in_the_failure() {
    patterns.put("acc", LinePattern.of("x=(.*)"));
    assertThat(read("acc", "acc=1").failure())
        .contains("no line that matches the pattern \"x=(.*)\" of \"acc\"");
    assertThat(read("acc", "!x=high").failure()).endsWith("no number in the line: x=high");
    assertThat(read("acc", "x=1;x=inf").isInvalid()).isTrue();
  }

  @Test
  void a_pattern_does_not_backtrack() {
    patterns.put("acc", LinePattern.of("(?:a+)+(?:.*a){9}=([0-9]+)"));
    assertThat(read("acc", "a".repeat(50_000) + ";aaaaaaaaaa=2").reward()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "acc, 0 groups",
    "(?i)([a-\\x{2000}]), ignores case",
    "(a)(b), 2 groups",
    "(a, missing closing )",
    "(?<=a)(b), no lookaround",
    "(?:(a{1000}){1000}){1000}, too large"
  })
  void a_bad_pattern_is_rejected(String pattern, String message) {
    assertThatThrownBy(() -> LinePattern.of(pattern)).hasMessageContaining(message);
  }

  @Test
  void a_step_pattern_gives_the_curve_with_or_without_a_named_objective() {
    patterns.put("step", LinePattern.of("^\\[(\\d+)]"));
    for (Report result :
        List.of(
            read("acc", "[0]\tacc:1 step 70;[1]\tacc:2"),
            read("reward", "[0];{\"reward\": 1};[1];{\"reward\": 2}"))) {
      assertThat(result.course().orElseThrow().curve())
          .containsExactly(new Course.Point(0, 1), new Course.Point(1, 2));
      assertDoubt(result, null);
    }
  }

  @Test
  void steps_are_missed_only_if_a_setting_needs_them() {
    assertDoubt(read("acc", "acc=2;acc=1"), null);
    stepName = "epoch";
    assertDoubt(read("acc", "acc=2"), "no step \"epoch\"");
    patterns.put(stepName, LinePattern.of("Round (.)"));
    assertDoubt(read("acc", "epoch 1 acc=2"), "step-pattern found no step");
  }

  @Test
  void each_number_is_quoted_from_the_line_that_counts() {
    assertThat(read("reward", "{'loss': 3};{'loss': 2};!{'reward': 1}").remarks().quotesByName())
        .isEqualTo(Map.of("loss", "{'loss': 2}"));
    assertThat(
            read("acc", "x ".repeat(900) + "acc=2" + " y".repeat(900))
                .remarks()
                .quotesByName()
                .get("acc"))
        .contains("acc=2")
        .hasSizeLessThan(210);
    score = TrialSettings.Score.BEST;
    constraints = List.of(new Constraint("size", 0, 9));
    patterns.put("size", LinePattern.of("(.) weights"));
    assertThat(read("acc", "!5 weights;step 1 acc=2;step 2 acc=1").remarks().quotesByName())
        .isEqualTo(Map.of("acc", "step 1 acc=2", "size", "5 weights"));
  }

  @Test
  void texts_are_recorded_and_never_read_as_numbers() {
    for (String name : List.of("reward", "acc")) {
      Report result =
          read(
              name,
              "{\"%s\": 1, \"texts\": {\"a\": \"x\"}};!{\"texts\": {\"b\": \"y\"}};{\"texts\": {\"a\": \"acc=9, loss is nan\"}}"
                  .formatted(name));
      assertThat(result.reward()).isEqualTo(1);
      assertThat(result.remarks().textsByName())
          .isEqualTo(Map.of("a", "acc=9, loss is nan", "b", "y"));
    }
  }

  @Test
  void the_remarks_of_many_repeats_stay_small() {
    List<Report> all =
        read(
            "acc",
            "x ".repeat(100) + "acc=1;{\"texts\": {\"a\": \"" + "b".repeat(999) + "\"}}",
            200);
    assertDoubt(all.get(0), "a text was cut");
    assertThat(all.stream().map(Report::remarks).toList().toString()).hasSizeLessThan(50_000);
  }

  @Test
  void held_lines_that_are_only_matched_give_no_number_without_a_pattern() {
    score = TrialSettings.Score.BEST;
    constraints = List.of(new Constraint("size", 0, 9));
    patterns.put("size", LinePattern.of("size (\\d+)"));
    List<String> lines = new ArrayList<>();
    List.of("\0nas:hold", "step 1 acc 99 size 4", "size 5", "\0nas:match", "{\"acc\": 1}")
        .forEach(new HeldLines(lines::add));

    assertThat(read("acc", String.join(";", lines)).numbersByName())
        .isEqualTo(Map.of("acc", 1.0, "size", 5.0));
  }

  @Test
  void only_a_number_that_is_not_finite_makes_a_trial_invalid() {
    assertThat(
            List.of(
                read("acc", "acc=nan"),
                read("reward", "{\"loss\": Infinity, \"texts\": {\"why\": \"a > b\"}}")))
        .allMatch(Report::isInvalid);
    assertThat(List.of(read("acc", "done"), read("reward", "{\"loss\": \"low\"}")))
        .allMatch(Report::hasMalfunctioned);
  }
}
