package org.actornas.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
