package org.actornas.programs.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.actornas.programs.Project;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptHashTest {
  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({
    "python3|-u|train.py, train.py, true",
    "python3|train.py, pkg/net.py, true",
    "python3|train.py, pkg/layers.py, true",
    "python3|train.py, util.py, true",
    "python3|train.py, plot.py, false",
    "python3|-m|pkg.net, pkg/layers.py, true",
    "sh|-c|cd . && python3 train.py, util.py, true",
    "sh|-c|cd pkg && python3 net.py, pkg/layers.py, true",
    "./run, lib.sh, true",
    "sh|run, util.py, true",
    "./run, plot.py, false"
  })
  void only_the_files_that_the_command_uses_change_the_version(
      String command, String edited, boolean changes) throws IOException {
    Project project = new Project(dir).with("util.py", "plot.py", "pkg/layers.py", "lib.sh");
    project.write(
        "train.py",
        "\uFEFFimport os, util as u\r\nfrom pkg import (\n  net,\n)\nprint('see plot.py')\n");
    project.write("pkg/net.py", "from .layers import Dense\n");
    project.write("run", "# then plot.py\n. \"$(dirname \"$0\")/lib.sh\"\npython3 train.py\n");
    ScriptHash hash = new ScriptHash(List.of(command.split("\\|")), dir, file -> true);
    String before = hash.text();
    Files.writeString(dir.resolve(edited), "\n", StandardOpenOption.APPEND);
    assertThat(before).matches("(train.py|net.py|run)@[0-9a-f]{12}");
    assertThat(hash.text().equals(before)).isEqualTo(!changes);
  }

  @Test
  void the_files_of_a_snapshot_do_not_count() throws IOException {
    new Project(dir).with("local.py").write("train.py", "import local");
    List<String> command = List.of("python3", "train.py");
    assertThat(new ScriptHash(command, dir, file -> false).text()).isEmpty();
    assertThat(new ScriptHash(command, dir, file -> file.endsWith("local.py")).text())
        .startsWith("local.py@");
  }

  @ParameterizedTest
  @CsvSource({
    "cd ~/project; python train.py, cd ~/project",
    "python DIR/train.py, DIR/train.py",
    "python $HERE/train.py DIR/data, ''"
  })
  void a_path_that_leads_out_of_a_copy_is_found(String line, String place) throws IOException {
    Project project = new Project(dir).with("train.py");
    project.write("run.sh", line.replace("DIR", dir.toString()));
    List<String> command = List.of("sh", dir.resolve("run.sh").toString());
    assertThat(new ScriptHash(command, dir, file -> !Files.exists(file)).fixedPlace().orElse(""))
        .isEqualTo(place.replace("DIR", dir.toString()));
    assertThat(new ScriptHash(command, dir, file -> file.endsWith("train.py")).text())
        .startsWith("train.py@");
  }
}
