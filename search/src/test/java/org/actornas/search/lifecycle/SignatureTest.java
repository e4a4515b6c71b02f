package org.actornas.search.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.actornas.search.lifecycle.Signature.Author;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignatureTest {
  private static final String TEXT = "command = [sh, a.sh]\n";

  @TempDir private Path homes;

  @Test
  void only_the_unchanged_text_of_this_user_is_theirs() throws IOException {
    Signature mine = new Signature(homes.resolve("me/key"));
    String signed = mine.addedTo(TEXT);

    assertThat(mine.authorOf(signed)).isEqualTo(Author.THIS_USER);
    assertThat(mine.authorOf(TEXT)).isEqualTo(Author.UNKNOWN);
    assertThat(mine.authorOf(signed.replace("a.sh", "b.sh"))).isEqualTo(Author.UNKNOWN);
    assertThat(mine.authorOf(signed + "command = [rm]\n")).isEqualTo(Author.UNKNOWN);
    assertThat(new Signature(homes.resolve("you/key")).authorOf(signed))
        .isEqualTo(Author.OTHER_USER);
    assertThat(Files.getPosixFilePermissions(mine.keyFile()))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void a_user_without_a_home_leaves_the_text_unsigned() throws IOException {
    Path file = Files.createFile(homes.resolve("file"));
    assertThat(new Signature(file.resolve("key")).addedTo(TEXT)).isEqualTo(TEXT);
  }
}
