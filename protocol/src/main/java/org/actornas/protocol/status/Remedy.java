package org.actornas.protocol.status;

/**
 * Advice to users when a search or a training run goes wrong. The log, the summary and the report
 * give the same advice.
 */
public enum Remedy {
  DIVERGED_SEARCH("lower nas.search.learning-rate.initial or nas.model.initial-range"),
  DIVERGED_SUPERNET(
      "lower nas.search.learning-rate.initial or check the evaluation. For search_model, lower learning_rate"),
  SHORT_SEARCH("raise nas.search.epochs or nas.search.shared-minibatches"),
  SHORT_POLICY_TRAINING("raise nas.search.epochs or nas.search.controller-steps"),
  COLLAPSED_POLICY("raise nas.policy.entropy-weight or lower nas.policy.learning-rate"),
  DIVERGED_TRAINING(
      "lower nas.from-scratch.learning-rate.initial or nas.from-scratch.initial-range, and with AdamW nas.from-scratch.adamw.learning-rate"),
  SHORT_TRAINING("raise nas.from-scratch.epochs"),
  SMALL_VOCABULARY(
      "raise nas.corpus.vocabulary.max-size, or use training text that resembles the other splits (a text without spaces between its words needs nas.corpus.tokens = characters)");

  private final String text;

  Remedy(String text) {
    this.text = text;
  }

  /** The advice, including the configuration keys to change. */
  public String text() {
    return text;
  }

  /** The advice as a sentence, with a capital letter and a full stop. */
  public String sentence() {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
  }
}
