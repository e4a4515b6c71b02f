package org.actornas.programs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the objects in braces that a program prints: anywhere in a line or indented over several
 * lines, as JSON, or as Python or JavaScript print them.
 */
final class PrintedObjects {
  /** An escaped quotation mark begins no string. Otherwise an unclosed string would be slow. */
  private static final String STRING =
      "(?<!\\\\)(?:\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+')";

  /** Matches the key of a result, a string, or a brace. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?<key>(?<quote>[\"']|\\b)(?:reward|loss)\\k<quote>\\s*:)|" + STRING + "|[{}]");

  /** Matches a brace with a key, or a result that has lost its opening brace. */
  private static final Pattern BEGINNING =
      Pattern.compile(
          "\\{\\s*+(?:"
              + STRING
              + "|[\\w.]++)\\s*+:|(?im:([\"'])(?:reward|loss)\\1\\s*+:\\s*+[-+]?(?:[.\\d][-+.\\de]*+|nan|inf\\w*+)"
              + " *+(?:[,}]|$))");

  /** Matches a string, NumPy's wrapper of a number, or what JSON spells differently. */
  private static final Pattern FOREIGN =
      Pattern.compile(
          STRING
              + "|\\bnp\\.\\w++\\(([^()]*+)\\)|[-+]?\\b(?i:nan|inf|infinity)\\b(?!\\s*:)"
              + "|\\b(?:True|False|None|np\\.True_|np\\.False_)\\b|[()]");

  /** Matches the text of one value, far enough to tell what kind it is. */
  private static final Pattern VALUE = Pattern.compile("<[^>\\n]*+|[^,}\\n]*+");

  private static final Pattern PLAIN = Pattern.compile("\\{ *\"[^\\n]*");
  private static final Pattern CONTINUATION = Pattern.compile("[\\s\"'}\\]]");

  /** Limits the work for a line with very many braces that are never closed. */
  private static final int MAX_UNCLOSED = 100;

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(
              JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS,
              JsonReadFeature.ALLOW_SINGLE_QUOTES,
              JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES,
              JsonReadFeature.ALLOW_TRAILING_COMMA,
              JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER,
              JsonReadFeature.ALLOW_LEADING_DECIMAL_POINT_FOR_NUMBERS,
              JsonReadFeature.ALLOW_TRAILING_DECIMAL_POINT_FOR_NUMBERS,
              JsonReadFeature.ALLOW_LEADING_PLUS_SIGN_FOR_NUMBERS)
          .build();

  /**
   * An object that a program has printed.
   *
   * @param fields empty if the text is incomplete or cannot be parsed
   * @param result the text of the value of {@code reward} or {@code loss}. The keys of inner
   *     objects do not count
   * @param isPlain whether the object is a line of JSON by itself
   */
  record Printed(
      String text, Optional<JsonNode> fields, Optional<String> result, boolean isPlain) {}

  private final Consumer<Printed> objects;
  private final Consumer<String> texts;
  private final StringBuilder open = new StringBuilder();
  private int depth;

  /**
   * @param texts receives each line after its objects. The lines of one object come together
   */
  PrintedObjects(Consumer<Printed> objects, Consumer<String> texts) {
    this.objects = objects;
    this.texts = texts;
  }

  /** Reads a line. Keeps it for later if it leaves an object open. */
  void readLine(String line) {
    if (depth > 0 && !continues(line)) {
      flush();
    }
    int start = depth > 0 ? 0 : line.indexOf('{');
    for (Matcher token = TOKEN.matcher(line).region(Math.max(0, start), line.length());
        start >= 0 && token.find(); ) {
      depth = Math.max(0, depth + nesting(token));
    }
    open.append(line).append('\n');
    if (depth == 0) {
      flush();
    }
  }

  private boolean continues(String line) {
    int last = open.length() - 1;
    while (Character.isWhitespace(open.charAt(last))) {
      last--;
    }
    boolean expectsValue = "[,:".indexOf(open.charAt(last)) >= 0;
    return open.length() < ProgramOutput.LONGEST_LINE
        && CONTINUATION.matcher(line).lookingAt()
        && (expectsValue || !line.stripLeading().startsWith("{"));
  }

  /** Passes on the objects of the lines that were kept. Call this at the end of the output. */
  void flush() {
    String text = open.toString().strip();
    open.setLength(0);
    depth = 0;
    findObjects(text);
    texts.accept(text);
  }

  private void findObjects(String text) {
    Matcher beginning = BEGINNING.matcher(text);
    int unclosed = 0;
    for (int from = 0; unclosed < MAX_UNCLOSED && beginning.find(from); ) {
      int start = beginning.start();
      if (text.charAt(start) != '{') {
        objects.accept(
            new Printed(
                text.substring(start), Optional.empty(), Optional.of(beginning.group()), false));
        return;
      }
      Extent extent = extent(text, start);
      String object = text.substring(start, extent.end());
      objects.accept(
          new Printed(
              object,
              extent.isClosed() ? parse(object) : Optional.empty(),
              extent.result(),
              object.length() == text.length() && PLAIN.matcher(object).matches()));
      // an incomplete object must not hide a result that follows it
      boolean isStray = !extent.isClosed() && extent.result().isEmpty();
      from = isStray ? start + 1 : extent.end();
      unclosed += isStray ? 1 : 0;
    }
  }

  private record Extent(int end, boolean isClosed, Optional<String> result) {}

  private static Extent extent(String text, int start) {
    int level = 0;
    int value = -1;
    for (Matcher token = TOKEN.matcher(text).region(start, text.length()); token.find(); ) {
      level += nesting(token);
      if (level == 1
          && token.start("key") >= 0
          && (value < 0 || token.group().contains("reward"))) {
        value = token.end();
      }
      if (level == 0) {
        return new Extent(token.end(), true, valueAt(text, value));
      }
    }
    return new Extent(text.length(), false, valueAt(text, value));
  }

  private static Optional<String> valueAt(String text, int start) {
    if (start < 0) {
      return Optional.empty();
    }
    int first = start;
    while (first < text.length() && Character.isWhitespace(text.charAt(first))) {
      first++;
    }
    Matcher value = VALUE.matcher(text).region(first, text.length());
    return Optional.of(value.lookingAt() ? value.group() : "");
  }

  private static int nesting(MatchResult token) {
    return switch (token.group()) {
      case "{" -> 1;
      case "}" -> -1;
      default -> 0;
    };
  }

  private static Optional<JsonNode> parse(String object) {
    try {
      return Optional.of(JSON.readTree(asJson(object)));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private static String asJson(String text) {
    return FOREIGN.matcher(text).replaceAll(word -> Matcher.quoteReplacement(asJson(word)));
  }

  private static String asJson(MatchResult word) {
    if (word.group(1) != null) {
      return asJson(word.group(1));
    }
    return switch (word.group().toLowerCase(Locale.ROOT)) {
      case "nan", "-nan", "+nan" -> "NaN";
      case "inf", "+inf", "infinity", "+infinity" -> "Infinity";
      case "-inf", "-infinity" -> "-Infinity";
      case "true", "np.true_" -> "true";
      case "false", "np.false_" -> "false";
      case "none" -> "null";
      case "(" -> "[";
      case ")" -> "]";
      default -> word.group();
    };
  }
}
