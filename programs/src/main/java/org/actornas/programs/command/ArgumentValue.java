package org.actornas.programs.command;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The value of a decision on a command line. Numbers keep their digits.
 *
 * @param text the value as a part of an argument
 * @param words the value as whole arguments. A list has one for each element
 */
record ArgumentValue(String text, List<String> words) {
  private static final JsonFactory JSON = new JsonFactory();

  /** Python's argparse takes such a number for an option. */
  private static final Pattern NEGATIVE_WITH_EXPONENT =
      Pattern.compile("-[\\d.]+[eE][-+]?\\d{1,3}");

  static ArgumentValue of(String text) {
    return new ArgumentValue(text, List.of(text));
  }

  /** Returns the values of an architecture by name, except for those that are null. */
  static Map<String, ArgumentValue> allOf(String architectureJson) {
    Map<String, ArgumentValue> values = new HashMap<>();
    try (JsonParser parser = JSON.createParser(architectureJson.toCharArray())) {
      parser.nextToken();
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        if (parser.nextToken() != JsonToken.VALUE_NULL) {
          values.put(name, read(parser, architectureJson));
        }
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("the architecture is no JSON: " + architectureJson, e);
    }
    return values;
  }

  private static ArgumentValue read(JsonParser parser, String json) throws IOException {
    JsonToken first = parser.currentToken();
    if (first.isScalarValue()) {
      String text = parser.getText();
      return of(
          first.isNumeric() && NEGATIVE_WITH_EXPONENT.matcher(text).matches()
              ? new BigDecimal(text).toPlainString()
              : text);
    }
    int start = offset(parser);
    if (first == JsonToken.START_OBJECT) {
      return of(json.substring(start, offset(parser.skipChildren()) + 1));
    }
    List<String> words = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      words.add(read(parser, json).text());
    }
    return new ArgumentValue(json.substring(start, offset(parser) + 1), words);
  }

  private static int offset(JsonParser parser) {
    return (int) parser.currentTokenLocation().getCharOffset();
  }
}
