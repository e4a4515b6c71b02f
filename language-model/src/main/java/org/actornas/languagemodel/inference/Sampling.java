package org.actornas.languagemodel.inference;

import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.actornas.languagemodel.cell.Copying;

/**
 * The rules for drawing a token.
 *
 * @param temperature divides the log probabilities; 0 always takes the most probable token
 * @param topP only the most probable tokens with this probability in all may be drawn (Holtzman et
 *     al., 2020); 1 for all tokens
 * @param allowsUnknown whether {@code <unk>} may be drawn
 * @param remembered how many of its own tokens a model can copy, besides the newest and its prompt
 * @param topK only so many of the most probable tokens may be drawn; 0 for all
 */
public record Sampling(
    double temperature,
    double topP,
    boolean allowsUnknown,
    int remembered,
    int topK,
    Penalty penalty) {
  /**
   * Lowers the log probability of a token that the model has already written.
   *
   * @param presence counts once
   * @param frequency counts for each time
   */
  public record Penalty(double presence, double frequency) {
    float after(int times) {
      return (float) (presence + times * frequency);
    }
  }

  /** A model is trained to write with so few. With more, it soon repeats a phrase without end. */
  public static final int USUAL_REMEMBERED = Copying.LAST - 1;

  public Sampling(double temperature, double topP, boolean allowsUnknown, int remembered) {
    this(temperature, topP, allowsUnknown, remembered, 0, new Penalty(0, 0));
  }

  public Sampling(double temperature, double topP, boolean allowsUnknown) {
    this(temperature, topP, allowsUnknown, USUAL_REMEMBERED);
  }

  /**
   * Draws an index.
   *
   * @throws ArithmeticException if none has a probability
   */
  int draw(float[] logProbabilities, RandomGenerator random) {
    float[] allowed = logProbabilities.clone();
    if (topK > 0 && topK < allowed.length) {
      dropBelow(sorted(allowed)[allowed.length - topK], allowed);
    }
    if (topP < 1 && temperature > 0) {
      keepNucleus(allowed);
    }
    return draw(allowed, temperature, random);
  }

  private void keepNucleus(float[] logits) {
    float[] sorted = sorted(logits);
    double[] weights = new double[sorted.length];
    Arrays.setAll(weights, i -> Math.exp((sorted[i] - sorted[sorted.length - 1]) / temperature));
    double left = topP * Arrays.stream(weights).sum();
    int least = sorted.length;
    do {
      left -= weights[--least];
    } while (left > 0 && least > 0);
    dropBelow(sorted[least], logits);
  }

  private static float[] sorted(float[] logits) {
    float[] sorted = logits.clone();
    Arrays.sort(sorted);
    return sorted;
  }

  private static void dropBelow(float least, float[] logits) {
    for (int id = 0; id < logits.length; id++) {
      if (logits[id] < least) {
        logits[id] = Float.NEGATIVE_INFINITY;
      }
    }
  }

  /**
   * Draws an index from {@code softmax(logits / temperature)}, as the maximum after adding Gumbel
   * noise.
   */
  static int draw(float[] logits, double temperature, RandomGenerator random) {
    int best = -1;
    double highest = Double.NEGATIVE_INFINITY;
    for (int id = 0; id < logits.length; id++) {
      double uniform = random.nextDouble();
      // The noise is below -ln(1 - uniform), so most tokens lose without the two logarithms.
      if (logits[id] - temperature * 0.7 * Math.getExponent(1 - uniform) < highest) {
        continue;
      }
      double value = logits[id] - temperature * Math.log(-Math.log(uniform));
      if (value > highest) {
        best = id;
        highest = value;
      }
    }
    if (best < 0) {
      throw new ArithmeticException("the model gives no word a probability");
    }
    return best;
  }
}
