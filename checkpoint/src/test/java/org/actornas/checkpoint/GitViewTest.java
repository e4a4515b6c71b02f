package org.actornas.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class GitViewTest {
  private static void git(Path folder, String... arguments) throws Exception {
    List<String> command = Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
    assertThat(new ProcessBuilder(command).directory(folder.toFile()).start().waitFor()).isZero();
  }

  @Test
  void a_repository_has_tracked_files_and_personal_rules_but_a_clone_in_it_has_its_own(
      @TempDir Path top) throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/git")), "needs git");
    Path book = Files.createDirectory(top.resolve("book"));
    Path clone = Files.createDirectory(top.resolve("clone"));
    Path chapter = Files.writeString(book.resolve("1.txt"), "");
    git(top, "init");
    git(clone, "init");
    git(top, "add", "book");
    git(
        top,
        "config",
        "core.excludesFile",
        Files.writeString(top.resolve("personal"), "*.txt\n").toString());

    GitView view = GitView.of(top);

    assertThat(List.of(book, chapter, clone)).map(view::tracks).containsExactly(true, true, false);
    assertThat(view.in(book).rules().ignore(book.resolve("2.txt"))).isTrue();
    assertThat(view.in(clone).rules().ignore(clone.resolve("2.txt"))).isFalse();
  }

  /** Makes a repository with a tracked file, and returns a program that leaves a trace. */
  private static Path repositoryAndProgram(Path top) throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/git")), "needs git");
    Path folder = top.resolve("text");
    Files.createDirectories(folder.resolve("chapters"));
    Files.writeString(folder.resolve("chapters/1.txt"), "Once");
    Files.writeString(folder.resolve("title.txt"), "A book");
    git(folder, "init");
    git(folder, "add", ".");
    Path program =
        Files.writeString(top.resolve("program"), "#!/bin/sh\n: >\"$0.started\"\nexit 1\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return program;
  }

  private static void assertThatOnlyPlainGitStartsTheProgram(Path top) throws Exception {
    Path folder = top.resolve("text");
    GitView view = GitView.of(folder);

    assertThat(GitView.refusal(folder)).isEmpty();
    assertThat(view.tracks(folder.resolve("title.txt"))).isTrue();
    assertThat(top.resolve("program.started")).doesNotExist();

    ProcessBuilder plain = new ProcessBuilder("git", "ls-files").directory(folder.toFile());
    plain.environment().put("GIT_NO_LAZY_FETCH", "0");
    plain.start().waitFor();
    assertThat(top.resolve("program.started")).exists();
  }

  @Test
  void the_monitor_that_a_repository_names_is_not_started(@TempDir Path top) throws Exception {
    git(top.resolve("text"), "config", "core.fsmonitor", repositoryAndProgram(top).toString());

    assertThatOnlyPlainGitStartsTheProgram(top);
  }

  @Test
  void a_partial_clone_fetches_no_missing_object_with_its_own_command(@TempDir Path top)
      throws Exception {
    Path program = repositoryAndProgram(top);
    Path folder = top.resolve("text");
    git(folder, "-c", "user.name=a", "-c", "user.email=a@b", "commit", "--message=a");
    git(folder, "sparse-checkout", "set", "--cone", "--sparse-index");
    Disk.deleteAll(folder.resolve(".git/objects"));
    Files.createDirectories(folder.resolve(".git/objects"));
    git(folder, "config", "remote.origin.url", top.toString());
    git(folder, "config", "remote.origin.promisor", "true");
    git(folder, "config", "remote.origin.uploadpack", program.toString());

    assertThatOnlyPlainGitStartsTheProgram(top);
  }

  @Test
  void outside_a_repository_no_file_is_tracked_and_the_rules_still_count(@TempDir Path top)
      throws Exception {
    Path inner = Files.createDirectory(top.resolve("inner"));
    Path file = Files.writeString(inner.resolve("run.log"), "");
    Files.writeString(top.resolve(".gitignore"), "*.log\n");

    GitView view = GitView.of(top).in(inner);

    assertThat(view.tracks(file)).isFalse();
    assertThat(view.rules().ignore(file)).isTrue();
    assertThat(GitView.refusal(top)).isEmpty();
  }
}
