package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.actornas.web.AccessToken;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpTokenTest {
  @TempDir private Path folder;

  @Test
  void the_token_file_is_reused_and_private() throws Exception {
    AccessToken first = HttpToken.kept(folder.resolve("node"));
    AccessToken second = HttpToken.kept(folder.resolve("node"));
    Path file = folder.resolve("node").resolve(HttpToken.FILE);
    String text = Files.readString(file).strip();

    assertThat(text).matches("[0-9a-f]{48}");
    assertThat(first.text()).isEqualTo(text);
    assertThat(second.text()).isEqualTo(text);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  @Test
  void an_empty_file_is_no_token() throws Exception {
    Files.createFile(folder.resolve(HttpToken.FILE));

    assertThatThrownBy(() -> HttpToken.kept(folder))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("is empty");
  }
}
