package org.actornas.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunsFolderTest {
  @Test
  void a_training_is_listed_unless_it_is_a_trial(@TempDir Path root) throws IOException {
    for (String run : List.of("two", "evaluations/3")) {
      Files.createFile(
          Files.createDirectories(root.resolve(run + "/best")).resolve("architecture.json"));
      Files.createFile(root.resolve(run + "/config.conf"));
    }
    List<Run> runs = new RunsFolder(root, config -> fail("a list needs no configuration")).runs();

    assertThat(runs).extracting(Run::name).containsExactly("two");
    assertThat(runs.get(0).state()).isEqualTo(RunState.UNFINISHED);
    Files.createFile(root.resolve("two/best/result.json"));
    assertThat(runs.get(0).state()).isEqualTo(RunState.FINISHED);
  }

  @Test
  void a_name_finds_exactly_the_runs_that_are_listed(@TempDir Path root) throws IOException {
    for (String run : List.of("", "runs", "runs/a", "runs/study/b", "runs/x/y/deep", "other/c")) {
      Files.createFile(Files.createDirectories(root.resolve(run)).resolve("history.jsonl"));
    }
    Files.createSymbolicLink(root.resolve("runs/link"), root.resolve("other"));
    RunsFolder folder =
        new RunsFolder(root.resolve("runs"), config -> fail("a list needs no configuration"));

    assertThat(folder.runs())
        .allSatisfy(run -> assertThat(folder.run(run.name())).containsSame(run))
        .extracting(Run::name)
        .containsExactlyInAnyOrder("runs", "a", "study/b");
    assertThat(
            List.of("", ".", "..", "a/", "a/.", "study", "x/y/deep", "link/c", "a\0", "/" + root))
        .allSatisfy(name -> assertThat(folder.run(name)).as(name).isEmpty());
  }
}
