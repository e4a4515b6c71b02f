package org.actornas.languagemodel.inference;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * A token of a text.
 *
 * @param text a character that spans several tokens belongs to the last one
 * @param logProbability in nats, before the temperature
 * @param alternatives the most probable tokens at this place, if they were asked for
 */
public record ScoredToken(String text, double logProbability, List<ScoredToken> alternatives) {
  ScoredToken(String text, double logProbability) {
    this(text, logProbability, List.of());
  }

  /**
   * Returns the most probable tokens, the best first. Of those with the same text, it has only one.
   */
  static List<ScoredToken> best(float[] logProbabilities, int count, IntFunction<String> texts) {
    Map<String, ScoredToken> best = new LinkedHashMap<>();
    BitSet taken = new BitSet();
    while (best.size() < count && taken.cardinality() < logProbabilities.length) {
      int top = taken.nextClearBit(0);
      for (int i = top; i < logProbabilities.length; i++) {
        top = logProbabilities[i] > logProbabilities[top] && !taken.get(i) ? i : top;
      }
      taken.set(top);
      String text = texts.apply(top);
      best.putIfAbsent(text, new ScoredToken(text, logProbabilities[top]));
    }
    return List.copyOf(best.values());
  }
}
