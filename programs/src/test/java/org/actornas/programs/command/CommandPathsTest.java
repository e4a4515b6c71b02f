package org.actornas.programs.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandPathsTest {
  @TempDir private Path home;
  private Path project;

  @BeforeEach
  void createProject() throws IOException {
    project = home.resolve("project");
    for (String name :
        List.of(
            "main.py",
            "base.yaml",
            "model.ckpt",
            "architecture.json",
            "train/a.csv",
            "lib/a.jar",
            "results/old.txt",
            "pkg/fit.py",
            "../common/b.csv")) {
      Files.createDirectories(project.resolve(name).normalize().getParent());
      Files.createFile(project.resolve(name).normalize());
    }
  }

  private CommandPaths paths(String command) {
    return new CommandPaths(List.of(command.split(" ", -1)), project, true);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          train                      | [train]
          --data ./train/            | [train]
          --config=base.yaml         | [base.yaml]
          --log-config=base.yaml     | [base.yaml]
          data.files=train/*.csv     | [train]
          -cp lib/a.jar:pkg          | [lib, pkg]
          --in=base.yaml,train/a.csv | [base.yaml, train]
          files=[base.yaml,train]    | [base.yaml, train]
          @base.yaml                 | [base.yaml]
          --layout train             | [train]
          --out=x train              | [train]
          . .. --data=.              | []
          --in=architecture.json     | []
          --in=missing               | []
          --output-dir train         | []
          --saveDir=train            | []
          --checkpoint=model.ckpt    | []
          results                    | []
          --model-dir train          | []
          --in=train/a.csv train/new | [train/a.csv]
          --in=train/a.csv -o train  | [train/a.csv]
          --prefix train/a           | [train]
          train --out train/new      | [train]
          """)
  void inputs_get_links_and_their_arguments_stay(String arguments, String links) {
    CommandPaths paths = paths("tool " + arguments);

    assertThat(paths.links()).hasToString(links);
    assertThat(String.join(" ", paths.arguments())).isEqualTo(arguments);
  }

  @Test
  void a_path_outside_the_folder_becomes_absolute() {
    assertThat(paths("tool --data=../common ../common/*.csv").arguments())
        .containsExactly("--data=" + home + "/common", home + "/common/*.csv");
  }

  @Test
  void without_links_only_the_names_of_files_change() {
    List<String> command = List.of("tool", "main.py", "train", "--data=../common", "-m", "pkg.fit");
    CommandPaths paths = new CommandPaths(command, project, false);

    assertThat(paths.arguments())
        .containsExactly(project + "/main.py", "train", "--data=../common", "-m", "pkg.fit");
    assertThat(paths.links()).isEmpty();
    assertThat(paths.hasModule()).isFalse();
  }

  @Test
  void only_the_code_in_the_text_of_a_shell_gets_a_link() {
    List<String> command = List.of("sh", "-c", "python3 main.py train >base.yaml");

    assertThat(new CommandPaths(command, project, true).links())
        .containsExactly(Path.of("main.py"));
  }

  @Test
  void a_script_in_the_text_of_a_shell_comes_with_its_neighbours() {
    List<String> command = List.of("sh", "-c", "pkg/fit.py --fast");

    assertThat(new CommandPaths(command, project, true).links()).containsExactly(Path.of("pkg"));
  }

  @Test
  void data_is_reported_as_shared_but_code_is_not() {
    CommandPaths paths = paths("python3 main.py --checkpoint model.ckpt train --out results");

    assertThat(paths.shared())
        .containsExactly(
            "model.ckpt (passed as " + project + "/model.ckpt)",
            "train (a link to " + project + "/train)");
    assertThat(paths.outputs()).containsExactly("results");
  }

  @ParameterizedTest
  @CsvSource({
    "python3 -u gone.py, gone.py",
    "/opt/venv/bin/python3.12 gone, gone",
    "bash -eu gone.sh, gone.sh",
    "python3 main.py gone.py, ''",
    "python3 -m gone, ''",
    "sh -c gone.sh, ''",
    "node -e gone, ''",
    "docker run image python3 gone.py, ''"
  })
  void a_script_is_missing_only_if_the_command_certainly_needs_it(String command, String script) {
    assertThat(paths(command).missingScript().orElse("")).isEqualTo(script);
  }
}
