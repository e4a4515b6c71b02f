package org.actornas.programs.output;

import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.protocol.work.Units;

/**
 * A value with its unit.
 *
 * @param unit empty if it has none
 * @param isConverted whether the program has printed other digits
 */
record Quantity(double value, String unit, boolean isConverted) {
  static final Pattern UNIT =
      Pattern.compile(
          "\\h?(%|(?i:[num\u00b5\u03bc]?s(?:ecs?)?|[a-z]{0,5}seconds?|m|min(?:ute)?s?|h|h(?:ou)?rs?|days?"
              + "|[kmgt]?i?b(?:ps|/s)?|(?:kilo|mega|giga|tera)?bytes?|[kmgt](?:flop|mac)s?|thousand|[mb]illion)"
              + "(?![\\p{L}_=:])|(?:[num\u00b5\u03bckKMGT]?(?:J|Wh?|Hz)|[kKGT])\\b(?![=:]))");

  /** Matches a further part of a time such as {@code 1h 5m 30s}. */
  private static final Pattern PART =
      Pattern.compile(",?\\h?(\\d{1,2}+(?:\\.\\d{1,9}+)?+)" + UNIT.pattern());

  private static final int MINUTE = 60;

  /** Reads the unit in the text that follows a number. */
  static Quantity of(double value, String after) {
    Matcher unit = UNIT.matcher(after);
    if (!unit.lookingAt()) {
      return new Quantity(value, "", false);
    }
    Quantity sum = new Quantity(value, unit.group(1), false);
    Matcher part = PART.matcher(after).region(unit.end(), after.length());
    for (String larger = sum.unit(); part.lookingAt() && follows(larger, part.group(2)); ) {
      double more =
          Units.convert(Double.parseDouble(part.group(1)), part.group(2), sum.unit()).orElseThrow();
      sum = new Quantity(sum.value() + more, sum.unit(), true);
      larger = part.group(2);
      part.region(part.end(), after.length());
    }
    return sum;
  }

  /** Whether a time in one unit may go on in another. */
  private static boolean follows(String larger, String smaller) {
    OptionalDouble seconds = Units.convert(1, larger, "s");
    return seconds.orElse(0) >= MINUTE && Units.convert(1, larger, smaller).orElse(0) > 1;
  }
}
