package org.actornas.programs.output;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.actornas.programs.trial.Scoring;
import org.actornas.protocol.work.Units;
import org.jspecify.annotations.Nullable;

/** Converts the values of one stream to their declared unit, or else to their first one. */
final class StreamUnits {
  private final Scoring scoring;
  private final Map<String, Printed> first = new HashMap<>();
  private final Map<String, Quantity> latest = new HashMap<>();
  private final Map<String, String> conflicts = new HashMap<>();
  private final Set<String> inTexts = new HashSet<>();

  private record Printed(String unit, Place place) {}

  StreamUnits(Scoring scoring) {
    this.scoring = scoring;
  }

  /** Returns a finite value of a text in the unit of its name. */
  Quantity converted(String name, Quantity given, Place place) {
    inTexts.add(name);
    Quantity printed = unlessEcho(given, latest.get(name));
    latest.put(name, printed);
    String declared = scoring.units().get(name);
    if (declared != null) {
      return inDeclared(name, printed, declared, place);
    }
    Printed earlier = first.computeIfAbsent(name, _ -> new Printed(printed.unit(), place));
    if (Units.areEqual(printed.unit(), earlier.unit())) {
      return printed;
    }
    if (!scoring.usesSteps() && !converts(name, printed.unit(), earlier.unit())) {
      first.put(name, new Printed(printed.unit(), place)); // only the last value counts
      return printed;
    }
    if (!converts(name, printed.unit(), earlier.unit())) {
      String lines = "\n  %s\n  %s".formatted(earlier.place().quote(), place.quote());
      conflicts.putIfAbsent(name, Units.conflict(name, earlier.unit(), printed.unit(), lines));
      return printed;
    }
    double value = Units.convert(printed.value(), printed.unit(), earlier.unit()).orElseThrow();
    return new Quantity(value, earlier.unit(), true);
  }

  /** A bound has no unit of its own, so chance must not choose one. */
  private boolean converts(String name, String from, String to) {
    return Units.convert(1, from, to).isPresent()
        && scoring.objectives().constraints().stream().noneMatch(one -> one.name().equals(name));
  }

  /** A line such as "Saving the model with acc 91.2" repeats a value without its unit. */
  private static Quantity unlessEcho(Quantity printed, @Nullable Quantity before) {
    boolean isEcho =
        before != null
            && printed.unit().isEmpty()
            && RivalLines.agree(before.value(), printed.value());
    return before != null && isEcho ? new Quantity(printed.value(), before.unit(), false) : printed;
  }

  private Quantity inDeclared(String name, Quantity printed, String unit, Place place) {
    if (printed.unit().isEmpty() || Units.areEqual(printed.unit(), unit)) {
      return new Quantity(printed.value(), unit, printed.isConverted());
    }
    OptionalDouble value = Units.convert(printed.value(), printed.unit(), unit);
    if (value.isEmpty()) {
      conflicts.putIfAbsent(
          name,
          "\"%s\" has unit = %s, but is printed in %s:\n  %s\nCorrect the unit, or give it a pattern that matches only the right line"
              .formatted(name, unit, printed.unit(), place.quote()));
    }
    return new Quantity(value.orElse(printed.value()), unit, true);
  }

  /**
   * Notes a value of an object, which has no unit. Returns it if it outdates the unit of a text.
   */
  Optional<Quantity> ofField(String name, double value) {
    first.remove(name);
    latest.remove(name);
    return Optional.of(new Quantity(value, "", false)).filter(_ -> inTexts.contains(name));
  }

  /** Explains why the values of a name cannot be compared; empty if they can. */
  Optional<String> conflict(String name) {
    return Optional.ofNullable(conflicts.get(name));
  }
}
