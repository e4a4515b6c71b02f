package org.actornas.programs.trial;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/** A user's regular expression whose one group is a number. RE2 matches it in linear time. */
public record LinePattern(Pattern compiled) {
  private static final int LONGEST = 1000;
  private static final int MOST_INSTRUCTIONS = 2000;
  private static final int MOST_COPIES = 10_000;

  /** Matches the upper count of a repetition, and the end of a group before it. */
  private static final Pattern COUNT = Pattern.compile("(\\)|\\\\E)?\\{(?:\\d+,)?(\\d+),?}");

  /** RE2/J never finishes folding the case of U+1C80 to U+1C88. Matches what may include them. */
  private static final Pattern UNFOLDABLE =
      Pattern.compile(
          "(?s)\\(\\?[msU]*i.*(?:[\\x{1C80}-\\x{1C88}]|-\\\\?[^\\x00-\\x{1C7F}]|\\\\x\\{)");

  /**
   * Compiles a pattern.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public static LinePattern of(String text) {
    requireSmall(text.length() <= LONGEST && copies(text) <= MOST_COPIES);
    if (UNFOLDABLE.matcher(text).find()) {
      throw new IllegalArgumentException(
          "the pattern ignores case in a wide range or a code of Unicode characters. Remove (?i), and write both cases, as in [Aa]");
    }
    Pattern compiled;
    try {
      compiled = Pattern.compile(text);
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(
          "the pattern cannot be read (%s: %s). Expected a regular expression of RE2, which has no lookaround and no backreferences"
              .formatted(e.getDescription(), e.getPattern()),
          e);
    }
    requireSmall(compiled.programSize() <= MOST_INSTRUCTIONS);
    if (compiled.groupCount() != 1) {
      throw new IllegalArgumentException(
          "the pattern has %d groups. Expected one, around the number, as in \"Round ([0-9]+)\". Write (?:...) for any other group, and [(] for a printed bracket"
              .formatted(compiled.groupCount()));
    }
    return new LinePattern(compiled);
  }

  /**
   * Bounds how often the compiler copies a part. Nested counts multiply, and could fill the heap.
   */
  private static double copies(String text) {
    double ofGroups = 1;
    double ofCharacters = 1;
    for (Matcher count = COUNT.matcher(text); count.find(); ) {
      double times = Math.max(1, Double.parseDouble(count.group(2)));
      if (count.group(1) == null) {
        ofCharacters = Math.max(ofCharacters, times);
      } else {
        ofGroups *= times;
      }
    }
    return ofGroups * ofCharacters;
  }

  private static void requireSmall(boolean isSmall) {
    if (!isSmall) {
      throw new IllegalArgumentException(
          "the pattern is too large. Use at most %d characters, and + or * instead of large counts in braces"
              .formatted(LONGEST));
    }
  }

  @Override
  public String toString() {
    return compiled.pattern();
  }
}
