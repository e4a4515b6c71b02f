package org.actornas.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.programs.command.CommandLine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramCommandTest {
  @TempDir private Path dir;
  private CommandLine commands;

  @BeforeEach
  void createFiles() throws IOException {
    Files.createDirectory(dir.resolve("bin"));
    assertThat(Files.createFile(dir.resolve("bin/python")).toFile().setExecutable(true)).isTrue();
    Files.createFile(dir.resolve("train.py"));
    commands = new CommandLine(dir, "/nowhere:bin");
  }

  @Test
  void programs_and_files_get_absolute_paths() {
    List<String> expected =
        List.of(dir + "/bin/python", dir + "/train.py", "--fast", "bin", "", "/etc/hosts", "no.py");

    assertThat(
            commands.resolve(
                List.of("python", "./train.py", "--fast", "bin", "", "/etc/hosts", "no.py")))
        .isEqualTo(expected);
    assertThat(commands.resolve(List.of("bin/python"))).containsExactly(dir + "/bin/python");
  }

  @Test
  void architecture_json_is_the_file_in_the_folder_of_the_evaluation() throws IOException {
    Files.createFile(dir.resolve("architecture.json"));

    assertThat(commands.resolve(List.of("python", "architecture.json")))
        .endsWith("architecture.json");
  }

  @Test
  void a_file_that_cannot_run_as_given_is_an_error_with_a_remedy() {
    assertThatThrownBy(() -> commands.resolve(List.of("./train.py")))
        .hasMessageEndingWith("To change this, run: chmod +x " + dir.resolve("train.py"));
    assertThatThrownBy(() -> commands.resolve(List.of("train.py")))
        .hasMessageEndingWith("write './train.py'.");
  }
}
