package org.actornas.programs.output;

import java.util.Optional;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.protocol.work.Units;

/**
 * The origin of a value.
 *
 * @param isField whether an object gave the value, and not a text for people
 * @param quantity empty if no text has given the number a unit, or none
 * @param ambiguity matters only if this value counts
 */
record SourceLine(
    Place place, boolean isField, Optional<Quantity> quantity, Optional<Ambiguity> ambiguity) {

  static SourceLine ofText(Place place, Quantity quantity, Optional<Ambiguity> ambiguity) {
    return new SourceLine(place, false, Optional.of(quantity), ambiguity);
  }

  /** The origin of a value that needs no check. */
  static SourceLine plain(Place place, boolean isField) {
    return new SourceLine(place, isField, Optional.empty(), Optional.empty());
  }

  /** Passes on the line, the unit and the ambiguity of a value that counts. */
  void report(String name, EvaluationMethod.StepListener listener) {
    listener.quoted(
        name,
        quantity
            .filter(Quantity::isConverted)
            .map(read -> Units.quoteConverted(place.quote(), read.value(), read.unit()))
            .orElseGet(place::quote));
    reportUnit(name, listener);
    ambiguity.map(Ambiguity::text).ifPresent(listener::rejected);
  }

  void reportUnit(String name, EvaluationMethod.StepListener listener) {
    quantity.ifPresent(read -> listener.sawUnit(name, read.unit()));
  }
}
