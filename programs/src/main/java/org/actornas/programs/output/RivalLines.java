package org.actornas.programs.output;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Notices that different kinds of lines give one name different values, as {@code Total params} and
 * {@code Non-trainable params} do. A kind is the words before the name. This never changes a value.
 */
final class RivalLines {
  static final int CONTEXT = 200;
  private static final int MOST_KINDS = 20;

  /** How far two printed values may differ by rounding, as a share. */
  private static final double ROUNDING = 0.005;

  private static final String SPLIT = "train(?:ing)?|val(?:id(?:ation)?)?|test(?:ing)?|dev|eval";

  /** Matches a split, or a word that is no unit, label of a number, log level or weekday. */
  private static final Pattern WORD =
      Pattern.compile(
          "(?i)(?<![\\p{L}\\w/.?])(?:(?:"
              + SPLIT
              + ")\\b(?! \\w++\\W{1,3}\\d*+\\.)"
              + "|(?!(?:info|debug|warn|warning|nan|inf|mon|tue|wed|thu|fri|sat|sun|"
              + SPLIT
              + ")\\b)"
              + "\\p{L}{2,}+(?![\\w@/.]|[\"'\\h=:\\[#-]*+(?:\\d|nan\\b|inf\\b)))");

  private static final Pattern SPLIT_FIELD = Pattern.compile("(?i): ?[\"'](" + SPLIT + ")[\"']");
  private static final Pattern CONCLUSION =
      Pattern.compile("\\b(?:final|mean|average|avg|overall|best|result)\\b");

  /** The first and the last line of a kind. */
  private record Span(long first, long last) {}

  private final String name;
  private final Map<String, Span> kinds = new HashMap<>();
  private long lines;
  private double latest = Double.NaN;
  private List<String> doubts = List.of();

  RivalLines(String name) {
    this.name = name;
  }

  /** Whether two values may be one number, printed with more or fewer digits. */
  static boolean agree(double one, double other) {
    if (!Double.isFinite(one) || !Double.isFinite(other)) {
      return Double.compare(one, other) == 0;
    }
    double gap = Math.abs(one - other);
    int places = Math.min(BigDecimal.valueOf(one).scale(), BigDecimal.valueOf(other).scale());
    return gap <= 0.51 * Math.pow(10, -places) && (places > 1 || gap <= ROUNDING * Math.abs(one));
  }

  /** Returns the doubts about a value whose name follows some text. */
  List<String> after(String before, double value) {
    return add(kind(WORD, before), value);
  }

  /** Returns the doubts about a value in an object, which may name its split in another field. */
  List<String> inObject(String object, double value) {
    String kind = kind(SPLIT_FIELD, object);
    return kind.isEmpty() ? List.of() : add(kind, value);
  }

  private static String kind(Pattern words, String text) {
    return words
        .matcher(text)
        .results()
        .map(word -> word.group().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(" "));
  }

  private List<String> add(String kind, double value) {
    if (!kinds.containsKey(kind) && agree(latest, value)) {
      return doubts; // an echo, such as "Saving the model with acc 0.9"
    }
    latest = value;
    lines++;
    Span own = new Span(kinds.getOrDefault(kind, new Span(lines, lines)).first(), lines);
    if (kinds.size() < MOST_KINDS || kinds.containsKey(kind)) {
      kinds.put(kind, own);
    }
    boolean concludes = CONCLUSION.matcher(kind).find();
    // A series outdates the lines before it, and a conclusion outdates its parts.
    boolean hasRival =
        kinds.entrySet().stream()
            .filter(other -> !other.getKey().equals(kind))
            .filter(other -> own.first() == own.last() || other.getValue().last() > own.first())
            .anyMatch(other -> !concludes || CONCLUSION.matcher(other.getKey()).find());
    doubts =
        hasRival
            ? List.of(
                "\"%s\" has different values in different kinds of lines, and the last line counts. Give it a pattern that matches only the right line"
                    .formatted(name))
            : List.of();
    return doubts;
  }
}
