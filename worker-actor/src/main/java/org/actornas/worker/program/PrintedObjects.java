package org.actornas.worker.program;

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
  private static final String STRING = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+'";

  /** Matches the key of a result, a string, or a brace. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?<key>(?<quote>[\"']|\\b)(?:reward|loss)\\k<quote>\\s*:)|" + STRING + "|[{}]");

  /** Matches the beginning of an object, or the quoted key of a result that has lost its braces. */
  private static final Pattern BEGINNING =
      Pattern.compile("\\{|([\"'])(?:reward|loss)\\1\\s*:\\s*(?i:[-+.\\d]|nan|inf)");

  /** Matches a string, or a word that JSON spells differently, or NumPy's wrapper of a number. */
  private static final Pattern FOREIGN =
      Pattern.compile(
          STRING
              + "|\\bnp\\.\\w+\\(([^()]*+)\\)|[-+]?\\b(?i:nan|inf|infinity)\\b(?!\\s*:)|\\b(?:True|False|None)\\b");

  private static final Pattern PLAIN = Pattern.compile("\\{ *\"[^\\n]*");
  private static final Pattern CONTINUATION = Pattern.compile("[\\s\"'}\\]]");
  private static final Pattern COLOUR = Pattern.compile("\u001B\\[[\\d;?]*[A-Za-z]");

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
   * @param namesResult whether the text has the key {@code reward} or {@code loss} outside of inner
   *     objects
   * @param isPlain whether the object is a line of JSON by itself
   */
  record Printed(String text, Optional<JsonNode> fields, boolean namesResult, boolean isPlain) {}

  private final Consumer<Printed> objects;
  private final StringBuilder open = new StringBuilder();
  private int depth;

  PrintedObjects(Consumer<Printed> objects) {
    this.objects = objects;
  }

  /** Reads a line. Keeps it for later if it leaves an object open. */
  void readLine(String coloured) {
    String line = COLOUR.matcher(coloured).replaceAll("");
    if (!CONTINUATION.matcher(line).lookingAt() || open.length() >= ProgramOutput.LONGEST_LINE) {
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

  /** Passes on the objects of the lines that were kept. Call this at the end of the output. */
  void flush() {
    String text = open.toString();
    open.setLength(0);
    depth = 0;
    Matcher beginning = BEGINNING.matcher(text);
    int unclosed = 0;
    for (int from = 0; unclosed < MAX_UNCLOSED && beginning.find(from); ) {
      int start = beginning.start();
      if (text.charAt(start) != '{') {
        objects.accept(new Printed(text.substring(start), Optional.empty(), true, false));
        return;
      }
      Extent extent = extent(text, start);
      String object = text.substring(start, extent.end());
      boolean isPlain = object.equals(text.strip()) && PLAIN.matcher(object).matches();
      objects.accept(
          new Printed(
              object,
              extent.isClosed() ? parse(object) : Optional.empty(),
              extent.namesResult(),
              isPlain));
      // a stray brace must not hide a result that follows it
      boolean isStray = !extent.isClosed() && !extent.namesResult();
      from = isStray ? start + 1 : extent.end();
      unclosed += isStray ? 1 : 0;
    }
  }

  private record Extent(int end, boolean isClosed, boolean namesResult) {}

  private static Extent extent(String text, int start) {
    int level = 0;
    boolean namesResult = false;
    for (Matcher token = TOKEN.matcher(text).region(start, text.length()); token.find(); ) {
      level += nesting(token);
      namesResult |= level == 1 && token.start("key") >= 0;
      if (level == 0) {
        return new Extent(token.end(), true, namesResult);
      }
    }
    return new Extent(text.length(), false, namesResult);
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
      case "true" -> "true";
      case "false" -> "false";
      case "none" -> "null";
      default -> word.group();
    };
  }
}
