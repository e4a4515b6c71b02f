package org.actornas.programs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.programs.command.CommandLine;
import org.actornas.programs.process.ProcessFamily;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts and finds processes as on macOS, which has neither setsid nor /proc. */
@Timeout(60)
class OtherPlatformsTest {
  @TempDir private Path dir;

  private Process startWithoutSetsid(String... command) throws IOException {
    Files.createSymbolicLink(dir.resolve("perl"), Path.of("/usr/bin/perl"));
    return new ProcessBuilder(new CommandLine(dir, dir.toString()).resolve(List.of(command)))
        .start();
  }

  @Test
  void a_child_is_found_after_its_program_has_ended() throws Exception {
    Process program = startWithoutSetsid("/bin/sh", "-c", "sleep 60 >/dev/null 2>&1 & echo $!");
    String pid = new String(program.getInputStream().readAllBytes(), UTF_8).strip();
    ProcessHandle child = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    try {
      assertThat(program.waitFor()).isZero();
      assertThat(ProcessFamily.membersWithoutProc(program)).containsExactly(child);
    } finally {
      child.destroyForcibly();
    }
  }

  @Test
  void arguments_and_the_exit_code_pass_unchanged() throws Exception {
    Process program =
        startWithoutSetsid("/bin/sh", "-c", "printf '%s|' \"$@\"; exit 7", "sh", "-e", "a $b");

    assertThat(new String(program.getInputStream().readAllBytes(), UTF_8)).isEqualTo("-e|a $b|");
    assertThat(program.waitFor()).isEqualTo(7);
  }

  @Test
  void a_missing_interpreter_gives_the_exit_code_of_setsid() throws Exception {
    Path script = Files.writeString(dir.resolve("my script"), "#!/no/such/interpreter\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();

    Process program = startWithoutSetsid("./my script");

    assertThat(new String(program.getErrorStream().readAllBytes(), UTF_8))
        .contains("failed to execute " + script);
    assertThat(program.waitFor()).isEqualTo(127);
  }
}
