package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a study that varies a key, and reads its report. */
@Tag("integration")
class AblationTest {
  @TempDir static Path folder;
  private static Ended first;

  private static Ended study(String id, String options) throws IOException {
    return SmallSearch.nas(
        folder,
        "study",
        ("--no-training --set study.retrained-cells=0 --run-id " + id + " " + options).split(" "));
  }

  @BeforeAll
  static void study() throws IOException {
    first =
        study(
            "s",
            "--set study.strategies=random,enas,darts,darts-mixture --set study.seeds=7 --vary policy.temperature=1,4");
    assertThat(first.code()).as(first.err()).isZero();
  }

  private static List<String> csv(String name) throws IOException {
    return Files.readAllLines(folder.resolve("s/figures/" + name + ".csv"));
  }

  @Test
  void each_variant_has_a_row_that_names_it() throws IOException {
    assertThat(csv("summary").stream().skip(1).map(row -> row.split(",")[0]))
        .containsExactly(
            "random",
            "enas [policy.temperature = 1.0]",
            "enas [policy.temperature = 4.0]",
            "darts",
            "darts-mixture");
    assertThat(csv("settings"))
        .containsExactly(
            "Run,policy.temperature",
            "random-7,",
            "enas-policy.temperature-1-7,1.0",
            "enas-policy.temperature-4-7,4.0",
            "darts-7,",
            "darts-mixture-7,");
  }

  @ParameterizedTest
  @CsvSource({"darts-7", "darts-mixture-7", "enas-policy.temperature-4-7"})
  void the_probabilities_of_a_decision_are_named_and_add_up_to_one(String run) throws IOException {
    List<String[]> rows =
        csv("data/choices").stream()
            .filter(row -> row.startsWith(run + ",") && row.contains(",7,act_1,"))
            .map(row -> row.split(","))
            .toList();

    assertThat(rows)
        .extracting(row -> row[4])
        .containsExactly("tanh", "relu", "identity", "sigmoid");
    assertThat(rows.stream().mapToDouble(row -> Double.parseDouble(row[5])).sum())
        .isCloseTo(1, within(1e-5));
    assertThat(rows.stream().map(row -> row[5]).distinct()).hasSizeGreaterThan(1);
  }

  @ParameterizedTest
  @CsvSource({"epochs", "samples", "argmax-probabilities", "hidden-states", "table1"})
  void the_data_behind_the_figures_is_there_for_each_run(String name) throws IOException {
    List<String> rows = csv("data/" + name);
    int columns = rows.get(0).split(",").length;

    assertThat(rows).allMatch(row -> row.split(",", -1).length == columns);
    assertThat(rows.stream().skip(1).map(row -> row.split(",")[0]).distinct()).hasSize(5);
  }

  @Test
  void only_a_policy_network_has_final_hidden_states() throws IOException {
    assertThat(csv("data/hidden-states"))
        .filteredOn(row -> row.contains(",final,"))
        .isNotEmpty()
        .allMatch(row -> row.startsWith("enas-"));
  }

  @Test
  void a_study_continues_with_the_settings_that_its_variants_need() throws IOException {
    String vary = "--set study.strategies=random --set study.vary=[\"model.optimizer=sgd,adam\"]";
    assertThat(study("adam", vary + " --set search.learning-rate.initial=0.01").code()).isZero();

    Ended again = study("adam", "--seeds 1");

    assertThat(again.code()).as(again.err()).isZero();
    assertThat(again.out()).contains("2/2", "already complete");
  }

  @Test
  void the_recipe_is_printed_once() {
    assertThat(first.err()).containsOnlyOnce("recipe fixed:");
  }

  @Test
  void a_varied_key_without_effect_is_named() throws IOException {
    Ended ended = study("idle", "--strategies random --vary corpus.documents=true,false");

    assertThat(ended.err()).containsOnlyOnce("corpus.documents: no effect");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "validate --strategy=example.Missing|3|there is no such class",
        "doctor --strategy=example.Missing|6|there is no such class",
        "validate --set=run.strategy-class=example.Missing --strategy=enas|0|is correct",
        "validate --recipe=fixed --strategy=darts-mixture --set=constraints=[{name=microseconds_per_token,max=9}]|3|knows no time"
      })
  void a_strategy_is_checked_without_a_search(String line, int code, String words) {
    Ended ended = SmallSearch.plain((line + " --data=glosses").split(" "));

    assertThat(ended.out() + ended.err()).contains(words);
    assertThat(ended.code()).isEqualTo(code);
  }

  @Test
  void variants_with_other_search_spaces_get_a_report_each() throws IOException {
    Ended ended = study("nodes", "--strategies random --vary search-space.nodes=2,3");

    assertThat(ended.code()).as(ended.err()).isZero();
    assertThat(folder.resolve("nodes/report-1/report.html")).content().contains("cell of 2 nodes");
    assertThat(folder.resolve("nodes/report-2/report.html")).content().contains("cell of 3 nodes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--vary policy.temperature=1,hot|--vary policy.temperature=hot",
        "--vary policy.temprature=1,2|policy.temperature",
        "--strategies random --vary policy.temperature=1,2|no strategy of the study reads policy.temperature",
        "--strategies random,example.Missing|there is no such class",
        "--strategies random,java.lang.String|does not implement org.actornas.api.Strategy"
      })
  void a_mistake_is_found_before_the_first_search(String options, String words) throws IOException {
    Ended ended = study("wrong", options);

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err()).contains(words);
    assertThat(folder.resolve("wrong")).doesNotExist();
  }
}
