package org.actornas.programs.output;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.programs.trial.EvaluationMethod;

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
          + "(?:\\.\\d{0,200}+)?+(?:[eE][-+]?\\d{1,3})?+)(?![-.,:]?\\d|%\\|)"
          + "(?:/(?<total>\\d++)(?!\\.\\d)|(?<scale> ?[kKMG]|B)(?![\\w=:]))?)";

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

  private static final Pattern UNIT =
      Pattern.compile(
          "\\h?(%|(?i:[num\u00b5\u03bc]?s(?:ecs?)?|[a-z]{0,5}seconds?|m|min(?:ute)?s?|h|hours?|[kmgt]?i?b(?:ps|/s)?|bytes)(?![\\p{L}_=:]))");

  private static final Pattern BEST =
      Pattern.compile("(?i)\\bbest (?:(?:val\\w*|test|dev|eval) )?$");
  private static final Pattern SPLIT =
      Pattern.compile("(?i)\\b(train|val|test|dev|eval)[a-z]*+\\W{1,3}$");
  private static final Pattern BARE_NUMBER =
      Pattern.compile("(?<![^\\s(])(?<![=:] )[\\d.,]*\\d[kKMGB]? $");

  /** Matches a word that is not the label of the next number. */
  private static final Pattern WORD = Pattern.compile(" \\p{L}[\\w/]*+(?!\\h*+[-=:\\d])");

  private static final String ADVICE =
      ", and the last one counts. A name may include the word before it, as in \"val loss\". Or give it a pattern";

  private static final Pattern ALONE =
      Pattern.compile("\\h*+(?:" + NONE + "|" + VALUE + ")(?<rest>\\D*+)");
  private static final Pattern SCALE = Pattern.compile(" ?([kKMG])\\b");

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

  private final EvaluationMethod.StepListener listener;
  private final Set<String> withSign = new HashSet<>();
  private final Set<String> withoutBest = new HashSet<>();
  private final Map<String, String> splits = new HashMap<>();
  private final Set<String> inSeveralSplits = new HashSet<>();
  private final Map<String, RivalLines> rivals = new HashMap<>();
  private final List<String> names;
  private final String stepName;
  private final Pattern wanted;

  /**
   * @param names are found in any case, may have blanks, and need no sign before their number
   */
  LabelledNumbers(List<String> names, String stepName, EvaluationMethod.StepListener listener) {
    this.listener = listener;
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
  }

  /** Reads a text that is one number, with any unit; empty if it is something else. */
  static OptionalDouble alone(String name, String text, boolean divides) {
    Matcher found = ALONE.matcher(text);
    return found.matches()
        ? OptionalDouble.of(found.group("none") == null ? value(name, found, divides) : Double.NaN)
        : OptionalDouble.empty();
  }

  /** The unit in or after a number that stands {@link #alone}. A factor after it is a unit too. */
  static String unitOf(String name, String number, String after) {
    Matcher found = ALONE.matcher(number);
    String rest =
        !found.matches() ? after : isBytes(name, found) ? "B" : found.group("rest") + after;
    return Stream.of(UNIT.matcher(rest), SCALE.matcher(rest))
        .filter(Matcher::lookingAt)
        .map(unit -> unit.group(1))
        .findFirst()
        .orElse("");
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
      } else if (counts(name, before, found, after)) {
        double value = isNone ? Double.NaN : value(name, found, true);
        Double earlier = numbers.put(name, value);
        if (earlier != null && !earlier.equals(value)) {
          doubt(name, "has two values in a line" + ADVICE);
        }
        if (Double.isFinite(value)) {
          check(name, before, found, after);
          int position =
              text.length() == line.length() ? found.end() : line.lastIndexOf(found.group());
          all.sources().put(name, new SourceLine(line, position, doubts(name, value, found, text)));
        }
      }
      found.appendReplacement(rest, ";");
    }
    for (Matcher other = ANY.matcher(found.appendTail(rest)); other.find(); ) {
      numbers.putIfAbsent(other.group("name"), value(other.group("name"), other, false));
    }
    return all;
  }

  private List<String> doubts(String name, double value, Matcher found, String text) {
    if (hasSecond(
        value,
        found,
        text.substring(found.end(), Math.min(text.length(), found.end() + 2 * CONTEXT)))) {
      return List.of(
          "\"%s\" is followed by several numbers, and the first one counts. Give it a pattern whose group is the right one"
              .formatted(name));
    }
    return inSeveralSplits.contains(name)
        ? List.of()
        : rivals(name)
            .after(
                text.substring(Math.max(0, found.start() - RivalLines.CONTEXT), found.start()),
                value);
  }

  /** Whether another value of the same kind follows. A count after a fraction is none. */
  private static boolean hasSecond(double value, Matcher found, String after) {
    Matcher unit = UNIT.matcher(after);
    String ownUnit = unit.lookingAt() ? unit.group() : "";
    Matcher second = SECOND.matcher(after).region(ownUnit.length(), after.length());
    if (found.group("total") != null || !second.lookingAt()) {
      return false;
    }
    String number = second.group("number");
    int end = second.end() + (after.startsWith(ownUnit, second.end()) ? ownUnit.length() : 0);
    return SECOND_END.matcher(after.substring(end)).lookingAt()
        && (number.contains(".") || !found.group("number").contains("."))
        && !RivalLines.agree(value, Double.parseDouble(number));
  }

  /** Whether a value is neither in a list, nor a remark on a name that had a clearer value. */
  private boolean counts(String name, String before, Matcher found, String after) {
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
        && !UNIT.matcher(after).lookingAt()) {
      doubt(
          name,
          "is also in a sentence, whose number is ignored. If it should count, print = before it, or give it a pattern");
      return false;
    }
    return true;
  }

  private void check(String name, String before, Matcher found, String after) {
    Matcher split = SPLIT.matcher(before);
    String word = split.find() ? split.group(1) : "";
    if (!splits.computeIfAbsent(name, any -> word).equalsIgnoreCase(word)) {
      inSeveralSplits.add(name);
      doubt(name, "follows different words, such as train and val" + ADVICE);
    }
    if (found.group("sign") == null
        && BARE_NUMBER.matcher(before).find()
        && WORD.matcher(after).lookingAt()) {
      doubt(
          name,
          "stands between two numbers, and the second one counts. Print = between the name and its number, or give it a pattern");
    }
    Matcher unit = UNIT.matcher(isBytes(name, found) ? "B" : after);
    listener.sawUnit(name, unit.lookingAt() ? unit.group(1) : "");
  }

  private void doubt(String name, String reason) {
    listener.doubted('"' + name + "\" " + reason);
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
          default -> 0;
        };
    return number.scaleByPowerOfTen(zeros).doubleValue();
  }
}
