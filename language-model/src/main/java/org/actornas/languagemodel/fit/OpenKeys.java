package org.actornas.languagemodel.fit;

import java.util.function.Predicate;

/**
 * The keys that may follow from the text, because the user has left them at their defaults.
 *
 * @param isDefault takes the whole name of a key
 */
public record OpenKeys(Predicate<String> isDefault) {
  public static final String TRAINING = "nas.from-scratch.";
  public static final String VOCABULARY = "nas.corpus.vocabulary.max-size";

  /** The key of the weight decay, which is fitted even if SGD trains. */
  public static final String DECAY = TRAINING + "adamw.weight-decay";

  public boolean has(String key) {
    return isDefault.test(key);
  }
}
