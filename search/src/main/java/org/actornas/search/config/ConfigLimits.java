package org.actornas.search.config;

import com.typesafe.config.ConfigUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.runs.plan.StrategyName;

/** The largest configurations and search spaces that a new search accepts. */
final class ConfigLimits {
  /** The size of a configuration file, in MiB. */
  static final int FILE_MIB = 4;

  /** How many groups and lists may enclose a value. */
  static final int NESTING = 64;

  static final int DECISIONS = 2_000;

  /** The number of choices of one decision. */
  static final int CHOICES = 10_000;

  /** The number of characters in the name of a decision. */
  static final int NAME = 1_000;

  /**
   * The number of decisions times the largest number of choices, for strategies with a network. The
   * network has about a hundred weights for each.
   */
  static final int NETWORK_OUTPUTS = 250_000;

  /** The graph of nao-lstm has a step of two LSTMs for each decision. */
  private static final int LSTM_DECISIONS = 128;

  /** The 1 MiB that a node accepts in a request, less room for the request's other fields. */
  private static final int SUBMITTED_BYTES = (1 << 20) - 256;

  private ConfigLimits() {}

  /** Checks that a configuration fits into a request to a cluster, where it is a JSON string. */
  static void requireSubmittable(String text, String place) throws InvalidConfigException {
    int bytes = ConfigUtil.quoteString(text).getBytes(StandardCharsets.UTF_8).length;
    if (bytes > SUBMITTED_BYTES) {
      String mistake =
          "with every default and its comment, the configuration takes %,d bytes: a cluster accepts at most 1 MiB. List fewer choices"
              .formatted(bytes);
      throw new InvalidConfigException(List.of(new ConfigProblem("", "", place, mistake)));
    }
  }

  /** Says why a search space is too large, if it is. */
  static Optional<String> exceededBy(SearchConfig config) {
    SearchSpace space = config.space();
    StrategyName strategy = config.run().strategy();
    if (space.size() > DECISIONS) {
      return Optional.of(
          "there are %,d decisions: expected at most %,d".formatted(space.size(), DECISIONS));
    }
    if (strategy == StrategyName.NAO_LSTM && space.size() > LSTM_DECISIONS) {
      return Optional.of(
          "there are %,d decisions: expected at most %,d with the strategy nao-lstm. Use --strategy nao"
              .formatted(space.size(), LSTM_DECISIONS));
    }
    if (strategy.hasNetwork() && space.size() * space.maxChoices() > NETWORK_OUTPUTS) {
      return Optional.of(
          ("%,d decisions with up to %,d choices are too many for the network of the strategy %s:"
                  + " expected a product of at most %,d. List fewer choices, or use --strategy"
                  + " evolution")
              .formatted(space.size(), space.maxChoices(), strategy.label(), NETWORK_OUTPUTS));
    }
    return Optional.empty();
  }
}
