package org.actornas.text.corpus;

import java.util.Optional;
import org.actornas.protocol.log.Labelled;
import org.actornas.protocol.status.Remedy;

/** The quality of a language model, judged by its perplexity. */
public enum Quality implements Labelled {
  /** The model predicts better than word frequencies alone. */
  USEFUL,
  /** The model predicts worse than word frequencies alone, so it says little about its cell. */
  WORSE_THAN_FREQUENCIES,
  /**
   * The model is no better than choosing words at random. The training diverged or has hardly
   * begun.
   */
  GUESSING;

  /**
   * The relative tolerance for rounding errors. A model that gives all words the same probability
   * has a perplexity equal to the vocabulary size. It must count as guessing even if rounding makes
   * the measured value slightly lower.
   */
  private static final double ROUNDING = 1e-3;

  /**
   * Judges a model.
   *
   * @param perplexity the perplexity of the model
   * @param unigramPerplexity the perplexity of a model that knows only the word frequencies
   * @param vocabulary the number of words, which is also the perplexity of guessing
   */
  public static Quality of(double perplexity, double unigramPerplexity, int vocabulary) {
    if (isGuessing(perplexity, vocabulary)) {
      return GUESSING;
    }
    return perplexity < unigramPerplexity ? USEFUL : WORSE_THAN_FREQUENCIES;
  }

  /** Whether a model is no better than picking words at random. */
  public static boolean isGuessing(double perplexity, int vocabulary) {
    return !(perplexity < vocabulary * (1 - ROUNDING));
  }

  /**
   * Returns a warning for a search whose best cell has this quality; empty if the quality is good.
   *
   * @param subject such as "the best cell"
   * @param perplexity its perplexity, as text
   * @param unit what a token is called
   */
  public Optional<String> doubt(String subject, String perplexity, String unit) {
    return switch (this) {
      case USEFUL -> Optional.empty();
      case WORSE_THAN_FREQUENCIES ->
          Optional.of(
              "%s (perplexity %s) is worse than %s frequencies alone, so the shared weights cannot judge architectures yet. %s"
                  .formatted(subject, perplexity, unit, Remedy.SHORT_SEARCH.sentence()));
      case GUESSING ->
          Optional.of(
              "%s (perplexity %s) is no better than guessing, so the search diverged or was too short. %s Or %s."
                  .formatted(
                      subject,
                      perplexity,
                      Remedy.DIVERGED_SEARCH.sentence(),
                      Remedy.SHORT_SEARCH.text()));
    };
  }

  /** The advice for a search whose best cell has this quality; empty if the quality is good. */
  public Optional<Remedy> remedy() {
    return switch (this) {
      case USEFUL -> Optional.empty();
      case WORSE_THAN_FREQUENCIES -> Optional.of(Remedy.SHORT_SEARCH);
      case GUESSING -> Optional.of(Remedy.DIVERGED_SEARCH);
    };
  }
}
