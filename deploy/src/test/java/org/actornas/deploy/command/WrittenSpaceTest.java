package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows unusual names, choices and arguments from a file to the program and the terminal. */
class WrittenSpaceTest {
  @TempDir private Path folder;

  @Test
  void a_resumed_search_gives_its_program_what_was_written_and_shows_names_as_text()
      throws Exception {
    Path calls = folder.resolve("calls.txt");
    Path program =
        Files.writeString(
            folder.resolve("p.sh"),
            """
            printf '%%s %%s\\n' "$1" "$NAS_ARCHITECTURE" >>'%s'
            echo '{"reward": 1}'
            """
                .formatted(calls));
    Path file =
        Files.writeString(
            folder.resolve("s.conf"),
            """
            nas {
              search-space.decisions = [
                { name = "a.b\\u001b[2J", choices = [1.0, [3.10, null]] }
                { name = bias, choices = [False] }
              ]
              evaluation { kind = command, command = [sh, "%s", 3.10] }
              search { epochs = 1, controller-steps = 1 }
              run { id = r, directory = "%s", strategy = random }
            }
            """
                .formatted(program, folder));
    String run = folder.resolve("r").toString();

    Ended first = SmallSearch.plain("run", "--config", file.toString());
    Ended resumed = SmallSearch.plain("run", "--resume", run, "--epochs", "2");
    Ended shown = SmallSearch.plain("show", run);

    assertThat(first.err()).contains("s.conf:4: False reaches the program as a text");
    assertThat(Files.readAllLines(calls))
        .containsExactlyInAnyOrder(
            "3.10 {\"a.b\\u001B[2J\":1.0,\"bias\":\"False\"}",
            "3.10 {\"a.b\\u001B[2J\":[3.10,null],\"bias\":\"False\"}");
    for (Ended ended : new Ended[] {first, resumed, shown}) {
      assertThat(ended.code()).as(ended.err()).isZero();
      assertThat(ended.out()).contains("a.b\\u001b[2J").doesNotContain("\u001b");
    }
  }
}
