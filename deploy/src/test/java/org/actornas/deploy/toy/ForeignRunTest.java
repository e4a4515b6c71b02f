package org.actornas.deploy.toy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.actornas.deploy.command.ExitCode;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.search.config.ProblemKind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives a run of {@link CurveFitting} to the commands that need a recurrent cell. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
class ForeignRunTest {
  @TempDir private Path run;

  @BeforeEach
  void write_the_files_of_a_run() throws IOException {
    Files.writeString(run.resolve("config.conf"), "nas.evaluation.kind = curve");
    Files.createFile(run.resolve("history.jsonl"));
    Files.writeString(
        Files.createDirectory(run.resolve("best")).resolve("architecture.json"),
        "{\"line\":\"on\",\"square\":\"off\",\"wave\":\"on\"}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"export --format=json", "train --run"})
  void the_command_says_that_the_run_did_not_search_cells(String arguments, @TempDir Path lib)
      throws Exception {
    Path services = Files.createDirectories(lib.resolve("META-INF/services"));
    Files.writeString(services.resolve(ProblemKind.class.getName()), CurveFitting.class.getName());
    List<String> command = new ArrayList<>(SmallSearch.program(File.pathSeparator + lib));
    command.addAll(List.of(arguments.split(" ")));
    command.add(run.toString());
    Path output = lib.resolve("output.txt");

    int code =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start()
            .waitFor();

    assertThat(output).content().contains(run + " did not search recurrent cells");
    assertThat(code).isEqualTo(ExitCode.UNREADABLE_RUN.code());
  }

  @Test
  void without_the_class_of_the_problem_the_unknown_kind_is_reported() {
    SmallSearch.Ended ended = SmallSearch.plain("export", "--format=json", run.toString());

    assertThat(ended.err()).contains("nas.evaluation.kind = curve");
    assertThat(ended.code()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
  }

  @Test
  void the_same_file_in_a_search_of_cells_is_damaged() throws IOException {
    Files.writeString(run.resolve("config.conf"), "nas.evaluation.kind = shared");

    assertThat(SmallSearch.plain("export", "--format=json", run.toString()).err())
        .contains("is not an architecture");
  }
}
