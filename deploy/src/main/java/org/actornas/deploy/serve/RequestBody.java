package org.actornas.deploy.serve;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The parameters of a request. A null counts as a missing parameter, and a wrong one throws a
 * {@link RequestException}.
 */
record RequestBody(JsonNode json) {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();
  private static final int SHOWN = 60;

  static { // the server limits the whole body
    JSON.getFactory()
        .setStreamReadConstraints(
            StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build());
  }

  static RequestBody parse(byte[] bytes) {
    try {
      JsonNode json = JSON.readTree(bytes);
      if (!json.isObject()) {
        throw new RequestException(400, "The body must be a JSON object.");
      }
      return new RequestBody(json);
    } catch (IOException e) {
      throw new RequestException(
          400,
          "The body is not valid JSON in UTF-8: "
              + String.valueOf(e.getMessage()).replaceFirst("(?s)( \\(start marker|\\n).*", "")
              + ".");
    }
  }

  boolean has(String name) {
    return json.hasNonNull(name);
  }

  private Optional<JsonNode> value(String name, Predicate<JsonNode> isRight, String right) {
    if (has(name) && !isRight.test(json.get(name))) {
      throw wrong(name, right);
    }
    return Optional.of(json.path(name)).filter(any -> has(name));
  }

  RequestException wrong(String name, String right) {
    String found = has(name) ? json.get(name).toString() : "missing";
    return new RequestException(
        name,
        "'%s' is %s. It must be %s."
            .formatted(
                name, found.length() > SHOWN ? found.substring(0, SHOWN) + "..." : found, right));
  }

  String text(String name) {
    return value(name, JsonNode::isTextual, "a string")
        .orElseThrow(() -> wrong(name, "a string"))
        .asText();
  }

  boolean flag(String name) {
    return value(name, JsonNode::isBoolean, "true or false").map(JsonNode::asBoolean).orElse(false);
  }

  Optional<Long> whole(String name) {
    return value(name, RequestBody::isWhole, "a whole number of 64 bits").map(JsonNode::asLong);
  }

  Optional<Integer> whole(String name, int least, int most) {
    return value(
            name,
            one -> isWhole(one) && one.asLong() >= least && one.asLong() <= most,
            most == Integer.MAX_VALUE
                ? "a whole number of at least " + least
                : "a whole number from %d to %d".formatted(least, most))
        .map(JsonNode::asInt);
  }

  private static boolean isWhole(JsonNode value) {
    return value.canConvertToExactIntegral() && value.canConvertToLong();
  }

  Optional<Double> number(String name, int least, int most) {
    return value(
            name,
            one -> one.isNumber() && one.asDouble() >= least && one.asDouble() <= most,
            "a number from %d to %d".formatted(least, most))
        .map(JsonNode::asDouble);
  }

  /** Returns the elements of a list, or a single value as a list. */
  List<JsonNode> list(String name) {
    return json.path(name).isArray()
        ? json.get(name).valueStream().toList()
        : has(name) ? List.of(json.get(name)) : List.of();
  }

  /** Rejects a parameter of OpenAI's API, unless its value has no effect. */
  void unsupported(String name, Predicate<JsonNode> hasNoEffect) {
    var _ = value(name, hasNoEffect, "left out, because this server does not support it");
  }
}
