package org.actornas.recurrent.fit;

import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The keys that may follow from the text, because the user has left them at their defaults.
 *
 * @param isDefault takes the whole name of a key
 * @param areIndependent whether a key that the user sets leaves its neighbours open
 */
public record OpenKeys(Predicate<String> isDefault, boolean areIndependent) {
  public static final String TRAINING = "nas.from-scratch.";
  public static final String VOCABULARY = "nas.corpus.vocabulary.max-size";

  /** The key of the weight decay, which is fitted even if SGD trains. */
  public static final String DECAY = TRAINING + "adamw.weight-decay";

  public boolean has(String key) {
    return isDefault.test(key);
  }

  public boolean hasDropout() {
    return areIndependent
        || Stream.of("embedding", "input", "state", "output", "weights")
            .allMatch(place -> has(TRAINING + "dropout." + place));
  }
}
