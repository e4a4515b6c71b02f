package org.actornas.search.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunInputsTest {
  @TempDir private Path parent;
  private Path project;

  @BeforeEach
  void search() throws Exception {
    project = parent.resolve("project");
    for (String file :
        new String[] {
          "rows/1.csv", "log.csv", "old/model", "in/table.txt", "notes", "model.pt", "a.yaml"
        }) {
      write(file, "1");
    }
    write("train.sh", "cat 'in/table.txt' >'model.pt'");
    new RunDirectory("r", Files.createDirectories(run())).write(resolved("a"));
    try (InputWatch watch = new InputWatch(run(), config("a"))) {
      watch.start();
      write("log.csv", "a trial has written this");
    }
    write("runs/r/" + RunFile.TRAINING_RESULT, "{}");
  }

  private void write(String file, String text) throws Exception {
    Files.createDirectories(project.resolve(file).resolveSibling(""));
    Files.writeString(project.resolve(file), text);
  }

  private Path run() {
    return project.resolve("runs/r");
  }

  private SearchConfig config(String rows) throws Exception {
    return resolved(rows).settings();
  }

  private ResolvedConfig resolved(String rows) throws Exception {
    String search =
        """
      nas.search-space.decisions = [{ name = a, choices = [a.yaml, notes2] }]
      nas.evaluation { kind = command, command = [sh, train.sh, "--data=rows", log.csv, --out, old] }
      nas.run { start-directory = "%s" }
        nas.facts { job =  "{\\"hashes\\": {\\"train\\": \\"%s\\"}}" }
      """
            .formatted(project, rows);
    return new ConfigSources().text(search, "test").resolve();
  }

  @ParameterizedTest
  @CsvSource({
    "train.sh, train.sh",
    "rows/1.csv, rows/1.csv",
    "rows/2.csv, rows/",
    "in/table.txt, in/table.txt",
    "a.yaml, a.yaml"
  })
  void a_changed_file_is_named(String file, String named) throws Exception {
    write(file, "2");

    assertThatThrownBy(() -> RunInputs.requireSame(run(), config("a")))
        .hasMessageContaining("Changed: " + named + ".");
  }

  @Test
  void other_rows_of_a_call_and_a_missing_folder_are_named() throws Exception {
    Files.move(project.resolve("rows"), project.resolve("elsewhere"));

    assertThatThrownBy(() -> RunInputs.requireSameOfAny(project.resolve("runs"), config("b")))
        .hasMessageContaining("Changed: train, rows/ (missing).");
  }

  @Test
  void outputs_other_files_and_a_moved_project_are_no_change() throws Exception {
    for (String file : new String[] {"log.csv", "old/model", "notes", "model.pt"}) {
      write(file, "2");
    }
    project = Files.move(project, parent.resolve("moved"));

    RunInputs.requireSame(run(), config("a"));

    assertThat(RunInputs.binding(run(), config("a")).orElseThrow().ofFiles())
        .containsOnlyKeys("train.sh", "rows/", "rows/1.csv", "in/table.txt", "a.yaml");
  }

  @Test
  void a_run_without_results_takes_a_corrected_script() throws Exception {
    Files.delete(RunFile.TRAINING_RESULT.in(run()));
    write("train.sh", "corrected");

    RunInputs.requireSame(run(), config("b"));

    assertThat(RunInputs.binding(run(), config("b"))).isEqualTo(Optional.empty());
  }
}
