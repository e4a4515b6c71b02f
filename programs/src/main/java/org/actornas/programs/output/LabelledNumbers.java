package org.actornas.programs.output;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the numbers in a text for people, such as {@code Epoch 3/10: loss=0.2, accuracy: 91.2%}.
 */
final class LabelledNumbers {
  /** Keeps {@code loss} from matching in {@code val_loss}, {@code train/loss} or a file name. */
  private static final String START = "(?<![\\p{L}\\w/@-])(?<!\\w\\.)";

  private static final String SIGN = "[\"']?+\\h*+[=:]\\h*+";

  /** Matches no time of day, date, version, decimal comma or percentage of a progress bar. */
  private static final String VALUE =
      "(?:[A-Za-z][\\w.]{0,20}+\\(\\[?+)?+(?:(?<odd>[-+]?(?i:nan|inf(?:inity)?))\\b"
          + "|(?<number>[-+]?+(?>[1-9]\\d{0,2}(?:,\\d{3}){1,6}(?!\\d)|\\d{1,200}|(?=\\.\\d))"
          + "(?:\\.\\d{0,200}+)?+(?:[eE][-+]?\\d{1,3})?+)(?![-.,:_']?\\d|%\\|)"
          + "(?:/(?<total>\\d++)(?!\\.\\d)|(?<scale> ?[kKMGT]|B)(?![\\w=:]))?)";

  private static final Pattern ANY =
      Pattern.compile(
          START
              + "(?<name>(?i:(?:train(?:ing)?|val(?:id(?:ation)?)?|test|dev|eval) )?"
              + "\\p{L}[\\p{L}\\w/@.-]{0,59}+)(?:"
              + SIGN
              + "|(?<=(?i:epoch|step|iter|iteration|loss|acc|accuracy)) ++)"
              + VALUE);

  /** Matches what a program prints when it has no number. */
  private static final String NONE =
      "(?<none>(?i:none|null|nil|undefined|n/?a)\\b|\\[[^\\[\\]]*+(?<=(?i:nan|inf|none))])";

  /** Matches a number with a decimal comma or with separators other than 1,234.5 has. */
  static final String FOREIGN = "[-+]?(?:[\\d.]*\\d[,_']\\d|\\d{1,3}(?:\\.\\d{3}){2})";

  private static final Pattern BEST =
      Pattern.compile("(?i)\\bbest (?:(?:val\\w*|test|dev|eval) )?$");
  private static final Pattern SPLIT =
      Pattern.compile("(?i)\\b(train|val|test|dev|eval)[a-z]*+\\W{1,3}$");
  private static final Pattern BARE_NUMBER =
      Pattern.compile("(?<![^\\s(])(?<![=:] )[\\d.,]*\\d[kKMGB]? $");

  /** Matches a word that is not the label of the next number. */
  private static final Pattern WORD = Pattern.compile(" \\p{L}[\\w/]*+(?!\\h*+[-=:\\d])");

  private static final Pattern ALONE =
      Pattern.compile("\\h*+(?:" + NONE + "|" + VALUE + ")(?<rest>\\D*+)");

  /** Matches a further number that has no label of its own, in brackets or after a separator. */
  private static final Pattern SECOND =
      Pattern.compile(
          "(?:\\h*+[(\\[]\\h*+(?i:(?:avg|average|mean|ema|running|smoothed)[.:=]?\\h*+)?|\\h*+(?:[/,|]|-+>|\u2192)\\h*+|\\h++)"
              + "(?<number>-?\\d++(?:\\.\\d++)?+(?:[eE][-+]?\\d++)?+)");

  /** Matches what follows a number that has no unit or noun of its own. */
  private static final Pattern SECOND_END =
      Pattern.compile(
          "\\.?\\h*+$|\\h*+[)\\],;|]|/\\d++\\.|\\h++(?:[^\\p{L}%]|[\\w@/-]++\\h*+[=:\\d])");

  /** How many characters before a name can qualify it. */
  private static final int CONTEXT = 30;

  private final StreamUnits units;
  private final Set<String> withSign = new HashSet<>();
  private final Set<String> withoutBest = new HashSet<>();
  private final Map<String, Value> latest = new HashMap<>();

  /** The first ambiguity of each name that concerns all its values. */
  private final Map<String, Ambiguity> ambiguities = new HashMap<>();

  /** For each name, a number that cannot be read, unless a value has followed. */
  private final Map<String, Ambiguity> unreadable = new HashMap<>();

  private final Map<String, RivalLines> rivals = new HashMap<>();
  private final List<String> names;
  private final String stepName;
  private final Pattern wanted;
  private final Pattern foreign;

  /**
   * @param split the word before the name, such as train; empty if it has none
   */
  private record Value(double number, String split, Place place) {}

  /**
   * @param names are found in any case, may have blanks, and need no sign before their number
   */
  LabelledNumbers(List<String> names, String stepName, StreamUnits units) {
    this.units = units;
    this.names = Stream.concat(names.stream(), Stream.of(stepName)).toList();
    this.stepName = stepName;
    String any =
        this.names.stream()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    this.wanted =
        Pattern.compile(
            START
                + "(?<name>(?iu:"
                + any
                + "))(?:(?<sign>"
                + SIGN
                + ")|\\h++(?:is )?|(?=\\[))(?:"
                + NONE
                + "|(?<bracket>[\\[#] *+)?"
                + VALUE
                + ")");
    this.foreign =
        Pattern.compile(
            "%s(?<name>(?iu:%s))(?:%s(?=\\d++:\\d\\d)|(?:%3$s|\\h++)(?=%s))(?!%s)"
                .formatted(START, any, SIGN, FOREIGN, VALUE));
  }

  /** Reads a text that is one number, with any unit; empty if it is something else. */
  static OptionalDouble alone(String name, String text, boolean divides) {
    Matcher found = ALONE.matcher(text);
    return found.matches()
        ? OptionalDouble.of(found.group("none") == null ? value(name, found, divides) : Double.NaN)
        : OptionalDouble.empty();
  }

  /** The text that follows a number that stands {@link #alone}, with any unit in its group. */
  static String afterNumber(String name, String group, String after) {
    Matcher found = ALONE.matcher(group);
    return !found.matches() ? after : isBytes(name, found) ? "B" : found.group("rest") + after;
  }

  static Ambiguity unreadable(String name, Place place) {
    return new Ambiguity(
        name,
        "its number has a decimal comma or another separator",
        List.of(place),
        "Print it as in 1234.5. LC_ALL=C makes most programs do so");
  }

  /** The ambiguity that concerns all values of a name. */
  Optional<Ambiguity> ambiguity(String name) {
    return Optional.ofNullable(ambiguities.get(name));
  }

  /** A number after the last value of a name that cannot be read. */
  Optional<Ambiguity> unreadable(String name) {
    return Optional.ofNullable(unreadable.get(name));
  }

  RivalLines rivals(String name) {
    return rivals.computeIfAbsent(name, RivalLines::new);
  }

  /**
   * @param text the line without the objects that were read
   */
  FoundNumbers in(String text, String line) {
    FoundNumbers all = new FoundNumbers();
    Map<String, Double> numbers = all.values();
    StringBuilder rest = new StringBuilder();
    Matcher found = wanted.matcher(text);
    for (int end = 0; found.find(); end = found.end()) {
      String name = spelled(found.group("name"));
      String before = text.substring(Math.max(end, found.start() - CONTEXT), found.start());
      String after = text.substring(found.end(), Math.min(text.length(), found.end() + CONTEXT));
      boolean isNone = found.group("none") != null;
      if (name.equals(stepName)) {
        if (!isNone) {
          numbers.putIfAbsent(name, value(name, found, false));
        }
      } else if (counts(name, before, found, after, place(found, line))) {
        double value = isNone ? Double.NaN : value(name, found, true);
        unreadable.remove(name);
        if (Double.isFinite(value)) {
          SourceLine source = source(name, value, found, text, line, before);
          all.put(name, source.quantity().orElseThrow().value(), source);
        } else {
          numbers.put(name, value);
        }
      }
      found.appendReplacement(rest, ";");
    }
    for (Matcher other = foreign.matcher(text); other.find(); ) {
      String name = spelled(other.group("name"));
      unreadable.put(name, unreadable(name, new Place(text, other.end())));
    }
    for (Matcher other = ANY.matcher(found.appendTail(rest)); other.find(); ) {
      numbers.putIfAbsent(other.group("name"), value(other.group("name"), other, false));
    }
    return all;
  }

  /** The place of a number, which was found in its line or in a part of it. */
  private static Place place(Matcher found, String line) {
    int start =
        line.startsWith(found.group(), found.start())
            ? found.start()
            : line.lastIndexOf(found.group());
    int offset = Math.max(0, found.start("number") - found.start());
    return new Place(line, Math.max(0, start) + offset);
  }

  private SourceLine source(
      String name, double value, Matcher found, String text, String line, String before) {
    Place place = place(found, line);
    String after = text.substring(found.end(), Math.min(text.length(), found.end() + 2 * CONTEXT));
    Quantity quantity =
        units.converted(name, Quantity.of(value, isBytes(name, found) ? "B" : after), place);
    compare(name, new Value(quantity.value(), split(before), place));
    checkBareNumber(name, before, found, after, place);
    String words = text.substring(Math.max(0, found.start() - RivalLines.CONTEXT), found.start());
    Optional<Ambiguity> ambiguity =
        second(name, value, found, after, place)
            .or(() -> rivals(name).after(words, quantity.value(), place));
    return SourceLine.ofText(place, quantity, ambiguity);
  }

  /** Finds another value of the same kind after a number. A count after a fraction is none. */
  private static Optional<Ambiguity> second(
      String name, double value, Matcher found, String after, Place place) {
    Matcher unit = Quantity.UNIT.matcher(after);
    String ownUnit = unit.lookingAt() ? unit.group() : "";
    Matcher second = SECOND.matcher(after).region(ownUnit.length(), after.length());
    if (found.group("total") != null || !second.lookingAt()) {
      return Optional.empty();
    }
    String number = second.group("number");
    int end = second.end() + (after.startsWith(ownUnit, second.end()) ? ownUnit.length() : 0);
    boolean isRival =
        SECOND_END.matcher(after.substring(end)).lookingAt()
            && (number.contains(".") || !found.group("number").contains("."))
            && !RivalLines.agree(value, Double.parseDouble(number));
    Place other = shifted(place, found.end() - found.start("number") + second.start("number"));
    return Optional.of(new Ambiguity(name, "several numbers follow it", List.of(place, other)))
        .filter(_ -> isRival);
  }

  private static Place shifted(Place place, int distance) {
    return new Place(
        place.text(), Math.clamp((long) place.position() + distance, 0, place.text().length()));
  }

  /** Whether a value is neither in a list, nor a remark on a name that had a clearer value. */
  private boolean counts(String name, String before, Matcher found, String after, Place place) {
    boolean hasSign = found.group("sign") != null;
    if (found.group("bracket") != null && !(hasSign && after.startsWith("]"))) {
      return false;
    }
    if (BEST.matcher(before).find()) {
      return !withoutBest.contains(name);
    }
    withoutBest.add(name);
    if (hasSign) {
      withSign.add(name);
    } else if (withSign.contains(name)
        && found.group("number") != null
        && WORD.matcher(after).lookingAt()
        && !Quantity.UNIT.matcher(after).lookingAt()) {
      Value earlier = latest.get(name);
      if (earlier != null && !RivalLines.agree(earlier.number(), value(name, found, true))) {
        note(name, "a sentence gives it another value", earlier.place(), place);
      }
      return false;
    }
    return true;
  }

  private static String split(String before) {
    Matcher split = SPLIT.matcher(before);
    return split.find() ? split.group(1).toLowerCase(Locale.ROOT) : "";
  }

  /** Compares a value with the previous one, unless it only repeats that. */
  private void compare(String name, Value value) {
    Value earlier = latest.get(name);
    if (earlier != null && RivalLines.agree(earlier.number(), value.number())) {
      latest.put(name, new Value(value.number(), earlier.split(), earlier.place()));
      return;
    }
    latest.put(name, value);
    if (earlier == null) {
      return;
    }
    if (earlier.place().text().equals(value.place().text())) {
      note(name, "it has two values in a line", earlier.place(), value.place());
    } else if (!earlier.split().equals(value.split())) {
      note(name, "it follows different words", earlier.place(), value.place());
    }
  }

  private void checkBareNumber(
      String name, String before, Matcher found, String after, Place place) {
    Matcher bare = BARE_NUMBER.matcher(before);
    if (found.group("sign") == null && bare.find() && WORD.matcher(after).lookingAt()) {
      int distance = found.start("number") - found.start() + before.length() - bare.start();
      note(name, "it stands between two numbers", shifted(place, -distance), place);
    }
  }

  private void note(String name, String reason, Place one, Place other) {
    ambiguities.putIfAbsent(name, new Ambiguity(name, reason, List.of(one, other)));
  }

  /** Only parameters are counted in billions. */
  private static boolean isBytes(String name, Matcher found) {
    return "B".equals(found.group("scale")) && !name.matches("(?i).*param.*");
  }

  private String spelled(String printed) {
    return names.contains(printed)
        ? printed
        : names.stream().filter(printed::equalsIgnoreCase).findFirst().orElse(printed);
  }

  /**
   * @param divides whether {@code 98/100} is a share, and not a count with its end
   */
  private static double value(String name, Matcher found, boolean divides) {
    String odd = found.group("odd");
    if (odd != null) {
      return Double.parseDouble(
          odd.replaceFirst("(?i)nan", "NaN").replaceFirst("(?i)inf.*", "Infinity"));
    }
    BigDecimal number = new BigDecimal(found.group("number").replace(",", ""));
    if (divides && found.group("total") != null && number.scale() == 0) {
      return number.doubleValue() / Double.parseDouble(found.group("total"));
    }
    int zeros =
        switch (Objects.requireNonNullElse(found.group("scale"), "").strip()) {
          case "k", "K" -> 3;
          case "M" -> 6;
          case "G", "B" -> isBytes(name, found) ? 0 : 9;
          case "T" -> 12;
          default -> 0;
        };
    return number.scaleByPowerOfTen(zeros).doubleValue();
  }
}
