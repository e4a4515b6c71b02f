package org.actornas.languagemodel.recipe;

/**
 * The names of the numbers that a model of the finals reports besides its validation perplexity.
 */
public final class ModelNumbers {
  /** The numbers of a whole training. */
  public static final String TEST = "test_perplexity";

  public static final String VALID_BITS = "valid_bits_per_byte";
  public static final String TEST_BITS = "test_bits_per_byte";
  public static final String GZIP_BITS = "gzip_bits_per_byte";
  public static final String PARAMETERS = "parameters";
  public static final String SECONDS_PER_TOKEN = "seconds_per_token";
  public static final String LSTM_SECONDS_PER_TOKEN = "yardstick_seconds_per_token";
  public static final String LEARNING_RATE = "learning_rate";

  /** The numbers of a finalist that has its own settings, besides those of each {@link Choice}. */
  public static final String HIDDEN_SIZE = "hidden_size";

  public static final String SCORING_MICROSECONDS = "scoring_microseconds";

  /** The perplexity after the first lease, which is equally long for all finalists. */
  public static final String EARLY_PERPLEXITY = "early_perplexity";

  /**
   * The minibatches of a yardstick that trains for as long as the winner, and so has more of them.
   */
  public static final String MINIBATCHES = "minibatches";

  /** The length of the training split, if the model looks it up. */
  public static final String LOOKUP_TOKENS = "lookup_tokens";

  private ModelNumbers() {}
}
