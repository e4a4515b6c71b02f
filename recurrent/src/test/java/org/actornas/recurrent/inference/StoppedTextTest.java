package org.actornas.recurrent.inference;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StoppedTextTest {
  private final StoppedText text = new StoppedText(List.of("END", "\n\n"));

  @Test
  void no_part_of_a_stop_text_is_released() {
    assertThat(List.of(text.add("the E"), text.add("N"), text.add("D\n\n")))
        .containsExactly("the ", "", "");
    assertThat(text.isStopped()).isTrue();
    assertThat(text).hasToString("the ");
  }

  @Test
  void what_only_began_like_a_stop_text_is_released_later() {
    assertThat(List.of(text.add("a\n"), text.add("EN"), text.rest()))
        .containsExactly("a", "\n", "EN");
    assertThat(text.isStopped()).isFalse();
  }
}
