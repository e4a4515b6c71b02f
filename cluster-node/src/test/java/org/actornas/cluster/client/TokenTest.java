package org.actornas.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TokenTest {
  private static final URI NODE = URI.create("http://h:1");

  @Test
  void a_user_without_a_token_learns_where_it_can_be() {
    assertThat(new Token(Optional.empty(), "/home/x/cluster/http-token").rejection(NODE))
        .contains("http://h:1", "no file /home/x/cluster/http-token", "--token-file");
  }

  @Test
  void a_user_with_a_wrong_token_learns_where_it_came_from() {
    assertThat(new Token(Optional.of("0123456789abcdef"), "NAS_TOKEN").rejection(NODE))
        .contains("http://h:1 rejects the token of NAS_TOKEN")
        .doesNotContain("0123456789abcdef");
  }
}
