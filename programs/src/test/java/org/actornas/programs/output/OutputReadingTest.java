package org.actornas.programs.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.programs.trial.Scoring;
import org.actornas.programs.trial.TrialSettings;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class OutputReadingTest {
  private static final Objective LOSS = new Objective("loss", Objective.Goal.MIN, -1);

  private final List<String> steps = new ArrayList<>();
  private final List<String> rejections = new ArrayList<>();
  private TrialSettings.Score score = TrialSettings.Score.LAST;
  private Objective main = new Objective("acc", Objective.Goal.MAX, -1);
  private List<Constraint> constraints = List.of();

  /** Lines that begin with {@code !} are on stderr. */
  private Report read(String... lines) {
    Objectives objectives = new Objectives(main, Objectives.Span.SEARCH, List.of(), constraints);
    String stepName = String.join(" ", lines).matches("(?i).*epoch\\b.*") ? "epoch" : "step";
    OutputReading reading =
        OutputReading.of(
            new Scoring(objectives, !main.measuresReward(), stepName, score),
            new EvaluationMethod.StepListener() {
              @Override
              public void reached(long step, Report result) {
                steps.add(step + ":" + result.reward());
              }

              @Override
              public void rejected(String reason) {
                rejections.add(reason);
              }
            });
    for (String line : lines) {
      (line.startsWith("!") ? reading.stderr() : reading.stdout())
          .readLine(line.replaceFirst("^!", ""));
    }
    return reading.result();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          epoch 3 acc=0.91                       | 0.91
          Acc: 91.2%                             | 91.2
          INFO:root:acc 0.5, train_acc 0.9       | 0.5
          The acc is -1.5e-3.                    | -0.0015
          acc = .5ms                             | 0.5
          acc: 1,234,567                         | 1234567
          acc: 1.1M                              | 1100000
          acc=3 k=5                              | 3
          acc: 12 MB                             | 12
          acc: 98/100 (98%)                      | 0.98
          {'acc': tensor(0.5, device='cuda:0')}  | 0.5
          {'acc': '0.5'}                         | 0.5
          {"acc": 0.5, "train": {"acc": 0.9}}    | 0.5
          {"message": "acc=0.5"}                 | 0.5
          """)
  void a_named_number_is_read_as_people_print_it(String line, double value) {
    assertThat(read("acc=7", line).number("acc")).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "val_acc=1",
        "train/acc: 1",
        "acc5=1",
        "saved m-acc=0.3.pt",
        "acc:  45%|##",
        "acc 10:30",
        "acc: [1, 2]",
        "acc info",
        "!acc=1"
      })
  void similar_text_replaces_no_number(String line) {
    assertThat(read("acc=7", line).reward()).isEqualTo(7);
  }

  @Test
  void a_name_may_have_blanks_or_be_a_path_in_an_object() {
    main = new Objective("val loss", Objective.Goal.MIN, -1);
    assertThat(read("val loss 2, train loss 1").reward()).isEqualTo(-2);
    main = new Objective("val.loss", Objective.Goal.MIN, -1);
    assertThat(read("{'val': {'loss': 2},", " 'epoch': 4}").reward()).isEqualTo(-2);
    assertThat(steps).containsExactly("4:-2.0");
  }

  @Test
  void numbers_come_from_different_lines_and_streams() {
    constraints = List.of(new Constraint("params", 0, 9), new Constraint("ms", 0, 9));
    assertThat(read("seed=1", "!params: 5", "acc=1 loss=2", "ms=3").numbersByName())
        .isEqualTo(Map.of("params", 5.0, "acc", 1.0, "loss", 2.0, "ms", 3.0));
    assertThat(read("acc=1 parameters=5").failure())
        .isEqualTo("The program printed no number \"params\", but \"acc\", \"parameters\"");
    assertThat(read("done").failure()).contains("no number \"acc\". Expected");
  }

  @Test
  void a_step_is_in_the_line_or_in_a_heading() {
    read("Namespace(epoch=9)", "acc=0", "Epoch 1/9", "acc=1", "Epoch [2/9] acc=2", "final acc=3");
    assertThat(steps).containsExactly("1:1.0", "2:2.0");
  }

  @Test
  void stderr_reports_steps_until_stdout_does() {
    read("!epoch 1 acc=1", "!epoch 2", "epoch 2 acc=2", "!epoch 3 acc=3");
    assertThat(steps).containsExactly("1:1.0", "2:2.0");
  }

  @Test
  void a_line_of_json_wins_over_text_unless_the_training_diverges() {
    String json = "{\"epoch\": 2, \"acc\": 1}";
    assertThat(read(json, "train acc=2").reward()).isEqualTo(1);
    assertThat(read(json, "acc=nan").failure()).contains("the acc NaN");
    score = TrialSettings.Score.BEST;
    assertThat(read("epoch 1 train acc=2", json).reward()).isEqualTo(1);
  }

  @Test
  void the_best_step_counts_with_its_own_numbers_and_those_of_the_end() {
    score = TrialSettings.Score.BEST;
    constraints = List.of(new Constraint("gap", 0, 5), new Constraint("ms", 0, 1));
    Report result =
        read("epoch 1 acc=3", "gap=1", "epoch 2 acc=4 gap=9", "epoch 3 acc=nan gap=2", "ms=7");
    assertThat(result.numbersByName())
        .isEqualTo(Map.of("epoch", 1.0, "acc", 3.0, "gap", 1.0, "ms", 7.0));
    assertThat(steps).containsExactly("1:3.0", "2:3.0", "3:3.0");
    assertThat(read("epoch 1 acc=3", "epoch 2 acc=4", "ms=7 gap=9").reward()).isEqualTo(4);
    assertThat(read("acc=3", "acc=2", "ms=7 gap=9").reward()).isEqualTo(3);
  }

  @Test
  void without_a_named_objective_only_objects_are_results() {
    main = Objective.REWARD;
    String[] lines = {
      "params=3", "{'epoch': 1, 'loss': 2}", "{'epoch': 2, 'loss': 3}", "epoch 3 loss=1"
    };
    assertThat(read(lines).numbersByName()).isEqualTo(Map.of("epoch", 2.0, "loss", 3.0));
    assertThat(steps).containsExactly("1:-2.0", "2:-3.0");
    score = TrialSettings.Score.BEST;
    constraints = List.of(new Constraint("params", 0, 9));
    assertThat(read(lines).reward()).isEqualTo(-2);
    assertThat(read(lines).number("params")).isEqualTo(3);
  }

  @Test
  void huge_lines_give_a_small_report() {
    String many =
        IntStream.range(0, 5000).mapToObj(i -> " n" + i + "=1").collect(Collectors.joining());
    Report result =
        read(
            "acc=" + "1".repeat(200_000),
            "acc" + " ".repeat(200_000) + "x",
            "a.".repeat(100_000),
            many + " acc=2");
    assertThat(result.reward()).isEqualTo(2);
    assertThat(result.numbers()).hasSize(100);
  }

  @Test
  void a_step_in_a_text_counts_when_it_is_finished() {
    score = TrialSettings.Score.BEST;
    read("Epoch 1/9", "train Acc: 9", "val Acc: 1", "Epoch 2 train acc=8", "val acc=2");
    assertThat(steps).containsExactly("1:1.0", "2:2.0");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          acc: 1, best acc: 2                     | 1
          best acc: 1;best acc: 2                 | 2
          epoch 1 loss 3 acc 2 lr 4               | 2
          {"epoch":1,"acc":1};Final: {"acc":2}    | 2
          {"acc":0};!acc=2                        | 0
          acc=512B                                | 512
          acc=1;acc=[2]                           | 2
          acc=1;Restoring best acc 3 epochs ago   | 1
          !Epoch 1;acc=1;!Epoch 2;acc=2           | 2
          """)
  void a_clear_output_is_not_rejected(String lines, double value) {
    assertThat(read(lines.split(";", -1)).reward()).isEqualTo(value);
    assertThat(rejections).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"acc=None", "acc=[nan]", "acc: [1, nan]", "{'acc': [nan]}"})
  void a_missing_value_outdates_an_earlier_one(String line) {
    assertThat(read("acc=1", line).failure()).contains("not a finite number");
  }

  @Test
  void a_diverged_loss_fails_although_the_best_step_counts() {
    main = Objective.REWARD;
    score = TrialSettings.Score.BEST;
    assertThat(read("{\"loss\":0.3}", "Loss is nan").failure()).contains("Loss is nan");
  }

  @Test
  void a_best_step_with_numbers_of_another_stream_is_rejected() {
    score = TrialSettings.Score.BEST;
    constraints = List.of(new Constraint("gap", 0, 5));
    read("epoch 1 acc=2", "!gap=1", "epoch 2 acc=1", "!gap=2");
    assertThat(rejections).singleElement().asString().contains("the best step");
  }

  @Test
  void a_name_keeps_a_word_such_as_train_or_val() {
    String line = "train loss: 0.47 | val loss: 0.78";
    assertThat(read(line).failure()).endsWith("but \"train loss\", \"val loss\"");
    main = new Objective("val loss", Objective.Goal.MIN, -1);
    assertThat(read(line).numbersByName()).isEqualTo(Map.of("train loss", 0.47, "val loss", 0.78));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Loss is nan",
        "NaN loss, stopping",
        "loss became inf",
        "non-finite loss",
        "{\"loss\": \"diverged\"}",
        "{\"loss\": 0,5}",
        "{'loss': <tf.Tensor: numpy=0.5>}",
        "OrderedDict([('loss', 0.5)])"
      })
  void a_loss_is_outdated_until_the_next_one_whether_or_not_it_is_named(String line) {
    for (Objective objective : List.of(Objective.REWARD, LOSS)) {
      main = objective;
      assertThat(read("{\"loss\": 0.3}", line).hasFailed()).isTrue();
      assertThat(read("!{\"loss\": 0.3}", "!" + line).hasFailed()).isTrue();
      assertThat(read("{\"loss\": 0.3}", line, "{\"loss\": 2}").reward()).isEqualTo(-2);
    }
  }

  @Test
  void a_sign_of_divergence_outdates_a_loss_in_a_text_but_fails_no_step() {
    main = LOSS;
    assertThat(read("epoch 1 loss=3", "NaN loss").failure()).contains("NaN loss");
    assertThat(steps).containsExactly("1:-3.0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"loss\": 2};{\"loss\": \"mse\", \"rate\": 1, \"epoch\": 9}",
        "{\"loss\": 2};{\"epoch\": [1, 2], \"loss\": [3, 2]}",
        "{\"loss\": 2};{\"reward\": null}",
        "loss: 2;[('loss', 2.0)]",
        "loss=3;acc=nan loss=2",
        "loss=2;no NaN loss seen",
        "loss=2;skipped 0 batches with NaN loss",
        "{\"loss\": 2};config: {'loss': 'mse'}",
        "loss=2;!NaN loss"
      })
  void log_messages_leave_a_named_loss(String lines) {
    main = LOSS;
    assertThat(read(lines.split(";", -1)).reward()).isEqualTo(-2);
  }

  @Test
  void a_diverged_loss_leaves_an_objective_of_another_name() {
    assertThat(read("{\"acc\": 1, \"loss\": 2}", "NaN loss").reward()).isEqualTo(1);
  }
}
