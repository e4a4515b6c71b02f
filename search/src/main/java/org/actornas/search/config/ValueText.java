package org.actornas.search.config;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes a list or an object on one line. Checkpoints store this text in their identity, so it must
 * never change. The text that Typesafe Config writes differs between its versions.
 */
final class ValueText {
  private static final Pattern QUOTED_BEGINNING =
      Pattern.compile("include|true|false|null|[\\p{Nd}-]|$");

  /** Whole numbers come first, in the order of their values. */
  private static final Comparator<String> KEYS =
      Comparator.comparing((String key) -> !isNumber(key))
          .thenComparing(key -> isNumber(key) ? new BigInteger(key) : BigInteger.ZERO)
          .thenComparing(Comparator.naturalOrder());

  private ValueText() {}

  static String of(ConfigValue value) {
    return text(value, false);
  }

  /** An object has braces only if it is empty or inside another object. */
  private static String text(ConfigValue value, boolean isInObject) {
    if (value instanceof ConfigList list) {
      return list.stream()
          .map(item -> text(item, isInObject))
          .collect(Collectors.joining(",", "[", "]"));
    }
    if (value instanceof ConfigObject object) {
      String fields =
          object.entrySet().stream()
              .sorted(Map.Entry.comparingByKey(KEYS))
              .map(entry -> field(entry.getKey(), entry.getValue()))
              .collect(Collectors.joining(","));
      return isInObject || object.isEmpty() ? "{" + fields + "}" : fields;
    }
    return value.unwrapped() instanceof String text
        ? string(text)
        : String.valueOf(value.unwrapped());
  }

  private static String field(String key, ConfigValue value) {
    return string(key) + (value instanceof ConfigObject ? "" : "=") + text(value, true);
  }

  private static String string(String text) {
    boolean isPlain =
        !QUOTED_BEGINNING.matcher(text).lookingAt()
            && text.chars().allMatch(c -> Character.isLetterOrDigit(c) || c == '-');
    return isPlain ? text : ConfigUtil.quoteString(text);
  }

  private static boolean isNumber(String key) {
    return key.matches("\\p{Nd}+");
  }
}
