package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SeedsTest {
  @Test
  void a_name_is_also_tried_as_its_address() {
    assertThat(Seeds.spelled(List.of("localhost:25520"), "127.0.0.1:0"))
        .containsExactly("localhost:25520", "127.0.0.1:25520");
  }

  @Test
  void a_core_node_recognizes_itself_under_another_name() {
    assertThat(Seeds.spelled(List.of("localhost:25520", "127.0.0.1:25521"), "127.0.0.1:25520"))
        .containsExactly("127.0.0.1:25520", "127.0.0.1:25521");
    assertThat(Seeds.spelled(List.of("127.0.0.1:25520"), "localhost:25520"))
        .containsExactly("localhost:25520");
  }
}
