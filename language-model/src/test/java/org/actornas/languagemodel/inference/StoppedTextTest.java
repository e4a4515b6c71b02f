package org.actornas.languagemodel.inference;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoppedTextTest {
  private final StoppedText text = new StoppedText(List.of("END", "\n\n"), false);

  private static List<String> add(StoppedText to, String... tokens) {
    for (String token : tokens) {
      to.add(new ScoredToken(token, -1));
    }
    List<String> certain = new ArrayList<>();
    while (to.hasCertain()) {
      certain.add(to.take().text());
    }
    return certain;
  }

  @Test
  void no_part_of_a_stop_text_is_released() {
    assertThat(add(text, "the", " E", "N")).containsExactly("the");
    assertThat(add(text, "D\n\n")).containsExactly(" ");
    assertThat(text.hasEnded()).isTrue();
    assertThat(text).hasToString("the ");
  }

  @Test
  void what_only_began_like_a_stop_text_is_released_later() {
    assertThat(add(text, "a", "\n")).containsExactly("a");
    assertThat(add(text, "EN")).containsExactly("\n");
    assertThat(text.hasEnded()).isFalse();
    text.end();
    assertThat(add(text)).containsExactly("EN");
  }

  @Test
  void an_answer_keeps_its_white_space_except_at_its_end() {
    StoppedText answer = new StoppedText(List.of("\nUser:"), true);
    assertThat(add(answer, "a", " \n", "b", "\n\n", "User", ":")).containsExactly("a", " \n", "b");
    assertThat(answer).hasToString("a \nb");
  }
}
