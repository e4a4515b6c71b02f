package org.actornas.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.actornas.programs.command.ProgramMissingException;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.command.ProgramSettings.Folders;
import org.actornas.programs.command.ProgramSettings.WorkingDirectory;
import org.actornas.programs.process.Supervisor;
import org.actornas.programs.trial.Scoring;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a running program reaches the user's files. */
class ProgramFoldersTest {
  private static final String REWARD = " && echo '{\"reward\": 1}'";

  @TempDir private Path start;
  @TempDir private Path trials;

  @BeforeEach
  void createData() throws IOException {
    Files.writeString(Files.createDirectory(start.resolve("data")).resolve("a.csv"), "1");
  }

  private Program program(WorkingDirectory working, String script, String... arguments) {
    List<String> command = new ArrayList<>(List.of("sh", "-c", script, "sh"));
    command.addAll(List.of(arguments));
    ProgramSettings settings =
        new ProgramSettings(
            command, Duration.ofMinutes(1), 1, 10_000, new Folders(start, working, true));
    return Programs.of(settings, trials, Map.of("PYTHONPATH", "/other"), () -> {});
  }

  private Report run(WorkingDirectory working, String script, String... arguments) {
    try (Program program = program(working, script, arguments)) {
      return program.run("0", "{}");
    }
  }

  @Test
  void a_named_folder_is_there_while_the_program_runs_and_a_stale_link_is_replaced()
      throws IOException {
    Path link = Files.createDirectory(trials.resolve("0")).resolve("data");
    Files.createSymbolicLink(link, start.resolve("moved"));

    Report report =
        run(WorkingDirectory.TRIAL, "test $1 = data && test -f $1/a.csv" + REWARD, "data");

    assertThat(report.failure()).isEmpty();
    assertThat(Files.isSymbolicLink(link)).isFalse();
    assertThat(start.resolve("data/a.csv")).hasContent("1");
  }

  @Test
  void outputs_beside_an_input_and_in_an_empty_folder_are_the_evaluations_own() throws IOException {
    Files.createDirectory(start.resolve("empty"));
    Files.writeString(start.resolve("data/model"), "mine");

    Report report =
        run(
            WorkingDirectory.TRIAL,
            "cp ${1#*=} ${2#*=} && touch $3/file" + REWARD,
            "--in=data/a.csv",
            "--save=data/model",
            "empty");

    assertThat(report.failure()).isEmpty();
    assertThat(trials.resolve("0/data/model")).hasContent("1");
    assertThat(trials.resolve("0/data/a.csv")).doesNotExist();
    assertThat(start.resolve("data/model")).hasContent("mine");
    assertThat(start.resolve("empty")).isEmptyDirectory();
  }

  @Test
  void a_module_of_the_start_folder_is_first_on_the_path_of_python() throws IOException {
    Files.createFile(start.resolve("data/fit.py"));
    String test = "test $PYTHONPATH = %s" + REWARD;

    assertThat(
            run(WorkingDirectory.TRIAL, test.formatted(start + ":/other"), "-m", "data.fit")
                .failure())
        .isEmpty();
    assertThat(run(WorkingDirectory.TRIAL, test.formatted("/other"), "-m", "pip").failure())
        .isEmpty();
  }

  @Test
  void a_program_in_the_start_folder_is_told_its_own_folder() {
    Report report =
        run(
            WorkingDirectory.START,
            "cat $1 ${2#*=} >$NAS_TRIAL_DIRECTORY/copy && test $1 = data/a.csv" + REWARD,
            "data/a.csv",
            "--in=architecture.json");

    assertThat(report.failure()).isEmpty();
    assertThat(trials.resolve("0/copy")).hasContent("1{}");
    assertThat(start.toFile().list()).containsExactly("data");
  }

  @Test
  void only_a_missing_file_points_to_the_start_folder() {
    String advice = "set evaluation.working-directory = start";
    String missing = "echo 'ENOENT: data/a.csv' >&2; echo 'at main' >&2; exit 1";

    assertThat(run(WorkingDirectory.TRIAL, missing).failure()).contains(advice, start.toString());
    assertThat(run(WorkingDirectory.START, missing).failure())
        .contains("at main")
        .doesNotContain(advice);
    assertThat(run(WorkingDirectory.TRIAL, "echo overflow >&2; exit 1").failure())
        .contains("overflow")
        .doesNotContain(advice);
  }

  @Test
  void an_architecture_that_is_too_long_for_a_variable_is_only_in_its_file() {
    try (Program program =
        program(WorkingDirectory.TRIAL, "test -z \"$NAS_ARCHITECTURE\"" + REWARD)) {
      assertThat(program.run("0", "[%s1]".formatted("1,".repeat(70_000))).failure()).isEmpty();
    }
  }

  private CheckedProgram checked(String script) {
    return new CheckedProgram(
        program(WorkingDirectory.TRIAL, script),
        () -> Optional.of("good"),
        new AtomicBoolean(),
        System::nanoTime);
  }

  @Test
  void a_failure_is_no_result_if_an_architecture_that_succeeded_before_fails_too() {
    try (CheckedProgram program = checked("echo no torch >&2; exit 1")) {
      assertThatThrownBy(() -> program.run("7", "new", (step, result) -> {}))
          .isInstanceOf(ProgramMissingException.class)
          .hasMessageContaining("no torch");
    }
  }

  @Test
  void a_failure_of_one_architecture_counts_and_is_checked_once() {
    Path calls = start.resolve("calls");
    String script =
        "echo $NAS_ARCHITECTURE >>" + calls + "; test $NAS_ARCHITECTURE = good" + REWARD;
    try (CheckedProgram program = checked(script)) {
      assertThat(program.run("7", "bad", (step, result) -> {}).hasFailed()).isTrue();
      assertThat(program.run("8", "worse", (step, result) -> {}).hasFailed()).isTrue();
    }

    assertThat(calls).hasContent("bad\ngood\nworse\n");
    assertThat(trials.toFile().list()).containsExactlyInAnyOrder("7", "8");
  }

  @Test
  void the_advice_on_a_missing_file_fits_the_command() throws IOException {
    Files.writeString(start.resolve("train.sh"), "echo ENOENT >&2; exit 1");

    assertThat(failureOf("sh", "trian.sh"))
        .contains("There is no 'trian.sh' in " + start)
        .doesNotContain("working-directory");
    assertThat(failureOf("sh", "train.sh")).contains("NAS_ARCHITECTURE_FILE");
    assertThat(failureOf("sh", "train.sh", "{size}")).endsWith("working-directory = start.");
  }

  private String failureOf(String... command) {
    ProgramSettings settings =
        new ProgramSettings(
            List.of(command),
            Duration.ofMinutes(1),
            1,
            10_000,
            new Folders(start, WorkingDirectory.TRIAL, true));
    List<SearchSpace.Decision> size = List.of(new SearchSpace.Decision("size", List.of(1, 2)));
    try (Program program =
        new Program(new Supervisor(settings, Map.of(), () -> {}), size, Scoring.DEFAULT, trials)) {
      return program.run("0", "{\"size\": 1}").failure();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          false | FileNotFoundError: [Errno 2] No such file or directory: '/data/a b.csv'
          false | cat: /data/a.csv: No such file or directory
          false | java.io.FileNotFoundException: /data/a.csv (No such file or directory)
          false | Error: ENOENT: no such file or directory, open '/data/a.csv'
          false | FileNotFoundError: /data/a.csv not found.
          false | sh: 0: cannot open /data/a.sh: No such file
          true  | /code/p.sh: line 3: a.csv: No such file or directory
          true  | /usr/bin/python3: No module named train
          true  | No such file or directory: '$NAS_TRIAL_DIRECTORY/a.csv'
          """)
  void the_start_folder_is_no_remedy_for_an_absolute_path(boolean helps, String error) {
    String failure =
        run(WorkingDirectory.TRIAL, "echo \"%s\nat main\" >&2; exit 1".formatted(error)).failure();

    assertThat(failure.contains("working-directory = start")).as(failure).isEqualTo(helps);
  }
}
