package org.actornas.programs.output;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.programs.output.PrintedObjects.Printed;
import org.actornas.programs.trial.Scoring;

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
  private static final Pattern VALUE =
      Pattern.compile("\\p{javaWhitespace}*+(<[^>\\n]*+|[^,}\\n]*+)");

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
   * @param result its {@code reward}, or else its {@code loss}. The keys of inner objects do not
   *     count
   * @param isPlain whether the object is a line of JSON by itself
   */
  record Printed(String text, Optional<JsonNode> fields, Optional<Entry> result, boolean isPlain) {}

  /** A key, and the text of its value. */
  record Entry(String key, String value) {}

  private final BiConsumer<String, List<Printed>> texts;
  private final StringBuilder open = new StringBuilder();
  private int depth;

  /**
   * @param texts receives each line with its objects. The lines of one object come together
   */
  PrintedObjects(BiConsumer<String, List<Printed>> texts) {
    this.texts = texts;
  }

  /** Passes on an open object that the next line does not continue. */
  void flushBefore(String line) {
    if (depth > 0 && !continues(line)) {
      flush();
    }
  }

  /** Reads a line, after {@link #flushBefore}. Keeps it for later if it leaves an object open. */
  void readLine(String line) {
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
    texts.accept(text, objectsIn(text));
  }

  private static List<Printed> objectsIn(String text) {
    List<Printed> objects = new ArrayList<>();
    Matcher beginning = BEGINNING.matcher(text);
    int unclosed = 0;
    for (int from = 0; unclosed < MAX_UNCLOSED && beginning.find(from); ) {
      int start = beginning.start();
      if (text.charAt(start) != '{') {
        Entry result = new Entry(key(beginning), beginning.group());
        objects.add(
            new Printed(text.substring(start), Optional.empty(), Optional.of(result), false));
        break;
      }
      Extent extent = extent(text, start);
      String object = text.substring(start, extent.end());
      objects.add(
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
    return objects;
  }

  private record Extent(int end, boolean isClosed, Optional<Entry> result) {}

  private static Extent extent(String text, int start) {
    int level = 0;
    Optional<MatchResult> key = Optional.empty();
    Matcher token = TOKEN.matcher(text).region(start, text.length());
    while (token.find()) {
      level += nesting(token);
      if (level == 0) {
        break;
      }
      if (level == 1
          && token.start("key") >= 0
          && (key.isEmpty() || key(token).equals(Scoring.REWARD))) {
        key = Optional.of(token.toMatchResult());
      }
    }
    int end = level == 0 ? token.end() : text.length();
    return new Extent(end, level == 0, key.map(found -> entry(text, found)));
  }

  private static String key(MatchResult found) {
    return found.group().contains(Scoring.REWARD) ? Scoring.REWARD : Scoring.LOSS;
  }

  private static Entry entry(String text, MatchResult key) {
    Matcher value = VALUE.matcher(text).region(key.end(), text.length());
    return new Entry(key(key), value.lookingAt() ? value.group(1) : "");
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
