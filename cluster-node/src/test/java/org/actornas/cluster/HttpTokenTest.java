package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.ConfigSources;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpTokenTest {
  private static final String WORKER = "cluster.roles=[worker]";
  private static final String TOKEN = "0123456789abcdef";

  @TempDir private Path folder;

  private HttpToken token(Map<String, String> environment, String... assignments) throws Exception {
    ConfigSources sources = new ConfigSources().assignment("cluster.directory=" + folder);
    List.of(assignments).forEach(sources::assignment);
    return new HttpToken(sources.resolve().settings().cluster(), environment);
  }

  @Test
  void a_core_node_creates_a_private_file_that_the_nodes_of_its_folder_share() throws Exception {
    String text = token(Map.of()).read().text();
    Path file = folder.resolve(HttpToken.FILE);

    assertThat(text).matches("[0-9a-f]{48}");
    assertThat(token(Map.of()).read().text()).isEqualTo(text);
    assertThat(token(Map.of(), WORKER).read().text()).isEqualTo(text);
    assertThat(token(Map.of()).source()).isEqualTo(file.toString());
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(folder.resolve(".gitignore")).hasContent("*");
  }

  @Test
  void the_key_goes_before_the_variable_and_that_before_the_file() throws Exception {
    Files.writeString(folder.resolve(HttpToken.FILE), "file" + TOKEN);
    Map<String, String> exported = Map.of("NAS_TOKEN", TOKEN + "\n");
    HttpToken configured = token(exported, "cluster.http.token=key" + TOKEN);

    assertThat(configured.read().text()).isEqualTo("key" + TOKEN);
    assertThat(configured.source()).isEqualTo("nas.cluster.http.token");
    assertThat(token(exported).read().text()).isEqualTo(TOKEN);
    assertThat(token(exported).source()).isEqualTo("NAS_TOKEN");
  }

  @Test
  void a_worker_node_waits_for_a_token_and_never_makes_one_up() throws Exception {
    HttpToken token = token(Map.of(), WORKER);
    List<String> waits = new ArrayList<>();

    token.await(Duration.ofMillis(1), waits::add);

    assertThat(waits).singleElement().asString().contains("NAS_TOKEN", folder.toString());
    assertThatThrownBy(token::read)
        .isInstanceOf(SearchFailedException.class)
        .hasMessageContaining("Set NAS_TOKEN");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void a_short_or_empty_token_is_rejected() throws Exception {
    Files.createFile(folder.resolve(HttpToken.FILE));

    assertThatThrownBy(token(Map.of())::read).hasMessageContaining("http-token has 0 characters");
    assertThatThrownBy(token(Map.of("NAS_TOKEN", "secret"))::read)
        .hasMessageContainingAll("NAS_TOKEN has 6 characters", "16")
        .hasMessageNotContaining("secret");
  }
}
