package org.actornas.programs.output;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Reads the texts in a line of JSON such as <code>{"texts": {"model": "a.pt"}}</code>. */
final class PrintedTexts {
  private static final String KEY = "texts";
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
          .build();

  private PrintedTexts() {}

  /** Passes on the texts, and returns the line without them, so that no number is read from one. */
  static String take(String line, BiConsumer<String, String> texts) {
    int start = line.indexOf('{');
    if (start < 0 || !line.contains('"' + KEY + '"')) {
      return line;
    }
    try (JsonParser parser = JSON.createParser(line.substring(start))) {
      ObjectNode object = JSON.readTree(parser);
      if (!(object.get(KEY) instanceof ObjectNode named)) {
        return line;
      }
      for (Map.Entry<String, JsonNode> field : List.copyOf(named.properties())) {
        if (field.getValue().isTextual()) {
          texts.accept(field.getKey(), field.getValue().asText());
          named.remove(field.getKey());
        }
      }
      if (named.isEmpty()) {
        object.remove(KEY);
      }
      int end = start + (int) parser.currentLocation().getCharOffset();
      return line.substring(0, start) + JSON.writeValueAsString(object) + line.substring(end);
    } catch (IOException e) {
      return line; // it is no JSON
    }
  }
}
