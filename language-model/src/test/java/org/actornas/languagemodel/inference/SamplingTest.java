package org.actornas.languagemodel.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.actornas.text.corpus.Vocabulary;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SamplingTest {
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
      counts[Sampling.draw(logits, temperature, random)]++;
    }

    assertThat(counts[1] / 50_000.0).isCloseTo(share, within(0.01));
    assertThat(counts[2]).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0.5,1,b", "0.7,1,bd", "0.95,1,abd", "0.7,0.5,b"})
  void top_p_keeps_the_fewest_tokens_that_reach_it_at_the_temperature(
      double topP, double temperature, String kept) {
    Vocabulary words = new Vocabulary(List.of("a", "b", "<unk>", "d"));
    float[] logits = {
      (float) Math.log(0.1), (float) Math.log(0.6), Float.NEGATIVE_INFINITY, (float) Math.log(0.3)
    };
    Sampling sampling = new Sampling(temperature, topP, false);
    SplittableRandom random = new SplittableRandom(1);

    assertThat(Stream.generate(() -> words.word(sampling.draw(logits, random))).limit(1000))
        .containsOnly(kept.split(""));
  }
}
