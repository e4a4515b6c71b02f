package org.actornas.programs.output;

import com.google.re2j.Matcher;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A pattern that reads one of several candidates. It has no backslash and no quotation mark, so
 * that users can paste it into a file, a shell or Python.
 *
 * @param number what its group matches
 */
record SuggestedPattern(String text, String number) {
  private static final int LONGEST_CONTEXT = 120;
  private static final int USUAL_WORDS = 2;
  private static final String PLAIN = "[-+0-9.e]+";

  private static final Pattern TOKEN =
      Pattern.compile("(?<word>\\p{L}[\\p{L}\\w@/-]*)|(?<number>\\d[\\d.]*(?:e[-+]?\\d+)?)|\\h+|.");

  /** Matches a number with separators, a factor or a total, as in 2,410, 1.2M or 98/100. */
  private static final Pattern COMPOUND = Pattern.compile("[-+\\d.]+(?:[,/]\\d|[kKMGB]\\b)");

  /** Returns the shortest pattern that matches a place and no rival; empty if there is none. */
  static Optional<SuggestedPattern> of(Place place, List<Place> rivals) {
    String text = place.text();
    int lineStart = text.lastIndexOf('\n', place.position() - 1) + 1;
    int start = Math.max(lineStart, place.position() - LONGEST_CONTEXT);
    String before = text.substring(start, place.position()).stripTrailing();
    boolean isCompound = COMPOUND.matcher(text).region(place.position(), text.length()).lookingAt();
    String pattern = " *(" + (isCompound ? "[^ )]+" : PLAIN) + ")";
    int words = 0;
    for (MatchResult token : TOKEN.matcher(before).results().toList().reversed()) {
      pattern = generalized(token) + pattern;
      boolean isWord = token.group("word") != null;
      if (isWord && ++words >= USUAL_WORDS && reading(pattern, place, rivals).isPresent()) {
        return reading(pattern, place, rivals);
      }
    }
    String whole = pattern;
    return reading(whole, place, rivals)
        .filter(_ -> before.matches(".*\\p{L}.*"))
        .or(() -> reading("^ *" + whole, place, rivals));
  }

  private static String generalized(MatchResult token) {
    String text = token.group();
    if (token.group("number") != null) {
      return PLAIN;
    }
    if (text.isBlank()) {
      return text.contains("\t") ? "[[:blank:]]*" : " *";
    }
    if (token.group("word") != null || text.matches("[-=:,;/%#@<>&~_]")) {
      return text;
    }
    return text.matches("[(){}.*+?|]") ? "[" + text + "]" : ".";
  }

  private static Optional<SuggestedPattern> reading(
      String pattern, Place place, List<Place> rivals) {
    com.google.re2j.Pattern compiled = com.google.re2j.Pattern.compile("(?m)" + pattern);
    Matcher own = compiled.matcher(place.text());
    if (!own.find() || own.start(1) != place.position()) {
      return Optional.empty();
    }
    String number = place.text().substring(own.start(1), own.end(1));
    boolean matchesRival =
        own.find()
            || rivals.stream()
                .map(Place::text)
                .anyMatch(line -> !line.equals(place.text()) && compiled.matcher(line).find());
    return matchesRival ? Optional.empty() : Optional.of(new SuggestedPattern(pattern, number));
  }
}
