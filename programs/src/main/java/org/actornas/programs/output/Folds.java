package org.actornas.programs.output;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Notices a cross-validation whose last value is only that of its last fold. */
final class Folds {
  private static final Pattern FOLD =
      Pattern.compile("(?i)(?<![\\w-])fold[\"']?[\\h=:#\\[]{0,3}+(\\d{1,4}+)");
  private static final Pattern MEAN = Pattern.compile("(?i)mean|average|avg|overall|\\bcv\\b");

  private String latest = "";
  private boolean areSeveral;

  void readLine(String line) {
    Matcher fold = FOLD.matcher(line);
    if (fold.find()) {
      areSeveral |= !latest.isEmpty() && !latest.equals(fold.group(1));
      latest = fold.group(1);
    }
  }

  /**
   * @param isOfRepeatedStep whether the value comes with a step that the trial has had before
   */
  Optional<Ambiguity> of(String name, Place place, boolean isOfRepeatedStep) {
    boolean isOfFold = isOfRepeatedStep || FOLD.matcher(place.text()).find();
    if (!areSeveral || !isOfFold || MEAN.matcher(place.text()).find()) {
      return Optional.empty();
    }
    return Optional.of(
        new Ambiguity(
            name,
            "its last value is only that of the last fold",
            List.of(place),
            "Print the mean of the folds last. If the last fold should count, give it a pattern"));
  }
}
