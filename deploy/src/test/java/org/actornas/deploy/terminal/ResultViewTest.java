package org.actornas.deploy.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunState;
import org.actornas.runs.Snapshots;
import org.actornas.runs.Summary;
import org.actornas.search.text.Style;
import org.actornas.text.corpus.TextIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultViewTest {
  private static final int NEXT = 4;

  /** A tuning whose trials are all on the front. */
  static Summary tuning(int decisions, int trials, List<Diagnostic> diagnostics) {
    List<Trial> history =
        IntStream.range(0, trials)
            .mapToObj(
                step ->
                    new Trial(
                        new Trial.Position(Phase.CONTROLLER, 1, step),
                        Architecture.of(
                            IntStream.range(0, decisions)
                                .map(bit -> bit < 8 ? (step >> bit) & 1 : 0)
                                .toArray()),
                        Report.of(
                            -step,
                            Report.NamedNumber.all(
                                Map.of("loss", step + 0.5, "size", 100.0 - step))),
                        new Trial.Origin(0, "w", 0, 0)))
            .toList();
    RunSnapshot result =
        Snapshots.of(
            RunState.FINISHED,
            1,
            history,
            "evaluation.kind=command",
            "evaluation.command=[train]",
            "objectives=[{name=loss,goal=min},{name=size,goal=min}]",
            IntStream.range(0, decisions)
                .mapToObj("{name=decision_%d,choices=[small,large]}"::formatted)
                .collect(Collectors.joining(",", "search-space.decisions=[", "]")));
    return new Summary(
        new Summary.Run("a", 1, true, Path.of("runs/a"), Map.of()),
        result,
        Summary.Samples.of(result),
        new Summary.Cost(Map.of(), Map.of()),
        diagnostics);
  }

  @ParameterizedTest
  @CsvSource({"6, 40, 1", "100, 40, 2", "100, 40, 25"})
  void a_large_result_fits_the_screen_and_says_what_it_leaves_out(
      int decisions, int trials, int warnings) {
    Summary summary =
        tuning(
            decisions,
            trials,
            IntStream.range(0, warnings)
                .mapToObj(
                    i ->
                        Diagnostic.warning("trial-doubtful", "Cause " + i + " and more".repeat(15)))
                .toList());

    List<String> lines = ResultView.lines(summary, Style.PLAIN.withWidth(200), NEXT);

    assertThat(lines).hasSizeLessThanOrEqualTo(30 - NEXT).allMatch(line -> line.length() <= 100);
    assertThat(String.join("\n", lines))
        .containsSubsequence("decision_0", "0.5000", "warning: Cause " + Math.min(3, warnings - 1))
        .containsAnyOf("more lines, which nas show has", "of 40 shown");
  }

  @Test
  void a_long_front_yields_to_the_choices_and_keeps_both_ends() {
    assertThat(String.join("\n", ResultView.lines(tuning(6, 40, List.of()), Style.PLAIN, NEXT)))
        .contains("decision_5            small", "\n  0.5000 ", "\n  39.50 ");
  }

  @Test
  void a_small_result_is_whole_but_for_minor_notes() {
    Summary summary =
        tuning(
            2,
            3,
            List.of(
                Diagnostic.note("trend", "It rose."),
                Diagnostic.note("trials-invalid", "One is invalid.")));

    assertThat(String.join("\n", ResultView.lines(summary, Style.PLAIN, NEXT)))
        .contains("decision_1            small", "2.500", "note: One is invalid.")
        .doesNotContain("...", "It rose");
  }

  @Test
  void a_cut_line_keeps_whole_numbers() {
    assertThat(WordWrap.cut("chosen model  0.25  123456789", 28))
        .isEqualTo("chosen model  0.25 ...");
  }

  @Test
  void many_warnings_do_not_hide_that_a_model_contains_its_text() {
    List<Diagnostic> all =
        new ArrayList<>(
            Collections.nCopies(40, Diagnostic.warning("trial-doubtful", "It overfits.")));
    all.add(TextIndex.note());

    assertThat(ResultView.lines(tuning(6, 40, all), Style.PLAIN, NEXT))
        .hasSizeLessThanOrEqualTo(30 - NEXT)
        .anyMatch(line -> line.contains("The model contains its training text"));
  }
}
