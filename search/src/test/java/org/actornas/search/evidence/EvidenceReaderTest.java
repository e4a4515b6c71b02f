package org.actornas.search.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.actornas.analysis.evidence.ControllerTrace;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.measure.MeasureSettings;
import org.actornas.analysis.measure.StudyFindings;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.UnreadableRunException;
import org.actornas.search.SmallRuns;
import org.actornas.search.config.Runs;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads intact and damaged run folders of a tiny search. */
class EvidenceReaderTest {
  @TempDir static Path shared;
  private static Path whole;
  private static Path byProgram;

  @TempDir Path folder;
  private Path run;
  private final List<String> warnings = new ArrayList<>();

  @BeforeAll
  static void search() throws IOException {
    whole = SmallRuns.run(shared, "enas-memory");
    byProgram = SmallRuns.runByProgram(shared);
  }

  @BeforeEach
  void copy() throws IOException {
    run = SmallRuns.copy(whole, folder.resolve("run"));
  }

  @Test
  void a_run_is_read_with_the_states_and_probabilities_of_its_policy() throws Exception {
    RunEvidence evidence = read();

    assertThat(evidence.strategy()).isEqualTo("enas-memory");
    assertThat(evidence.seed()).isEqualTo(1);
    assertThat(evidence.epochs()).hasSize(2);
    assertThat(evidence.candidates()).hasSize(SmallRuns.CANDIDATES);
    assertThat(evidence.traces().trained().architectures())
        .isEqualTo(evidence.candidates().stream().map(Trial::architecture).toList());
    assertThat(evidence.traces().untrained().size()).isEqualTo(SmallRuns.CANDIDATES);
    assertThat(evidence.traces().trained().finalHidden()[0]).hasSize(SmallRuns.HIDDEN);
    assertThat(evidence.traces().trained().argmaxProbabilities()[0]).hasSize(5);
    assertThat(evidence.traces().trained().finalHidden())
        .isNotEqualTo(evidence.traces().untrained().finalHidden());
    assertThat(evidence.retrained()).isEmpty();
    assertThat(evidence.additions().fullTraining()).contains(ReportAdditions.FullTraining.NOT_YET);
    assertThat(evidence.search().provenance().facts()).containsEntry("seed", "1");
    assertThat(warnings).isEmpty();
    assertThat(StudyFindings.of(List.of(evidence), new MeasureSettings(9, 1)).runs()).hasSize(1);
  }

  @Test
  void a_finalist_with_fewer_decisions_is_the_winner_but_has_no_state() throws Exception {
    Path history = run.resolve("history.jsonl");
    List<String> lines = new ArrayList<>(Files.readAllLines(history));
    lines.add(
        lines
            .get(lines.size() - 1)
            .replace("derivation", "finals")
            .replaceFirst("\\[[^]]*]", "[1,0,2]"));
    Files.write(history, lines);

    RunEvidence evidence = read();

    assertThat(evidence.winner().orElseThrow().text()).isEqualTo("1 0 2");
    assertThat(evidence.traces().trained().size()).isEqualTo(SmallRuns.CANDIDATES);
  }

  @Test
  void copies_of_a_candidate_become_one_with_one_state() throws Exception {
    Path history = run.resolve("history.jsonl");
    String cell = "\"decisions\":" + List.of(read().candidates().get(0).architecture());
    List<String> lines = new ArrayList<>();
    for (String line : Files.readAllLines(history)) {
      lines.add(
          line.contains("\"derivation\"")
              ? line.replaceFirst(
                  "\"decisions\":\\[[^]]*]", cell.replace(", ", ",").replace(" ", ","))
              : line);
    }
    Files.writeString(history, String.join("\n", lines) + "\n");

    RunEvidence evidence = read();

    assertThat(evidence.candidates()).hasSize(1);
    assertThat(evidence.trials(Phase.DERIVATION)).hasSize(SmallRuns.CANDIDATES);
    assertThat(evidence.traces().trained().size()).isEqualTo(1);
    assertThat(StudyFindings.of(List.of(evidence), new MeasureSettings(9, 1)).verdict())
        .anyMatch(sentence -> sentence.contains("candidates are the same cell"));
  }

  @Test
  void a_run_of_an_earlier_version_has_no_shares_of_unknown_words() throws Exception {
    Path facts = run.resolve("run.json");
    String text = Files.readString(facts);
    String earlier = text.replaceFirst("(?s),\\s*\"unknown_words\" : \\{.*?}", "");
    assertThat(earlier).isNotEqualTo(text);
    Files.writeString(facts, earlier);

    assertThat(read().search().provenance().facts())
        .containsEntry("unknown words (train / valid / test)", "- / - / -");
  }

  @Test
  void cells_that_were_trained_from_scratch_come_back() throws Exception {
    Path history = run.resolve("history.jsonl");
    String first =
        Files.readAllLines(history).stream()
            .filter(line -> line.contains("\"derivation\""))
            .findFirst()
            .orElseThrow();
    String retrained =
        first
            .replace("derivation", "retraining")
            .replaceFirst("\"perplexity\":[^,]*", "\"perplexity\":12.5");
    Files.writeString(history, retrained + "\n", StandardOpenOption.APPEND);

    RunEvidence evidence = read();
    Trial candidate = evidence.candidates().get(0);
    assertThat(evidence.retrained())
        .extracting(Trial::architecture, evidence::sharedValue, evidence::value)
        .containsExactly(tuple(candidate.architecture(), evidence.value(candidate), 12.5));
  }

  @Test
  void an_incomplete_last_line_of_the_history_is_left_out_with_a_warning() throws Exception {
    Path history = run.resolve("history.jsonl");
    String text = Files.readString(history);
    Files.writeString(history, text.substring(0, text.length() - 7));

    assertThat(read().candidates()).hasSize(SmallRuns.CANDIDATES - 1);
    assertThat(warnings)
        .anySatisfy(warning -> assertThat(warning).contains("the last line is incomplete"));
  }

  @Test
  void a_run_that_was_stopped_is_rejected() throws IOException {
    Path facts = run.resolve("run.json");
    Files.writeString(
        facts, Files.readString(facts).replace("\"complete\" : true", "\"complete\" : false"));

    assertThatItIsRejected("the run was stopped after 2 epochs");
  }

  @Test
  void a_history_without_candidates_is_rejected() throws IOException {
    Files.writeString(run.resolve("history.jsonl"), "");

    assertThatItIsRejected("history.jsonl has no candidates");
  }

  @Test
  void a_programs_policy_is_traced_on_its_trials_without_inactive_decisions() throws Exception {
    run = byProgram;

    RunEvidence evidence = read();

    ControllerTrace trace = evidence.traces().trained();
    assertThat(trace.architectures())
        .isEqualTo(evidence.trials().stream().map(Trial::architecture).distinct().toList())
        .anyMatch(one -> one.decision(0) == 0);
    for (int i = 0; i < trace.size(); i++) {
      assertThat(Double.isNaN(trace.argmaxProbabilities()[i][1]))
          .isEqualTo(trace.architectures().get(i).decision(0) == 0);
    }
  }

  @Test
  void a_programs_run_without_its_policy_is_read_with_a_warning() throws Exception {
    run = SmallRuns.copy(byProgram, folder.resolve("program"));
    Files.delete(run.resolve("checkpoints").resolve("policy.json"));

    assertThat(read().traces()).isEqualTo(RunEvidence.Traces.NONE);
    assertThat(warnings).singleElement().asString().contains("policy.json is missing");
  }

  @Test
  void runs_of_different_problems_or_corpora_are_not_compared() throws IOException {
    Path facts = run.resolve("run.json");
    Files.writeString(facts, Files.readString(facts).replace("\"hash\" : \"", "\"hash\" : \"0"));
    EvidenceReader reader = new EvidenceReader(warnings::add);

    assertThatThrownBy(() -> ComparedRuns.read(List.of(whole, byProgram), Runs.PLANS, reader))
        .hasMessage(
            "runs with different evaluations can't be compared: %s has shared weights, %s has a program",
            whole, byProgram);
    assertThatThrownBy(() -> ComparedRuns.read(List.of(whole, run), Runs.PLANS, reader))
        .hasMessageStartingWith("runs with different corpora can't be compared");
  }

  @Test
  void a_missing_file_is_named() throws IOException {
    Files.delete(run.resolve("epochs.csv"));
    assertThatItIsRejected("epochs.csv is missing");

    Files.delete(run.resolve("checkpoints").resolve("policy.json"));
    assertThatItIsRejected("policy.json is missing");

    Files.delete(run.resolve("run.json"));
    assertThatItIsRejected("it has no run.json");

    run = folder.resolve("nothing");
    assertThatItIsRejected("the folder does not exist");
  }

  private void assertThatItIsRejected(String reason) {
    assertThatThrownBy(this::read)
        .isInstanceOf(UnreadableRunException.class)
        .hasMessageContaining(reason);
  }

  private RunEvidence read() throws UnreadableRunException {
    return new EvidenceReader(warnings::add).read(Runs.at(run));
  }
}
