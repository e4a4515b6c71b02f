package org.actornas.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GitIgnoresTest {
  @TempDir private Path repository;

  @Test
  void the_rules_of_an_inner_folder_override_those_of_the_repository() throws IOException {
    Path inner = Files.createDirectories(repository.resolve("src/inner"));
    Files.writeString(
        Files.createDirectories(repository.resolve(".git/info")).resolve("exclude"), "*.tmp\n");
    Files.writeString(repository.resolve(".gitignore"), "*.log\n", StandardCharsets.UTF_16);
    Files.writeString(inner.resolve(".gitignore"), "!kept.log\n");
    GitIgnores rules = GitIgnores.of(repository.resolve("src")).in(inner);

    assertThat(
            Stream.of("a.log", "kept.log", "b.tmp", "c.txt")
                .filter(name -> rules.ignore(inner.resolve(name))))
        .containsExactly("a.log", "b.tmp");
  }
}
