package org.actornas.recurrent.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SentenceSamplerTest {
  @ParameterizedTest
  @CsvSource({"1,0.6", "0.5,0.783", "2,0.473", "0,1"})
  void tokens_are_drawn_with_their_probability_at_the_temperature(
      double temperature, double share) {
    float[] logits = {
      (float) Math.log(0.1), (float) Math.log(0.6), Float.NEGATIVE_INFINITY, (float) Math.log(0.3)
    };
    SplittableRandom random = new SplittableRandom(1);
    int[] counts = new int[logits.length];

    for (int i = 0; i < 50_000; i++) {
      counts[SentenceSampler.draw(logits, temperature, random)]++;
    }

    assertThat(counts[1] / 50_000.0).isCloseTo(share, within(0.01));
    assertThat(counts[2]).isZero();
  }
}
