package org.actornas.worker.program;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
          + "(?:\\.\\d{0,200}+)?+(?:[eE][-+]?\\d{1,3})?+)(?![-.,:]?\\d|%\\|)"
          + "(?:/(?<total>\\d++)(?!\\.\\d)|(?<scale> ?[kKMG]|B)(?![\\w=:]))?)";

  private static final Pattern ANY =
      Pattern.compile(
          START
              + "(?<name>\\p{L}[\\p{L}\\w/@.-]{0,59}+)(?:"
              + SIGN
              + "|(?<=(?i:epoch|step|iter|iteration|loss|acc|accuracy)) ++)"
              + VALUE);

  private final List<String> names;
  private final String stepName;
  private final Pattern wanted;

  /**
   * @param names are found in any case, may have blanks, and need no sign before their number
   */
  LabelledNumbers(List<String> names, String stepName) {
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
                + "))(?:"
                + SIGN
                + "|\\h++(?:is )?|(?=\\[))(?<bracket>[\\[#] *+)?"
                + VALUE);
  }

  Map<String, Double> in(String text) {
    Map<String, Double> numbers = new LinkedHashMap<>();
    StringBuilder rest = new StringBuilder();
    Matcher found = wanted.matcher(text);
    while (found.find()) {
      String name = spelled(found.group("name"));
      boolean isStep = name.equals(stepName);
      // a bracket begins a list, except in "Epoch [3/10]"
      if (isStep || found.group("bracket") == null) {
        numbers.put(name, value(found, !isStep));
      }
      found.appendReplacement(rest, ";");
    }
    for (Matcher other = ANY.matcher(found.appendTail(rest)); other.find(); ) {
      numbers.putIfAbsent(other.group("name"), value(other, false));
    }
    return numbers;
  }

  private String spelled(String printed) {
    return names.contains(printed)
        ? printed
        : names.stream().filter(printed::equalsIgnoreCase).findFirst().orElse(printed);
  }

  /**
   * @param divides whether {@code 98/100} is a share, and not a count with its end
   */
  private static double value(Matcher found, boolean divides) {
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
          case "G", "B" -> 9;
          default -> 0;
        };
    return number.scaleByPowerOfTen(zeros).doubleValue();
  }
}
