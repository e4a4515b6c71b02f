package org.actornas.api;

import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** Says how a {@link TextModel} writes. It is immutable, and each method returns a changed copy. */
public final class WritingOptions {
  final int tokens;
  final OptionalDouble temperature;
  final double topP;
  final OptionalLong seed;
  final List<String> stops;

  private WritingOptions(
      int tokens, OptionalDouble temperature, double topP, OptionalLong seed, List<String> stops) {
    this.tokens = tokens;
    this.temperature = temperature;
    this.topP = topP;
    this.seed = seed;
    this.stops = stops;
  }

  /** Allows at most some tokens, at the model's own temperature and with a random seed. */
  public static WritingOptions maxTokens(int tokens) {
    require(tokens >= 1, "maxTokens is " + tokens + ". It must be at least 1.");
    return new WritingOptions(tokens, OptionalDouble.empty(), 1, OptionalLong.empty(), List.of());
  }

  /**
   * Sets the temperature. Lower values favour probable tokens, and 0 takes the most probable one.
   */
  public WritingOptions temperature(double value) {
    require(
        value >= 0 && Double.isFinite(value),
        "temperature is " + value + ". It must be a number of at least 0.");
    return new WritingOptions(tokens, OptionalDouble.of(value), topP, seed, stops);
  }

  /** Draws only from the most probable tokens whose probabilities have this sum. */
  public WritingOptions topP(double value) {
    require(value > 0 && value <= 1, "topP is " + value + ". It must be above 0, and at most 1.");
    return new WritingOptions(tokens, temperature, value, seed, stops);
  }

  /** Makes the text repeatable. */
  public WritingOptions seed(long value) {
    return new WritingOptions(tokens, temperature, topP, OptionalLong.of(value), stops);
  }

  /** Ends the text before the first of these texts. */
  public WritingOptions stop(String... texts) {
    require(!List.of(texts).contains(""), "A stop text is empty.");
    return new WritingOptions(tokens, temperature, topP, seed, List.of(texts));
  }

  static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
