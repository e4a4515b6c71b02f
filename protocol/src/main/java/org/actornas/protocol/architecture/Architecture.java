package org.actornas.protocol.architecture;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * A point in a {@link SearchSpace}. It holds a {@linkplain Levels level} for each decision.
 * Immutable.
 *
 * <p>The text form of an architecture lists its decisions in order, separated by spaces.
 */
public final class Architecture {
  private final int[] decisions;

  private Architecture(int[] decisions) {
    this.decisions = decisions;
  }

  /**
   * Makes an architecture from its decisions.
   *
   * @throws InvalidArchitectureException if the array is empty or contains a negative value
   */
  public static Architecture of(int... decisions) {
    if (decisions.length == 0) {
      throw new InvalidArchitectureException("an architecture has at least one decision");
    }
    for (int step = 0; step < decisions.length; step++) {
      if (decisions[step] < 0) {
        throw new InvalidArchitectureException(
            "decision %d is %d: expected at least 0".formatted(step, decisions[step]));
      }
    }
    return new Architecture(decisions.clone());
  }

  /**
   * Reads an architecture's text. White space and commas may separate the integers.
   *
   * @throws InvalidArchitectureException if the text is not a list of non-negative integers
   */
  @JsonCreator
  public static Architecture parse(String text) {
    String trimmed = text.strip();
    if (trimmed.isEmpty()) {
      throw new InvalidArchitectureException("an architecture's text is empty");
    }
    String[] words = trimmed.split("[\\s,]+");
    int[] decisions = new int[words.length];
    for (int step = 0; step < words.length; step++) {
      try {
        decisions[step] = Integer.parseInt(words[step]);
      } catch (NumberFormatException e) {
        throw new InvalidArchitectureException(
            "decision %d is '%s': expected an integer".formatted(step, words[step]), e);
      }
    }
    return of(decisions);
  }

  /** The number of decisions. */
  public int size() {
    return decisions.length;
  }

  /** Returns the decision at a zero-based position in sampling order. */
  public int decision(int step) {
    return decisions[step];
  }

  /** Returns the architecture of at most this many first decisions. */
  public Architecture first(int count) {
    return of(Arrays.copyOf(decisions, Math.min(count, size())));
  }

  /** All decisions, in a new array. */
  public int[] decisions() {
    return decisions.clone();
  }

  /** The decisions, separated by spaces. */
  @JsonValue
  public String text() {
    return Arrays.stream(decisions).mapToObj(Integer::toString).collect(Collectors.joining(" "));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Architecture that && Arrays.equals(decisions, that.decisions);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(decisions);
  }

  @Override
  public String toString() {
    return text();
  }
}
