package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.SearchRunner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Continues and extends studies of a tiny program. */
@Tag("integration")
class ExtendedStudyTest {
  @TempDir private Path folder;

  private List<String> arguments(String options) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("my.conf"),
            """
            nas {
              search-space.decisions = [{ name = a, min = 0, max = 99 }]
              evaluation { kind = command, command = [sh, -c, "echo loss={a}"] }
              evaluation.compare-from-step = ${nas.evaluation.repeats}
              evaluation.repeats = 1
              objectives = [{ name = loss, goal = min }]
              budget.evaluations = 2
              study.permutations = 9
            }
            """);
    List<String> words = new ArrayList<>(List.of("study", "--out=" + folder, "--run-id=s"));
    Stream.of(options.split(" "))
        .filter(word -> !word.isEmpty())
        .forEach(word -> words.add(word.equals("FILE") ? "--config=" + file : word));
    return words;
  }

  private Ended study(String options) throws IOException {
    return SmallSearch.plain(arguments(options).toArray(String[]::new));
  }

  private Ended succeed(String options) throws IOException {
    Ended ended = study(options);
    assertThat(ended.code()).as(ended.err()).isZero();
    return ended;
  }

  /** Runs a command in which every search fails at once. */
  private String failing(String options) throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
    SearchRunner runner =
        request -> {
          throw new SearchFailedException(SearchFailedException.Reason.SEARCH, "it broke");
        };
    int code = Nas.execute(runner, out, out, arguments(options).toArray(String[]::new));
    assertThat(code)
        .as(text.toString(StandardCharsets.UTF_8))
        .isEqualTo(ExitCode.SEARCH_FAILED.code());
    return text.toString(StandardCharsets.UTF_8);
  }

  /** The searches that a command tries. */
  private List<String> tried(String options) throws IOException {
    return failing(options)
        .lines()
        .filter(line -> line.contains(" failed; "))
        .map(line -> line.replaceFirst(" .*", ""))
        .toList();
  }

  /** The rows of the report, each with its number of seeds. */
  private List<String> rows() throws IOException {
    return Files.readAllLines(folder.resolve("s/figures/summary.csv")).stream()
        .skip(1)
        .map(row -> row.replaceFirst("(,\\d+),.*", "$1"))
        .toList();
  }

  @Test
  void a_list_that_a_command_omits_is_that_of_the_study() throws IOException {
    assertThat(tried("FILE --set study.seeds=8,9 --strategies random --seeds 3,4"))
        .containsExactly("random-3", "random-4");
    assertThat(tried("--strategies evolution")).containsExactly("evolution-3", "evolution-4");
    assertThat(tried("FILE --seed 5")).containsExactly("random-5", "evolution-5");
    assertThat(tried("--strategies random --seeds 6")).containsExactly("random-6");
    assertThat(tried("")).hasSize(7).doesNotContain("evolution-6");
  }

  @Test
  void a_further_key_runs_no_settings_that_the_study_has() throws IOException {
    failing("FILE --strategies random --vary evaluation.repeats=1,2");

    assertThat(tried("--vary budget.evaluations=2,3"))
        .containsExactly("random-evaluation.repeats-1-1", "random-budget.evaluations-3-1");
    assertThat(tried("--seeds 2")).hasSize(3);
  }

  @Test
  void the_advice_has_the_options_that_the_study_does_not_store() throws IOException {
    failing("FILE --strategies random");

    assertThat(failing("--no-training --set evaluation.attempts=7"))
        .contains(
            "nas study --run-id s --out "
                + folder
                + " --no-training --set nas.evaluation.attempts=7\n");
  }

  @Test
  void a_further_value_changes_what_follows_from_it_and_joins_the_earlier_rows() throws Exception {
    succeed("FILE --strategies random");
    succeed("--vary evaluation.repeats=2");

    assertThat(
            LifeCycle.stored(folder.resolve("s/random-evaluation.repeats-2-1"))
                .assigned("nas.evaluation.compare-from-step"))
        .isEqualTo("2");
    assertThat(rows())
        .containsExactly("random [evaluation.repeats = 1],1", "random [evaluation.repeats = 2],1");
  }

  @Test
  void a_study_without_a_record_finds_its_lists_in_its_folders() throws IOException {
    succeed("FILE --strategies random --seeds 4 --vary evaluation.attempts=1,2");
    Files.delete(folder.resolve("s/study.json"));

    assertThat(succeed("--strategies evolution").err()).contains("changes no other key");

    assertThat(folder.resolve("s/evolution-evaluation.attempts-2-4/run.json")).exists();
    assertThat(rows()).hasSize(4);
  }

  @Test
  void an_interrupted_study_without_a_record_gets_the_other_usual_strategies() throws IOException {
    failing("FILE --strategies random");
    Files.delete(folder.resolve("s/study.json"));

    assertThat(tried("")).containsExactly("random-1", "predictor-1", "enas-1", "enas-memory-1");
  }

  @ParameterizedTest
  @CsvSource({
    "\"random-1\", \"../up\", ../up",
    "\"random\", \"none\", no strategy",
    "[ 1 ], [ null ], seeds"
  })
  void a_damaged_record_is_reported_with_its_line(String right, String wrong, String words)
      throws IOException {
    failing("FILE --strategies random");
    Path file = folder.resolve("s/study.json");
    Files.writeString(file, Files.readString(file).replace(right, wrong));

    Ended ended = study("");

    assertThat(ended.code()).as(ended.err()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(ended.err()).contains(file + " can't be read: line ", words);
  }

  @Test
  void a_study_keeps_comparing_with_the_row_that_it_was_given() throws IOException {
    assertThat(study("FILE --strategies=random,evolution --against=enas").err())
        .contains("--against enas: the study has no such row", "random, evolution");
    assertThat(folder.resolve("s")).doesNotExist();

    var unused = succeed("FILE --strategies=random,evolution --against=evolution");
    unused = succeed("--strategies=predictor");

    assertThat(folder.resolve("s/figures/comparisons.csv"))
        .content()
        .contains("\npredictor,random,", "\npredictor,evolution,");
    assertThat(SmallSearch.plain("report", folder.resolve("s").toString()).out())
        .containsPattern("\\npredictor +\\S+ +evolution ");
  }

  @Test
  void a_rejected_extension_is_forgotten() throws IOException {
    var _ = succeed("FILE --strategies=random");
    PrintStream out =
        new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
    SearchRunner rejecting =
        request -> {
          throw new SearchFailedException(
              SearchFailedException.Reason.CONFIGURATION, "it does not fit");
        };

    assertThat(
            Nas.execute(rejecting, out, out, arguments("--strategies=enas").toArray(String[]::new)))
        .isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(succeed("").out()).doesNotContain("enas-1");
  }

  @Test
  void the_final_selection_does_not_split_the_row_of_a_program() throws IOException {
    var unused = succeed("FILE --strategies=evolution --seeds=1,2");
    Path older = folder.resolve("s/evolution-1/config.conf");
    assertThat(older).content().contains("proposals");
    Files.writeString(older, Files.readString(older).replaceAll(".*final-selection.*", ""));

    unused = succeed("");

    assertThat(folder.resolve("s/figures/summary.csv")).content().contains("\nevolution,2,");
  }

  @Test
  void a_key_that_an_older_study_did_not_set_is_no_variant() throws IOException {
    var unused = succeed("FILE --strategies=evolution --vary=evaluation.repeats=1,2");
    Files.delete(folder.resolve("s/study.json"));
    Path older = folder.resolve("s/evolution-evaluation.repeats-1-1/config.conf");
    Files.writeString(older, Files.readString(older).replaceAll(".*final-selection.*", ""));

    unused = succeed("");

    assertThat(folder.resolve("s/study.json"))
        .content()
        .contains("evaluation.repeats")
        .doesNotContain("final-selection");
  }
}
