package org.actornas.protocol.weights;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockNameTest {
  private static final JsonMapper JSON = new JsonMapper();

  @ParameterizedTest
  @ValueSource(strings = {"edge-3-11", "layers.0.Conv_3x3.weight", "max pool/0", "\uD835\uDEFC"})
  void a_name_is_stored_as_its_text(String text) throws IOException {
    String stored = JSON.writeValueAsString(new BlockName(text));

    assertThat(stored).isEqualTo('"' + text + '"');
    assertThat(JSON.readValue(stored, BlockName.class)).hasToString(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a\n", "a\0b", "\033[2J", "a\u2028b", "\uD835"})
  void an_empty_or_unprintable_name_is_rejected(String text) {
    assertThatThrownBy(() -> new BlockName(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("'%s' is not a block's name, which has 1 to 255 printable characters", text);
  }

  @Test
  void a_name_has_at_most_255_characters() {
    assertThat(new BlockName("w".repeat(255)).text()).hasSize(255);
    assertThatThrownBy(() -> new BlockName("w".repeat(256)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void a_stored_name_is_checked_when_it_is_read() {
    assertThatThrownBy(() -> JSON.readValue("\"a\\nb\"", BlockName.class))
        .isInstanceOf(JsonMappingException.class)
        .hasMessageContaining("is not a block's name");
  }
}
