package org.actornas.programs.output;

import com.google.re2j.Matcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.actornas.programs.trial.EvaluationMethod;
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
  private static final int CONTEXT = 20;

  private final Map<String, LinePattern> patterns;
  private final String stepName;
  private final EvaluationMethod.StepListener listener;

  /** For each name, the latest line without a number in the group, unless a number has followed. */
  private final Map<String, String> unread = new HashMap<>();

  private FoundNumbers found = new FoundNumbers();

  PatternNumbers(Scoring scoring, EvaluationMethod.StepListener listener) {
    this.patterns = new TreeMap<>(scoring.patterns());
    this.stepName = scoring.stepName();
    this.listener = listener;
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

  /** Quotes a line after the last number in which the pattern has found something else. */
  Optional<String> unread(String name) {
    return Optional.ofNullable(unread.get(name));
  }

  private void read(String name, LinePattern pattern, String line) {
    Matcher match = pattern.compiled().matcher(line);
    if (match.find() && match.group(1) != null) {
      int position = match.end(1);
      OptionalDouble value = LabelledNumbers.alone(name, match.group(1), !name.equals(stepName));
      if (value.isPresent()) {
        unread.remove(name);
        boolean isChecked = !name.equals(stepName) && Double.isFinite(value.getAsDouble());
        found.put(
            name,
            value.getAsDouble(),
            new SourceLine(line, position, isChecked ? check(name, match, line) : List.of()));
        if (!isChecked) {
          return;
        }
      } else {
        noteUnread(name, line, position);
      }
    }
    // A group such as [0-9.]+ passes over nan, so a diverged trial would keep an earlier value.
    String finite = NOT_FINITE.matcher(line).replaceAll("0.0");
    if (!finite.equals(line)
        && match.reset(finite).find()
        && match.group(1) != null
        && !line.startsWith(match.group(1), match.start(1))) {
      noteUnread(name, line, match.end(1));
    }
  }

  private void noteUnread(String name, String line, int position) {
    unread.put(name, new SourceLine(line, position, List.of()).quote());
  }

  private List<String> check(String name, Matcher match, String line) {
    String group = match.group(1);
    String before = line.substring(Math.max(0, match.start(1) - CONTEXT), match.start(1));
    String after = line.substring(match.end(1), Math.min(line.length(), match.end(1) + CONTEXT));
    listener.sawUnit(name, LabelledNumbers.unitOf(name, group, after));
    List<String> doubts = new ArrayList<>();
    if (group.equals(group.strip())
        && (DIGITS_BEFORE.matcher(before).find()
            || DIGITS_AFTER.matcher(after).lookingAt()
            || (!group.contains(",") && THOUSANDS.matcher(group + after).lookingAt()))) {
      doubts.add(
          "the pattern of \"%s\" takes only a part of a number. Let its group take the sign, all digits and the exponent, as ([-+0-9.,e]+) does, and put no .* directly before it"
              .formatted(name));
    }
    if (match.find() && match.group(1) != null && !group.equals(match.group(1))) {
      doubts.add(
          "the pattern of \"%s\" matches twice in a line, and the first match counts. Add the text before the right number to the pattern"
              .formatted(name));
    }
    return doubts;
  }
}
