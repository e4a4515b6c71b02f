package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.actornas.checkpoint.Disk;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Resumes a search by program after its surroundings have changed. */
class ProgramResumeTest {
  @TempDir private Path home;
  private Path project;
  private Ended first;

  @BeforeEach
  void runSearch() throws IOException {
    project = Files.createDirectory(home.resolve("project"));
    Files.writeString(project.resolve("fit.sh"), "cat $1/result");
    Path data = Files.createDirectory(project.resolve("data"));
    Files.writeString(data.resolve("result"), "{\"epoch\": 1, \"reward\": 1}");
    Path config =
        Files.writeString(
            project.resolve("fit.conf"),
            """
            nas {
              search-space.decisions = [{ name = x, choices = [a, b, c, d, e, f] }]
              evaluation { kind = command, command = [sh, fit.sh, data, "{x}"], compare-from-step = 1 }
              search { epochs = 1, controller-steps = 2 }
              run { id = r, strategy = random }
              workers { retry-delay = 1 ms, max-attempts = 2 }
            }
            """);
    first =
        SmallSearch.plain(
            "run",
            "--config=" + config,
            "--out=" + project.resolve("runs"),
            "--set=run.start-directory=" + project);
    assertThat(first.code()).as(first.err()).isZero();
  }

  private Ended resume(String... options) {
    List<String> arguments = new ArrayList<>(List.of("run", "--epochs=2"));
    arguments.add("--resume=" + project.resolve("runs/r"));
    arguments.addAll(List.of(options));
    return SmallSearch.plain(arguments.toArray(String[]::new));
  }

  private List<String> history() throws IOException {
    return Files.readAllLines(project.resolve("runs/r/history.jsonl"));
  }

  @Test
  void a_moved_project_continues_with_other_limits() throws IOException {
    assertThat(first.err()).containsOnlyOnce("share data").containsOnlyOnce("\"epoch\" instead");
    project = Files.move(project, home.resolve("moved"));

    Ended ended =
        resume("--set=evaluation.timeout=3h", "--set=evaluation.attempts=5", "--workers=2");

    assertThat(ended.code()).as(ended.err()).isZero();
    assertThat(ended.err()).contains("refer to " + project).doesNotContain("restarted");
    assertThat(history()).hasSize(4).allMatch(line -> line.contains("\"choices\":{\"x\":\""));
    assertThat(history()).noneMatch(line -> line.contains("failure"));
    assertThat(project.resolve("runs/r/config.conf"))
        .content()
        .contains("timeout = \"3h\"", "start-directory = \"" + project);
    assertThat(project.resolve("runs/r/logs/local.jsonl"))
        .content()
        .containsPattern("reward-accepted.*\"choices\":\"\\{");
  }

  @Test
  void a_search_whose_files_are_gone_spends_no_evaluation() throws IOException {
    Files.move(project.resolve("data"), home.resolve("away"));
    Ended withoutData = resume();
    Files.delete(project.resolve("fit.sh"));
    Ended withoutScript = resume();

    assertThat(withoutData.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(withoutData.err()).contains("data/ (missing)");
    assertThat(withoutScript.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(withoutScript.err()).contains("needs the file 'fit.sh'");
    assertThat(history()).hasSize(2);
  }

  @Test
  void a_search_without_a_checkpoint_says_that_it_starts_again() throws IOException {
    Path checkpoints = project.resolve("runs/r/checkpoints");
    Disk.deleteAll(checkpoints);
    Files.createDirectory(checkpoints);

    Ended ended = resume("--quiet");

    assertThat(ended.code()).as(ended.err()).isZero();
    assertThat(ended.err()).containsOnlyOnce("before its first checkpoint");
  }
}
