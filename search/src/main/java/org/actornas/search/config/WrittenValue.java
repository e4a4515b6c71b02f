package org.actornas.search.config;

import static java.util.stream.Collectors.joining;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import java.math.BigDecimal;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.actornas.protocol.architecture.JsonLiteral;

/**
 * Converts values without changing the digits of their numbers. Typesafe Config turns {@code 1.0}
 * into {@code 1} and {@code 3.10} into {@code 3.1} when it unwraps or renders a value.
 */
final class WrittenValue {
  /** Matches the numbers of JSON. */
  static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");

  private static final Pattern INTEGER = Pattern.compile("-?(0|[1-9]\\d*)");

  private WrittenValue() {}

  /** Reads one value of HOCON. */
  static ConfigValue parsed(String value, String option) {
    return ConfigFactory.parseString(
            "value = " + value, ConfigParseOptions.defaults().setOriginDescription(option))
        .getValue("value");
  }

  /** Returns a value that an option has set. */
  static ConfigValue plain(Object value, String option) {
    return ConfigValueFactory.fromAnyRef(value).withOrigin(ConfigOriginFactory.newSimple(option));
  }

  /** Returns the text of a value that is neither a list nor an object, without quotes. */
  static String text(ConfigValue value) {
    return value.valueType() == ConfigValueType.NULL ? "null" : value.atKey("v").getString("v");
  }

  /** Whether a value is a list or an object. */
  static boolean isNested(ConfigValue value) {
    return value instanceof ConfigList || value instanceof ConfigObject;
  }

  /** Returns one line of HOCON that reads back as the same value, with the same digits. */
  static String hocon(ConfigValue value) {
    return write(
        value, leaf -> isNumber(leaf) ? text(leaf) : leaf.render(ConfigRenderOptions.concise()));
  }

  /** Returns one line of JSON. A number that JSON forbids, such as {@code 007}, keeps its value. */
  static String json(ConfigValue value) {
    return write(value, WrittenValue::jsonOfLeaf);
  }

  /**
   * Returns a text that is equal for two values if a program cannot tell them apart. {@code 1e-3}
   * equals {@code 0.001}, but {@code 1}, {@code 1.0} and {@code "1"} all differ.
   */
  static String meaning(ConfigValue value) {
    return write(
        value,
        leaf -> {
          String json = jsonOfLeaf(leaf);
          return NUMBER.matcher(json).matches() && !INTEGER.matcher(json).matches()
              ? new BigDecimal(json).stripTrailingZeros() + "f"
              : json;
        });
  }

  /** Converts a value to a choice of a search space. */
  static Object choice(ConfigValue value) {
    String json = json(value);
    Object plain = isNested(value) ? null : value.unwrapped();
    if (plain != null && json.startsWith("\"")) {
      return plain; // a text, or a Double that is not finite
    }
    return plain != null && !(plain instanceof String) && json.equals(plain.toString())
        ? plain
        : new JsonLiteral(json);
  }

  private static String jsonOfLeaf(ConfigValue leaf) {
    if (isNumber(leaf) && NUMBER.matcher(text(leaf)).matches()) {
      return text(leaf);
    }
    return leaf.unwrapped() instanceof Double real && !Double.isFinite(real)
        ? ConfigUtil.quoteString(real.toString())
        : leaf.render(ConfigRenderOptions.concise());
  }

  /**
   * Whether a value was written as a number. Typesafe Config reads an integer beyond 64 bits as a
   * string without quotes.
   */
  private static boolean isNumber(ConfigValue leaf) {
    return leaf.valueType() == ConfigValueType.NUMBER
        || (isUnquoted(leaf) && INTEGER.matcher(text(leaf)).matches());
  }

  /** Whether a value is one word without quotes. Only the class of a string says so. */
  static boolean isUnquoted(ConfigValue leaf) {
    return leaf.getClass().getSimpleName().equals("Unquoted");
  }

  private static String write(ConfigValue value, Function<ConfigValue, String> leaves) {
    if (value instanceof ConfigList list) {
      return list.stream().map(item -> write(item, leaves)).collect(joining(",", "[", "]"));
    }
    if (value instanceof ConfigObject object) {
      return object.entrySet().stream()
          .sorted(Map.Entry.comparingByKey())
          .map(
              field ->
                  ConfigUtil.quoteString(field.getKey()) + ":" + write(field.getValue(), leaves))
          .collect(joining(",", "{", "}"));
    }
    return leaves.apply(value);
  }
}
