package org.actornas.programs.output;

import com.google.re2j.Matcher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.actornas.programs.trial.LinePattern;
import org.actornas.programs.trial.Scoring;

/** Finds the numbers and the step for which the user has given patterns, in one stream. */
final class PatternNumbers {
  private static final Pattern TERMINAL_CODE =
      Pattern.compile("\\e\\[[\\d;:?]*+[A-Za-z]|\\e\\(B|\\x08");
  private static final Pattern DIGITS_BEFORE =
      Pattern.compile("(?:\\d\\.?|\\d[eE][-+]?|(?:^|[\\s=:(])-)$");
  private static final Pattern DIGITS_AFTER = Pattern.compile("(?:\\.|[eE][-+]?)?\\d");
  private static final Pattern THOUSANDS = Pattern.compile("\\d{1,3},\\d{3}(?!\\.?\\d)");
  private static final Pattern NOT_FINITE = Pattern.compile("(?i)\\b(?:nan|inf)\\b");
  private static final Pattern COMMA =
      Pattern.compile("\\d+,(?:\\d{1,2}|\\d{4,})(?![\\d.,])|0,\\d");
  private static final Pattern FOREIGN = Pattern.compile(LabelledNumbers.FOREIGN);
  private static final int CONTEXT = 20;

  private final Map<String, LinePattern> patterns;
  private final String stepName;
  private final StreamUnits units;

  /** For each name, the latest line without a number in the group, unless a number has followed. */
  private final Map<String, Place> unread = new HashMap<>();

  private FoundNumbers found = new FoundNumbers();

  PatternNumbers(Scoring scoring, StreamUnits units) {
    this.patterns = new TreeMap<>(scoring.patterns());
    this.stepName = scoring.stepName();
    this.units = units;
  }

  void readLine(String printed) {
    if (!patterns.isEmpty()) {
      String line = TERMINAL_CODE.matcher(printed).replaceAll("");
      patterns.forEach((name, pattern) -> read(name, pattern, line));
    }
  }

  /** Returns the numbers since the last call. */
  FoundNumbers take() {
    FoundNumbers taken = found;
    found = new FoundNumbers();
    return taken;
  }

  /** A place after the last number at which the pattern has found something else. */
  Optional<Place> unread(String name) {
    return Optional.ofNullable(unread.get(name));
  }

  /** Whether a place that could not be read has a number in another notation. */
  static boolean isForeign(Place place) {
    return FOREIGN.matcher(place.text().substring(place.position()).strip()).lookingAt();
  }

  private void read(String name, LinePattern pattern, String line) {
    Matcher match = pattern.compiled().matcher(line);
    if (match.find() && match.group(1) != null) {
      Place place = new Place(line, match.start(1));
      OptionalDouble value = LabelledNumbers.alone(name, match.group(1), !name.equals(stepName));
      if (value.isEmpty()) {
        unread.put(name, place);
      } else if (name.equals(stepName) || !Double.isFinite(value.getAsDouble())) {
        unread.remove(name);
        found.put(name, value.getAsDouble(), SourceLine.plain(place, false));
        return;
      } else {
        unread.remove(name);
        SourceLine source = source(name, value.getAsDouble(), match, place);
        found.put(name, source.quantity().orElseThrow().value(), source);
      }
    }
    // A group such as [0-9.]+ passes over nan, so a diverged trial would keep an earlier value.
    String finite = NOT_FINITE.matcher(line).replaceAll("0.0");
    if (!name.equals(stepName)
        && !finite.equals(line)
        && match.reset(finite).find()
        && match.group(1) != null
        && NOT_FINITE.matcher(line).region(match.start(1), match.end(1)).find()) {
      unread.remove(name);
      found.put(name, Double.NaN, SourceLine.plain(new Place(line, match.start(1)), false));
    }
  }

  private SourceLine source(String name, double value, Matcher match, Place place) {
    String line = place.text();
    String after = line.substring(match.end(1), Math.min(line.length(), match.end(1) + CONTEXT));
    String number = line.substring(match.start(1), match.end(1));
    Quantity printed = Quantity.of(value, LabelledNumbers.afterNumber(name, number, after));
    return SourceLine.ofText(
        place, units.converted(name, printed, place), ambiguity(name, match, place, after));
  }

  private static Optional<Ambiguity> ambiguity(
      String name, Matcher match, Place place, String after) {
    String group = place.text().substring(match.start(1), match.end(1));
    String before = place.text().substring(Math.max(0, match.start(1) - CONTEXT), match.start(1));
    if (COMMA.matcher(group + after).lookingAt()) {
      return Optional.of(LabelledNumbers.unreadable(name, place));
    }
    if (group.equals(group.strip())
        && (DIGITS_BEFORE.matcher(before).find()
            || DIGITS_AFTER.matcher(after).lookingAt()
            || (!group.contains(",") && THOUSANDS.matcher(group + after).lookingAt()))) {
      return Optional.of(
          new Ambiguity(
              name,
              "its pattern takes only a part of a number, %.30s".formatted(group),
              List.of(place),
              "Let the group of the pattern take the sign, all digits and the exponent, as ([-+0-9.,e]+) does, and put no .* directly before it"));
    }
    if (match.find() && match.group(1) != null && !group.equals(match.group(1))) {
      List<Place> both = List.of(place, new Place(place.text(), match.start(1)));
      return Optional.of(new Ambiguity(name, "its pattern matches twice in a line", both));
    }
    return Optional.empty();
  }
}
