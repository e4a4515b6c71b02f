package org.actornas.checkpoint;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class IdentityTest {
  private static final Identity SAVED = new Identity("text", Map.of("a", "1", "b", "2", "c", "3"));

  @Test
  void the_same_text_and_settings_can_be_resumed() {
    assertThatCode(
            () -> SAVED.requireSame(new Identity("text", Map.of("c", "3", "b", "2", "a", "1"))))
        .doesNotThrowAnyException();
  }

  @Test
  void each_changed_key_is_named_with_both_values() {
    assertThatThrownBy(
            () -> SAVED.requireSame(new Identity("other", Map.of("a", "1", "b", "5", "d", "4"))))
        .isInstanceOf(UnfitFilesException.class)
        .hasMessageStartingWith(
            "since it was started, b has changed from 2 to 5, c has changed from 3 to nothing, d"
                + " has changed from nothing to 4.");
  }

  @Test
  void a_limited_identity_accepts_any_value_of_a_key_that_the_other_lacks() {
    Identity now = SAVED.with("d", "4");

    assertThatCode(() -> SAVED.requireSame(now.limitedTo(SAVED))).doesNotThrowAnyException();
    assertThatThrownBy(() -> SAVED.requireSame(now.with("b", "6").limitedTo(SAVED)))
        .hasMessageStartingWith("since it was started, b has changed from 2 to 6.");
  }

  @Test
  void another_text_is_named_by_its_key() {
    assertThatThrownBy(() -> SAVED.requireSame(new Identity("other", SAVED.settings())))
        .isInstanceOf(UnfitFilesException.class)
        .hasMessageContaining("nas.corpus.path");
  }
}
