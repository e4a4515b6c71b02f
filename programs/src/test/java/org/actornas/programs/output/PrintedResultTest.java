package org.actornas.programs.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.actornas.programs.trial.Scoring;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class PrintedResultTest {
  private static final String EARLIER = "{\"loss\": 0.125}\n";

  @TempDir private Path folder;
  private final List<Long> steps = new ArrayList<>();

  private Report result(String output) throws IOException {
    OutputReading printed = OutputReading.of(Scoring.DEFAULT, (step, result) -> steps.add(step));
    new ProgramOutput(
            new ByteArrayInputStream(output.getBytes(StandardCharsets.UTF_8)),
            new OutputFile(folder.resolve("stdout.txt"), 1000),
            printed.stdout()::readLine)
        .run();
    return printed.result();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-01-02 10:00:00 [it's INFO] {main} {\"loss\": 0.5} (took 3 s)",
        "100%|#####| 9/9 [00:01]{\"loss\": 0.5}",
        "{\"loss\": 0.7}{\"loss\": 0.5}",
        "\uFEFF{\"loss\": 0.5}\r\n",
        "{\u001B[32m'loss'\u001B[0m: \u001B[1;36m0.5\u001B[0m}",
        "{\n  \"runs\": [\n    {\n      \"loss\": 9\n    }\n  ],\n  \"loss\": 0.5\n}",
        "{'best': True,\n 'loss': 0.5,\n 'name': \"it's } nan\",\n 'seed': None}",
        "{'loss': np.float64(0.5), 'spread': np.float32(nan), 'limit': -inf}",
        "{ loss: 0.5, nan: 1 }",
        "{'loss': 0.5, 'shape': (3, 4), 'one': (1,), 'ok': np.True_}",
        "{\n\u2502   'loss': 0.5\n}",
        "begin {\n  {\"loss\": 0.5}\n}",
        "sample {\"a {\"loss\": 0.5}",
        "{\"loss\": 0.9, \"acc\n {\"loss\": 0.5}",
        "{\"loss\": .5,}",
        "unbalanced {\n  {\"loss\": 0.5}",
        "unbalanced {\n{\"loss\": 0.5}"
      })
  void a_result_is_read_as_programs_print_it(String output) throws IOException {
    assertThat(result(EARLIER + output).reward()).isEqualTo(-0.5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"loss\": 0,5}",
        "{'loss': tensor(0.5, grad_fn=<NllLossBackward0>)}",
        "{\"loss\": }",
        "{'loss': <tf.Tensor: shape=(), dtype=float32, numpy=0.5>, 'epoch': 1}",
        "{'loss': Decimal('5e-1'), 'epoch': 1}",
        "{\"loss\": 0.5, \"accuracy\": 0.",
        "{\"loss\": 0.5, \"inner\": {\"loss\": 0.25}",
        "\"loss\": 0.5}"
      })
  void an_unreadable_result_fails_and_is_quoted(String line) throws IOException {
    assertThat(result(EARLIER + line + "\ndone\n").failure()).contains("cannot be read: " + line);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nan",
        "-nan",
        "NAN",
        "inf",
        "-inf",
        "+Inf",
        "None",
        "\"0.5\"",
        "'nan'",
        "'diverged'"
      })
  void a_result_that_is_no_finite_number_replaces_an_earlier_one(String value) throws IOException {
    assertThat(result(EARLIER + "INFO {\"loss\": " + value + "}").failure())
        .contains("which is not a finite number");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "final loss: 0.5",
        "Best 'loss': 0.25 at epoch 3",
        "settings: {'loss': L1Loss(), 'rate': 0.1}",
        "settings: {'loss': <function mse at 0x7f10>, 'rate': 0.1}",
        "    return {\"loss\": loss}",
        "settings: {'loss': 'mse', 'rate': 0.1}",
        "history: {'loss': [0.9, 0.5]}",
        "best_loss=inf, aux/loss: nan, loss: information",
        "{\"val_loss\": 0.5, \"note\": \"loss: 3\", \"inner\": {\"loss\": 0.5}}"
      })
  void other_output_leaves_the_result(String line) throws IOException {
    assertThat(result(EARLIER + line).reward()).isEqualTo(-0.125);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Loss is nan, stopping training",
        "Epoch 2: loss=inf",
        "NaN loss detected",
        "{'loss': [0.05, nan]}",
        "{\"final\": {\"loss\": NaN}}",
        "OrderedDict([('loss', 0.5)])"
      })
  void a_sign_of_divergence_outdates_the_result_until_the_next_one(String line) throws IOException {
    assertThat(result(EARLIER + line).failure()).contains(line);
    assertThat(result(EARLIER + line + "\n{\"loss\": 2}").reward()).isEqualTo(-2);
  }

  @Test
  void a_sign_of_divergence_may_have_colours() throws IOException {
    assertThat(result(EARLIER + "\u001B[31mLoss is nan\u001B[0m").failure())
        .contains("Loss is nan");
  }

  @Test
  void a_line_of_json_is_a_result_even_if_its_value_is_a_word() throws IOException {
    assertThat(result(EARLIER + "{\"loss\": \"diverged\"}").failure()).contains("diverged");
  }

  @Test
  void a_logged_loss_does_not_replace_a_printed_reward() throws IOException {
    assertThat(result("{\"reward\": 0.9}\n{'loss': 0.3, 'epoch': 3.0}").reward()).isEqualTo(0.9);
  }

  @Test
  void a_step_is_reported_in_any_form() throws IOException {
    result("INFO {'step': 1, 'loss': 0.5}\n{\n \"step\": 2,\n \"loss\": nan\n}\n");

    assertThat(steps).containsExactly(1L, 2L);
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"0.25, ", "\n  0.25,"})
  void a_long_result_is_read_up_to_the_limit_and_fails_beyond_it(String item) throws IOException {
    String form = EARLIER + "{\"predictions\": [%s 1], \"loss\": 0.5}";

    assertThat(result(form.formatted(item.repeat(100_000))).reward()).isEqualTo(-0.5);
    assertThat(result(form.formatted(item.repeat(400_000))).failure()).contains("at most 1 MiB");
  }

  @Test
  void a_result_is_found_after_any_amount_of_junk() throws IOException {
    String junk =
        "{".repeat(100_000) + "\n" + "{'" + "x\\n".repeat(300_000) + "\n" + ".".repeat(3_000_000);

    String escaped = "{\"m\": \"" + "\\\"a\\\": 1, ".repeat(100_000) + "\n";
    String objects = "{'a':1}".repeat(140_000) + "\n";

    assertThat(result(escaped + objects + junk + "{\"loss\": 0.5}").reward()).isEqualTo(-0.5);
  }
}
