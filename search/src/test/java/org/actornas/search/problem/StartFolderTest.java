package org.actornas.search.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartFolderTest {
  @TempDir private Path home;

  @BeforeEach
  void createProjects() throws IOException {
    Files.createDirectories(home.resolve("archive"));
    for (String project : new String[] {"first", "copy", "other"}) {
      Files.createFile(Files.createDirectories(home.resolve(project)).resolve("fit.py"));
    }
  }

  private StartFolder seen(String recorded, String current, String... assignments)
      throws InvalidConfigException {
    ConfigSources sources =
        new ConfigSources()
            .assignment("evaluation.kind=command")
            .assignment("evaluation.command=[python3, fit.py]")
            .option("test", StartFolder.KEY, recorded.isEmpty() ? "" : home + "/" + recorded);
    Stream.of(assignments).forEach(sources::assignment);
    return new StartFolder(sources.resolve().settings(), home.resolve(current));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "resumed in another project, first, first, other, first",
    "project copied,             first, copy,  archive, copy",
    "project moved,              gone,  copy,  other, copy",
    "run moved alone,            first, archive, other, first",
    "run moved to another project and resumed at home, first, other, first, first",
    "run and project moved apart, gone, archive, copy, copy",
    "no record,                  '',    first, other, first",
    "no record and run moved,    '',    archive, first, first"
  })
  void a_resumed_search_finds_its_project(
      String situation, String recorded, String aroundRun, String current, String expected)
      throws Exception {
    Path run = home.resolve(aroundRun).resolve("runs/r");

    assertThat(seen(recorded, current).ofResumed(run)).isEqualTo(home.resolve(expected));
  }

  @Test
  void a_resumed_search_stays_in_its_project_if_another_one_has_more_of_its_paths()
      throws Exception {
    Files.createFile(home.resolve("other/notes.txt"));
    StartFolder start = seen("first", "other", "evaluation.command=[python3, fit.py, notes.txt]");

    assertThat(start.ofResumed(home.resolve("first/runs/r"))).isEqualTo(home.resolve("first"));
  }

  @Test
  void a_new_search_and_a_node_prefer_their_own_folder_if_it_has_the_files() throws Exception {
    assertThat(seen("first", "other").ofNewSearch()).isEqualTo(home.resolve("other"));
    assertThat(seen("first", "other").onNode()).isEqualTo(home.resolve("other"));
    assertThat(seen("first", "archive").onNode()).isEqualTo(home.resolve("first"));
  }

  @Test
  void a_node_runs_a_program_in_the_folder_of_the_submission_if_it_has_that_folder()
      throws Exception {
    String there = "evaluation.working-directory=start";

    assertThat(seen("first", "other", there).onNode()).isEqualTo(home.resolve("first"));
    assertThat(seen("gone", "other", there).onNode()).isEqualTo(home.resolve("other"));
  }

  @Test
  void a_missing_script_is_an_error_that_names_both_folders() {
    Path archive = home.resolve("archive");

    assertThatThrownBy(
            () -> seen("gone", "archive").requireScript(archive, archive.resolve("r"), "Do this."))
        .hasMessageContainingAll("'fit.py'", archive.toString(), home + "/gone", "Do this.");
  }

  @Test
  void a_text_that_has_moved_with_the_project_is_found() throws Exception {
    Path text = Files.createDirectories(home.resolve("copy/data/text"));
    Path run = home.resolve("copy/runs/r");
    StartFolder start = seen("", "archive");

    assertThat(start.moved(home.resolve("gone/data/text"), run)).contains(text);
    assertThat(start.moved(home.resolve("gone/data/words"), run)).isEmpty();
    assertThat(start.moved(text, run)).isEmpty();
  }
}
