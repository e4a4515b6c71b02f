package org.actornas.runs.results;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import org.actornas.protocol.work.Report;

/**
 * A result in a history, with the names and values of its choices.
 *
 * @param choices an object with the value of each active decision
 * @param isRecorded whether the line has the names. If not, they come from a search space
 */
public record NamedResult(JsonNode choices, boolean isRecorded, Report report) {
  /** Keeps all digits of a number, so that the choices 3.1 and 3.10 stay apart. */
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  /** Returns a choice of a search space in the form of the values in {@link #choices}. */
  public static JsonNode value(Object choice) {
    try {
      return parse(JSON.writeValueAsString(choice));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a choice is a JSON value", e);
    }
  }

  static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
  }
}
