package org.actornas.deploy.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.actornas.runs.results.Metric;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.text.Style;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProgressViewTest {
  private static final Progress START = ExampleProgress.START;
  private static final Progress MIDDLE = ExampleProgress.middle(7);

  @Test
  void a_value_that_fills_its_column_does_not_touch_the_next() {
    FittedLine line = new FittedLine(new Style(96, false, false));
    List.of("a", "b").forEach(name -> line.field(name, "2,000/10,000", 5, text -> text));

    assertThat(line).hasToString("a 2,000/10,000 b 2,000/10,000");
  }

  @Test
  void a_block_has_its_values_in_columns() {
    assertThat(ProgressView.block(MIDDLE, null, new Style(96, false, false)))
        .containsExactly(
            "epoch 7/15  controller     ##############----------------  48 %  96/200  eta 2m 41s",
            "perplexity  mean 61.32         minibatch best 48.20     reward 1.304       baseline 1.281",
            "controller  entropy 28.40      recon 1.234        buffer 2,000/9,999 policy loss -0.250",
            "machine     workers 2/3 busy   tokens/s 41.2k     elapsed 1m 20s");
  }

  @Test
  void another_objective_is_shown_with_its_own_name_and_format() {
    Objectives error =
        new Objectives(new Objective("error", Objective.Goal.MIN, 3), Objectives.Span.STAGE);
    List<Report.NamedNumber> metrics =
        Report.NamedNumber.all(Map.of("mean_error", 0.25, "best_error", 0.125));
    Progress now =
        new Progress(
            new Standing(1, 2, "controller", 1, 2, 4, 0, error, metrics),
            Duration.ZERO,
            null,
            1,
            1,
            0);
    List<String> block = ProgressView.block(now, null, new Style(96, false, false));

    assertThat(block.get(1)).startsWith("error       mean 0.250         minibatch best 0.125");
    assertThat(block.get(3)).doesNotContain("tokens");
    assertThat(ProgressView.caption(now))
        .startsWith("Error of the architectures of each epoch, with shared weights");
    assertThat(ProgressView.heading(now, ProgressView.columns(now, 200)))
        .startsWith("  epoch  mean error  best error");
  }

  @Test
  void an_unknown_number_is_a_hyphen_and_a_missing_buffer_is_left_out() {
    List<String> block = ProgressView.block(START, null, new Style(90, false, false));

    assertThat(block.get(0)).endsWith("0 %  0/300");
    assertThat(block.get(1)).contains("mean - ", "minibatch best - ", "reward - ", "baseline -");
    assertThat(block.get(2)).isEqualTo("controller  entropy -          policy loss -");
  }

  @Test
  void the_means_of_the_last_epoch_are_shown_dim_until_there_are_new_ones() {
    List<String> block = ProgressView.block(START, MIDDLE, new Style(90, true, false));

    assertThat(block.get(1)).contains("\033[2m61.32\033[0m", "\033[2m1.304\033[0m");
    assertThat(block.get(2)).contains("\033[2m28.40\033[0m");
    assertThat(ProgressView.block(MIDDLE, MIDDLE, new Style(90, true, false)).get(1))
        .doesNotContain("\033[2m61.32");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 11, 20, 37, 40, 60, 79, 80, 200})
  void no_line_is_wider_than_the_terminal(int width) {
    assertThat(ProgressView.block(MIDDLE, null, new Style(width, false, true)))
        .hasSize(4)
        .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(width));
  }

  @Test
  void colours_change_nothing_but_colours() {
    List<String> plain = ProgressView.block(MIDDLE, null, new Style(80, false, true));
    List<String> coloured = ProgressView.block(MIDDLE, null, new Style(80, true, true));

    assertThat(coloured).isNotEqualTo(plain);
    assertThat(coloured.stream().map(line -> line.replaceAll("\033\\[\\d*m", "").stripTrailing()))
        .containsExactlyElementsOf(plain);
  }

  @Test
  void the_row_of_an_epoch_is_aligned_with_the_heading() {
    assertThat(rows(80))
        .containsExactly(
            "  epoch  mean ppl  best ppl  entropy  reward  baseline  recon  buffer     time",
            "   7/15     61.32     48.20    28.40   1.304     1.281  1.234   2,000   1m 20s")
        .allSatisfy(line -> assertThat(line).hasSize(78));
  }

  @Test
  void a_narrow_terminal_has_fewer_columns() {
    assertThat(rows(60))
        .containsExactly(
            "  epoch  mean ppl  best ppl  entropy  reward     time",
            "   7/15     61.32     48.20    28.40   1.304   1m 20s");
  }

  private static List<String> rows(int width) {
    List<Metric> columns = ProgressView.columns(MIDDLE, width);
    return List.of(ProgressView.heading(MIDDLE, columns), ProgressView.row(MIDDLE, columns));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 9})
  void a_program_has_trials_and_the_columns_of_a_buffer_only_with_one(int capacity) {
    Progress now =
        new Progress(
            new Standing(1, 2, "derivation", 1, 2, 4, capacity, Objectives.REWARD, List.of()),
            Duration.ZERO,
            null,
            1,
            1,
            0);

    assertThat(ProgressView.block(now, null, new Style(96, false, false)).get(0))
        .startsWith("epoch 1/2   trials ");
    assertThat(ProgressView.columns(now, 200))
        .endsWith(capacity > 0 ? Metric.BUFFER_SIZE : Metric.MEAN_ENTROPY);
  }
}
