package org.actornas.deploy.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TextTableTest {

  @Test
  void control_characters_neither_break_a_row_nor_reach_the_terminal() {
    List<List<String>> rows =
        List.of(List.of("prompt", "reward"), List.of("a\nb\u001B[2J", "1"), List.of("é\t", "2"));

    assertThat(TextTable.lines(rows))
        .containsExactly("prompt         reward", "a\\nb\\u001b[2J  1", "é\\t            2");
  }
}
