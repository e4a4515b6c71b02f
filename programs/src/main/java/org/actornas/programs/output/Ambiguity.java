package org.actornas.programs.output;

import java.util.List;
import java.util.Optional;

/**
 * Several printed values that a name may mean.
 *
 * @param reason completes "because"
 * @param remedy what to do if no pattern tells the candidates apart
 */
record Ambiguity(String name, String reason, List<Place> candidates, String remedy) {
  Ambiguity(String name, String reason, List<Place> candidates) {
    this(name, reason, candidates, "Print the right value under a name of its own");
  }

  /** The lines that were read, each with the pattern that would choose it. */
  String text() {
    StringBuilder text =
        new StringBuilder("\"%.100s\" is ambiguous, because %s:".formatted(name, reason));
    boolean hasPattern = false;
    String shown = "";
    for (Place place : candidates) {
      if (!place.quote().equals(shown)) {
        shown = place.quote();
        text.append("\n  ").append(shown);
      }
      Optional<SuggestedPattern> pattern =
          candidates.size() > 1 ? SuggestedPattern.of(place, candidates) : Optional.empty();
      hasPattern |= pattern.isPresent();
      pattern.ifPresent(
          one ->
              text.append("\n    pattern = \"%s\" reads %s".formatted(one.text(), one.number())));
    }
    String advice =
        hasPattern ? "Add the right pattern to its entry in objectives or constraints" : remedy;
    return text + "\n" + advice;
  }
}
