package org.actornas.strategies.proposal;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of a policy. A policy that is restored from it continues as the original would, bit for
 * bit.
 *
 * @param version the number of applied updates, which is also the step count of Adam
 * @param variables the row-major values of each variable, by name. Adam's moments are variables
 *     too. Do not change the arrays
 */
public record PolicySnapshot(long version, Map<String, float[]> variables) {
  /** The name suffix of a variable's first Adam moment. */
  public static final String FIRST_MOMENT = "/adam-m";

  /** The name suffix of a variable's second Adam moment. */
  public static final String SECOND_MOMENT = "/adam-v";

  /** The name prefix of the variables with the trials from which bounds are estimated. */
  private static final String STEERING = "steering/";

  public PolicySnapshot {
    variables = Collections.unmodifiableMap(new TreeMap<>(variables));
  }

  /**
   * Returns a copy for a new search: the variables are the same, but the version and Adam's moments
   * are 0.
   */
  public PolicySnapshot restarted() {
    Map<String, float[]> initial = new TreeMap<>(variables);
    initial.replaceAll((name, values) -> isMoment(name) ? new float[values.length] : values);
    return new PolicySnapshot(0, initial);
  }

  /** Returns a copy with these variables of the steering in place of its own. */
  public PolicySnapshot withSteering(Map<String, float[]> steering) {
    Map<String, float[]> all = new TreeMap<>(variables);
    all.keySet().removeIf(name -> name.startsWith(STEERING));
    steering.forEach((name, values) -> all.put(STEERING + name, values));
    return new PolicySnapshot(version, all);
  }

  /** The variables that {@link #withSteering} has added. */
  public Map<String, float[]> steering() {
    return variables.entrySet().stream()
        .filter(one -> one.getKey().startsWith(STEERING))
        .collect(
            Collectors.toMap(
                one -> one.getKey().substring(STEERING.length()), Map.Entry::getValue));
  }

  /** Whether a variable with this name is an Adam moment. */
  public static boolean isMoment(String name) {
    return name.endsWith(FIRST_MOMENT) || name.endsWith(SECOND_MOMENT);
  }

  /** Compares the bits of every value. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PolicySnapshot that
        && version == that.version
        && variables.keySet().equals(that.variables.keySet())
        && variables.entrySet().stream()
            .allMatch(entry -> Arrays.equals(entry.getValue(), that.variables.get(entry.getKey())));
  }

  @Override
  public int hashCode() {
    int hash = Long.hashCode(version);
    for (Map.Entry<String, float[]> entry : variables.entrySet()) {
      hash = 31 * hash + entry.getKey().hashCode() + Arrays.hashCode(entry.getValue());
    }
    return hash;
  }
}
