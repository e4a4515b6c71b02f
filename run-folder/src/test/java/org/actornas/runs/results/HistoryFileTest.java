package org.actornas.runs.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Report.NamedNumber;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFileTest {
  private static final List<Object> ACTIVATIONS = List.of("tanh", "relu", "identity", "sigmoid");
  private static final SearchSpace CELLS =
      new SearchSpace(
          List.of(
              new Decision("act_0", ACTIVATIONS),
              new Decision("prev_1", List.of("node 0")),
              new Decision("act_1", ACTIVATIONS),
              new Decision("prev_2", List.of("node 0", "node 1")),
              new Decision("act_2", ACTIVATIONS)));
  private static final Trial FINITE = ResultLines.evaluated(Phase.CONTROLLER, 5, 123.5);
  private static final Trial INFINITE =
      ResultLines.evaluated(Phase.DERIVATION, 0, Double.POSITIVE_INFINITY);

  private static final SearchSpace CONDITIONAL =
      new SearchSpace(
          List.of(
              new Decision("layers", List.of(0, 1)),
              new Decision("units", List.of(8, 16), List.of(new Condition(0, Set.of(1)))),
              new Decision("rate", List.of(0.1, 0.3))));

  @TempDir Path folder;

  @Test
  void an_architecture_is_one_line_of_json() {
    assertThat(line(FINITE))
        .isEqualTo(
            """
            {"stage":"controller","epoch":2,"step":5,"decisions":[1,0,1,0,0],"perplexity":123.5,\
            "reward":0.5,"entropy":3.25,"worker":"worker-1","policy_version":7,\
            "weights_version":21,"time":"2026-01-02T03:04:05Z"}
            """);
  }

  @Test
  void a_perplexity_that_is_not_finite_is_a_string() {
    assertThat(line(INFINITE)).contains("\"perplexity\":\"Infinity\",");
    assertThat(line(ResultLines.evaluated(Phase.DERIVATION, 1, Double.NaN)))
        .contains("\"perplexity\":\"NaN\",");
  }

  @Test
  void a_history_comes_back_as_it_was_written() throws IOException {
    assertThat(read(line(FINITE) + line(INFINITE)))
        .isEqualTo(new RecordedLines<>(List.of(FINITE, INFINITE), false));
    assertThat(read("").lines()).isEmpty();
  }

  @Test
  void a_torn_last_line_is_left_out_and_reported() throws IOException {
    assertThat(read(line(FINITE) + line(INFINITE).stripTrailing()))
        .isEqualTo(new RecordedLines<>(List.of(FINITE), true));
  }

  @Test
  void a_line_with_a_missing_key_or_an_impossible_cell_is_named() {
    assertThatThrownBy(() -> read(line(FINITE) + "{\"stage\":\"controller\"}\n" + line(FINITE)))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("history.jsonl is damaged: line 2: ")
        .hasMessageContaining("'epoch'");
    assertThatThrownBy(() -> read(line(FINITE).replace("[1,0,1,0,0]", "[1,1,1,0,0]")))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("line 1: ");
  }

  @Test
  void a_timeout_is_read_from_its_key_or_from_the_sentence_of_an_earlier_release()
      throws IOException {
    Duration limit = Duration.ofMillis(1500);
    String sentence =
        "The program was killed because it ran longer than 1.5 s, the evaluation.timeout.";
    StringBuilder text = new StringBuilder();
    for (Report report :
        List.of(
            Report.failed("late").timedOut(limit),
            Report.failed(sentence),
            Report.failed("The evaluator was interrupted because it ran longer than 1.5 s"),
            Report.failed("stderr.txt ends with: " + sentence))) {
      text.append(line(byProgram(Architecture.of(0, 0, 1), report), CONDITIONAL));
    }

    assertThat(text).containsOnlyOnce("\"timeout_seconds\":1.5");
    assertThat(read(text.toString(), CONDITIONAL).lines())
        .extracting(trial -> trial.result().timeout().orElse(Duration.ZERO))
        .containsExactly(limit, limit, limit, Duration.ZERO);
  }

  @Test
  void a_decision_that_is_not_made_is_null_and_a_failed_program_has_a_reason() throws IOException {
    Trial failed =
        byProgram(
            Architecture.of(0, 0, 1), new Report(Double.NaN, List.of(), "exit code 1").asLast());
    Trial succeeded =
        byProgram(
            Architecture.of(1, 0, 1), Report.of(0.5, List.of(new NamedNumber("failure", 0.1))));

    assertThat(line(failed, CONDITIONAL))
        .contains(
            "\"decisions\":[0,null,1],\"choices\":{\"layers\":0,\"rate\":0.3},\"reward\":\"NaN\",",
            "\"failure\":\"exit code 1\",\"stopped\":true}");
    assertThat(line(succeeded, CONDITIONAL))
        .contains("\"decisions\":[1,0,1],")
        .endsWith("\"time\":\"2026-01-02T03:04:05Z\"}\n");
    String text = line(failed, CONDITIONAL) + line(succeeded, CONDITIONAL);
    assertThat(read(text, CONDITIONAL).lines()).containsExactly(failed, succeeded);
    assertThat(read(text.replace("null", "0"), CONDITIONAL).lines())
        .as("as earlier versions wrote it")
        .containsExactly(failed, succeeded);
    assertThatThrownBy(
            () ->
                read(
                    text.replace("[1,0,1]", "[1,null,1]").replace("choices", "other"), CONDITIONAL))
        .hasMessageContaining("line 2: lacks the decision units");
  }

  @Test
  void the_line_of_another_objective_has_choices_numbers_and_the_version_of_the_weights()
      throws IOException {
    Objective error = new Objective("error", Objective.Goal.MIN, 3);
    Trial trial =
        new Trial(
            FINITE.position(), Architecture.of(0, 0, 1), error.report(0.25, 4), FINITE.origin());

    String line = line(trial, CONDITIONAL, new Objectives(error, Objectives.Span.STAGE));

    assertThat(line)
        .contains(
            "\"choices\":{\"layers\":0,\"rate\":0.3},\"reward\":4.0,\"numbers\":{\"error\":0.25},")
        .doesNotContain("perplexity");
    assertThat(read(line, CONDITIONAL).lines()).containsExactly(trial);
  }

  @Test
  void a_line_keeps_remarks_and_an_invalid_combination() throws IOException {
    Remarks remarks =
        Remarks.of(
            List.of("why"), Map.of("a", "x\ny"), Map.of("loss", "loss=inf"), Map.of("time", "ms"));
    Trial trial =
        byProgram(
            Architecture.of(0, 0, 1),
            Report.failed("inf").asInvalid().with(new Course(1, 2, List.of(), "", remarks)));

    assertThat(read(line(trial, CONDITIONAL), CONDITIONAL).lines()).containsExactly(trial);
  }

  @Test
  void a_program_may_report_a_perplexity() throws IOException {
    Trial trial = byProgram(Architecture.of(0, 0, 1), Objective.PERPLEXITY.report(90, -90));

    assertThat(line(trial, CONDITIONAL))
        .contains("\"numbers\":{\"perplexity\":90.0}")
        .doesNotContain("weights_version");
    assertThat(read(line(trial, CONDITIONAL), CONDITIONAL).lines()).containsExactly(trial);
  }

  private static Trial byProgram(Architecture architecture, Report report) {
    return new Trial(
        new Trial.Position(Phase.CONTROLLER, 1, 0),
        architecture,
        report,
        new Trial.Origin(1.5, "worker-1", 3, 0));
  }

  private RecordedLines<Trial> read(String text) throws IOException {
    return read(text, CELLS);
  }

  private RecordedLines<Trial> read(String text, SearchSpace space) throws IOException {
    return HistoryFile.read(Files.writeString(folder.resolve("history.jsonl"), text), space);
  }

  private static String line(Trial line) {
    return line(line, CELLS, Objectives.PERPLEXITY);
  }

  private static String line(Trial line, SearchSpace space) {
    return line(line, space, Objectives.REWARD);
  }

  private static String line(Trial line, SearchSpace space, Objectives objectives) {
    return new String(
        HistoryFile.line(line, space, objectives, ResultLines.TIME), StandardCharsets.UTF_8);
  }

  private static SearchSpace from(int min) {
    return new SearchSpace(
        List.of(
            new SearchSpace.Decision("x", NumberRange.integer(min, 9, false), List.of()),
            new SearchSpace.Decision("y", min < 5 ? List.of("a", "b") : List.of("b"))));
  }

  @Test
  void a_line_keeps_its_choices_in_a_wider_space(@TempDir Path run) throws IOException {
    Trial first = byProgram(Architecture.of(0, 0), Report.of(1, List.of()));
    Path file = Files.writeString(run.resolve("h"), line(first, from(5)) + line(first, from(2)));

    assertThat(HistoryFile.read(file, from(2)).lines())
        .map(Trial::architecture)
        .containsExactly(Architecture.of(3, 1), Architecture.of(0, 0));
    assertThat(HistoryFile.end(file, any -> true)).map(Trial::architecture).doesNotHaveDuplicates();
  }

  @Test
  void a_cell_with_a_further_number_keeps_the_key_of_its_perplexity() throws IOException {
    Objectives both =
        new Objectives(
            Objective.PERPLEXITY,
            Objectives.Span.STAGE,
            List.of(),
            List.of(new Constraint("us", 0, 9)));
    Trial timed =
        FINITE.with(
            Report.of(0.5, List.of(new NamedNumber("perplexity", 3), new NamedNumber("us", 7))));
    String line =
        new String(HistoryFile.line(timed, CELLS, both, Instant.EPOCH), StandardCharsets.UTF_8);

    assertThat(line).contains("],\"perplexity\":3.0,\"reward\":0.5,\"numbers\":{");
    assertThat(read(line).lines()).containsExactly(timed);
  }
}
