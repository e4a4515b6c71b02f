package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.actornas.search.StoredRuns;
import org.actornas.search.lifecycle.FolderLock;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs one small study and tests the commands that use its runs. */
@Tag("integration")
class StudyCommandTest {
  private static final String CELL = "0 0 1 1 2";

  @TempDir static Path folder;
  private static Ended ended;
  private static Path study;

  @BeforeAll
  static void study() throws IOException {
    ended = SmallSearch.nas(folder, "study", "--run-id", "s");
    study = folder.resolve("s");
  }

  @Test
  void a_study_has_a_run_for_each_strategy_and_a_report() throws IOException {
    assertThat(ended.code()).as(ended.err()).isZero();
    for (String run : List.of("random-1", "enas-1", "enas-memory-1")) {
      assertThat(study.resolve(run).resolve("run.json")).exists();
      assertThat(Files.readAllLines(study.resolve(run).resolve("history.jsonl")))
          .filteredOn(line -> line.contains("\"retraining\""))
          .hasSize(2);
    }
    assertThat(study.resolve("report.html")).exists();
    try (Stream<Path> figures = Files.list(study.resolve("figures"))) {
      assertThat(figures).anyMatch(file -> file.toString().endsWith(".png"));
    }
    assertThat(ended.out())
        .contains("report  " + study.resolve("report.html"))
        // this hint is not needed, because the study trains the cells itself
        .doesNotContain("train the best cell");
  }

  @Test
  void its_best_cell_is_trained_from_scratch_and_exported() throws IOException {
    List<Path> trained = results();

    assertThat(trained).hasSize(1);
    JsonNode result = new ObjectMapper().readTree(trained.get(0).toFile());
    assertThat(result.path("test_perplexity").asDouble()).isBetween(1.0, 10.0);
    for (String file : List.of("weights.npz", "vocabulary.txt", "cell.svg", "saved_model")) {
      assertThat(trained.get(0).resolveSibling(file)).exists();
    }
  }

  @Test
  void a_finished_study_is_not_repeated() throws IOException {
    Path history = study.resolve("enas-1").resolve("history.jsonl");
    FileTime before = Files.getLastModifiedTime(history);

    Ended again = SmallSearch.nas(folder, "study", "--run-id", "s");

    assertThat(again.code()).as(again.err()).isZero();
    assertThat(again.out()).contains("already complete");
    assertThat(Files.getLastModifiedTime(history)).isEqualTo(before);
    assertThat(results()).hasSize(1);
  }

  @Test
  void an_earlier_study_with_other_settings_is_rejected() throws IOException {
    Ended other = SmallSearch.nas(folder, "study", "--run-id", "s", "--epochs", "3");

    assertThat(other.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(other.err()).contains("was started with another configuration");
  }

  @Test
  void seed_and_strategy_may_differ_when_a_study_continues() throws IOException {
    Path config = study.resolve("config.conf");
    // another version of nas may write different comments
    Files.writeString(config, Files.readString(config).replaceAll("(?m)^ *#.*\n", ""));

    Ended again =
        SmallSearch.nas(folder, "study", "--run-id", "s", "--seeds", "1,1", "--strategy", "enas");

    assertThat(again.code()).as(again.err()).isZero();
    assertThat(again.out()).contains("3/3").contains("already complete");
  }

  @Test
  void a_study_that_another_command_is_using_is_rejected() throws Exception {
    try (FolderLock lock = FolderLock.take(study)) {
      Ended second = SmallSearch.nas(folder, "study", "--run-id", "s");

      assertThat(second.code()).isEqualTo(ExitCode.CONFIGURATION.code());
      assertThat(second.err()).contains("another command is using " + study);
    }
  }

  @Test
  void a_training_continues_if_its_name_and_cell_are_the_same() throws IOException {
    Ended first = train(CELL);
    Ended again = train(CELL);
    Ended other = train("1 0 1 1 2");

    assertThat(first.code()).as(first.err()).isZero();
    assertThat(again.code()).as(again.err()).isZero();
    assertThat(again.err()).contains("already trained");
    assertThat(first.out()).endsWith(again.out().lines().reduce((a, b) -> b).orElseThrow() + "\n");
    assertThat(other.code()).isEqualTo(ExitCode.CONFIGURATION.code());
  }

  private static Ended train(String cell) throws IOException {
    return SmallSearch.nas(folder, "train", "--architecture", cell, "--run-id", "t", "--json");
  }

  @Test
  void a_run_can_not_be_compared_with_itself() {
    String run = study.resolve("enas-1").toString();

    Ended report = SmallSearch.plain("compare", run, run + "/../enas-1");

    assertThat(report.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(report.err()).contains("is given twice");
  }

  @Test
  void an_unknown_strategy_is_reported() throws IOException {
    Ended wrong = SmallSearch.nas(folder, "study", "--strategies", "random,annealing");

    assertThat(wrong.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(wrong.err()).contains("there is no strategy 'annealing'");
  }

  @Test
  void any_cell_can_be_trained_in_a_folder_of_its_own() throws IOException {
    Ended trained =
        SmallSearch.nas(folder, "train", "--architecture", CELL, "--run-id", "cell", "--quiet");

    assertThat(trained.code()).as(trained.err()).isZero();
    assertThat(folder.resolve("cell").resolve("best").resolve("result.json")).exists();
    assertThat(trained.out()).contains(CELL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "Genotype(recurrent=[('relu', 0), ('tanh', 1)], concat=range(1, 3)) | leaves | true",
        "Genotype(recurrent=[('relu', 0), ('tanh', 1)], concat=[2])         | all    | false",
        "0 0 1 1 0                                                          | all    | true"
      })
  void the_output_of_a_cell_is_that_of_its_text_or_else_of_the_configuration(
      String cell, String configured, boolean all, @TempDir Path out) throws IOException {
    Ended trained =
        SmallSearch.nas(
            out,
            "train",
            "--quiet",
            "--run-id=cell",
            "--architecture=" + cell,
            "--set=search-space.output=" + configured,
            "--epochs=1");

    assertThat(trained.code()).as(trained.err()).isZero();
    assertThat(Files.readString(out.resolve("cell/best/architecture.json")).contains("\"all\""))
        .isEqualTo(all);
  }

  @Test
  void a_search_can_average_all_nodes(@TempDir Path out) throws IOException {
    Ended search =
        SmallSearch.nas(out, "run", "--quiet", "--run-id=all", "--set=search-space.output=all");

    assertThat(search.code()).as(search.err()).isZero();
    assertThat(out.resolve("all/best/architecture.json")).content().contains("\"all\"");
  }

  @Test
  void a_damaged_checkpoint_is_reported_with_its_folder() throws IOException {
    Path training = StoredRuns.named("format-10").copy("stored/train-killed", folder);
    Path checkpoints = training.resolve("checkpoints").resolve("from-scratch");
    try (Stream<Path> files = Files.list(checkpoints)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".bin")).toList()) {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
      }
    }

    Ended resumed = SmallSearch.plain("train", "--run", training.toString());

    assertThat(resumed.code()).as(resumed.err()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(resumed.err()).contains(checkpoints.toString());
  }

  @Test
  void the_report_of_one_run_is_written_to_its_folder() {
    Path run = study.resolve("enas-memory-1");

    Ended report = SmallSearch.plain("report", run.toString(), "--permutations", "9");

    assertThat(report.code()).as(report.err()).isZero();
    assertThat(run.resolve("report.html")).exists();
  }

  @Test
  void the_report_of_a_study_covers_its_finished_runs() throws IOException {
    Path cut = Files.createDirectories(study.resolve("enas-1.cut-1"));
    String facts = Files.readString(study.resolve("enas-1").resolve("run.json"));
    Files.writeString(
        cut.resolve("run.json"),
        facts.replaceFirst("\"complete\"\\s*:\\s*true", "\"complete\" : false"));

    Ended report =
        SmallSearch.plain(
            "report",
            folder.resolve("s").toString(),
            "--out",
            folder.resolve("again").toString(),
            "--permutations",
            "9");

    assertThat(report.code()).as(report.err()).isZero();
    assertThat(folder.resolve("again").resolve("report.html"))
        .content()
        .contains("Report on 3 runs");
  }

  @Test
  void a_missing_file_is_not_read_as_the_text_of_a_cell() {
    Ended train = SmallSearch.plain("train", "--architecture", "cells/missing.json");

    assertThat(train.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(train.err()).contains("there is no file or run cells/missing.json");
  }

  @Test
  void a_report_on_a_folder_without_a_run_is_rejected() {
    Ended report = SmallSearch.plain("report", folder.resolve("text").toString());

    assertThat(report.code()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(report.err()).contains("text: it has no run.json");
  }

  @Test
  void a_cell_is_exported_in_other_formats() {
    assertThat(SmallSearch.plain("export", "--format", "ints", CELL).out().strip()).isEqualTo(CELL);
    assertThat(SmallSearch.plain("export", "--format", "genotype", CELL).out())
        .contains("Genotype(recurrent=[");
    assertThat(
            SmallSearch.plain("export", "--format", "dot", study.resolve("enas-1").toString())
                .out())
        .startsWith("digraph");
  }

  @Test
  void a_format_that_can_not_express_the_cell_is_rejected() {
    Ended refused = SmallSearch.plain("export", "--format", "genotype", "1 0 1 1 2");

    assertThat(refused.code()).isEqualTo(ExitCode.UNREPRESENTABLE.code());
    assertThat(refused.err()).contains("genotype cannot hold this cell");
  }

  @Test
  void a_text_of_22_integers_is_rejected_with_the_right_number() {
    Ended refused =
        SmallSearch.plain(
            "export", "--format", "svg", "0 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0");

    assertThat(refused.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(refused.err())
        .contains("2N-1 decisions (1 to 127, odd), but 22 were given. docs/files.md describes");
  }

  private static List<Path> results() throws IOException {
    try (Stream<Path> files = Files.walk(study, 3)) {
      return files.filter(file -> file.endsWith("result.json")).toList();
    }
  }
}
