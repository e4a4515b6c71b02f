package org.actornas.programs.output;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Notices that different kinds of lines give one name different values, as {@code Total params} and
 * {@code Non-trainable params} do. A kind is the words before the name.
 */
final class RivalLines {
  static final int CONTEXT = 200;
  private static final int MOST_KINDS = 20;
  private static final int MOST_QUOTED = 4;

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

  /** The numbers of the first and the last line of a kind, and the place in the last one. */
  private record Span(long first, long last, Place place) {}

  private final String name;
  private final Map<String, Span> kinds = new HashMap<>();
  private long lines;
  private double latest = Double.NaN;
  private Optional<Ambiguity> ambiguity = Optional.empty();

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

  /** Checks a value whose name follows some text. */
  Optional<Ambiguity> after(String before, double value, Place place) {
    return add(kind(WORD, before), value, place);
  }

  /** Checks a value in an object, which may name its split in another field. */
  Optional<Ambiguity> inObject(double value, Place place) {
    String kind = kind(SPLIT_FIELD, place.text());
    return kind.isEmpty() ? Optional.empty() : add(kind, value, place);
  }

  private static String kind(Pattern words, String text) {
    return words
        .matcher(text)
        .results()
        .map(word -> word.group().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(" "));
  }

  private Optional<Ambiguity> add(String kind, double value, Place place) {
    if (!kinds.containsKey(kind) && agree(latest, value)) {
      return ambiguity; // an echo, such as "Saving the model with acc 0.9"
    }
    latest = value;
    lines++;
    Span earlier = kinds.get(kind);
    Span own = new Span(earlier == null ? lines : earlier.first(), lines, place);
    if (kinds.size() < MOST_KINDS || kinds.containsKey(kind)) {
      kinds.put(kind, own);
    }
    boolean concludes = CONCLUSION.matcher(kind).find();
    // A series outdates the lines before it, and a conclusion outdates its parts.
    List<Place> rivals =
        kinds.entrySet().stream()
            .filter(other -> !other.getKey().equals(kind))
            .filter(other -> own.first() == own.last() || other.getValue().last() > own.first())
            .filter(other -> !concludes || CONCLUSION.matcher(other.getKey()).find())
            .map(Map.Entry::getValue)
            .sorted(Comparator.comparingLong(Span::last))
            .map(Span::place)
            .toList();
    List<Place> candidates =
        Stream.concat(rivals.stream().limit(MOST_QUOTED), Stream.of(place)).toList();
    ambiguity =
        Optional.of(new Ambiguity(name, "different kinds of lines give it values", candidates))
            .filter(_ -> !rivals.isEmpty());
    return ambiguity;
  }
}
