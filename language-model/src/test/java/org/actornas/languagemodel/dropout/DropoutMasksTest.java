package org.actornas.languagemodel.dropout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.protocol.random.CounterRandom;
import org.junit.jupiter.api.Test;

class DropoutMasksTest {
  private static final WeightsShape SHAPE = new WeightsShape(5000, 50, 100, 2, NodeForm.HIGHWAY);
  private static final Dropouts RATES = new Dropouts(0.1f, 0.25f, 0.5f, 0.75f, 0.4f);

  private static DropoutMasks draw(long counter) {
    return DropoutMasks.draw(new CounterRandom(3), counter, RATES, SHAPE, 64);
  }

  @Test
  void each_mask_has_its_rate_of_zeros_and_keeps_the_mean() {
    DropoutMasks masks = draw(0);

    check(masks.words(), 5000, 0.1f);
    check(masks.input(), 64 * 50, 0.25f);
    check(masks.state(), 64 * 100, 0.5f);
    check(masks.output(), 64 * 100, 0.75f);
    assertThat(masks.matrices()).hasSize(2).allSatisfy(mask -> check(mask, 100 * 200, 0.4f));
  }

  private static void check(float[] mask, int size, float rate) {
    assertThat(mask).hasSize(size);
    int zeros = 0;
    for (float value : mask) {
      if (value == 0) {
        zeros++;
      } else {
        assertThat(value).isEqualTo(1 / (1 - rate));
      }
    }
    // the tolerance is four standard deviations
    double deviation = Math.sqrt(rate * (1 - rate) / size);
    assertThat((double) zeros / size).isCloseTo(rate, within(4 * deviation));
  }

  @Test
  void a_counter_gives_the_same_masks_again_and_another_counter_gives_others() {
    assertThat(draw(7).state()).isEqualTo(draw(7).state()).isNotEqualTo(draw(8).state());
  }

  @Test
  void a_word_has_one_mask_wherever_it_stands() {
    DropoutMasks masks = draw(1);

    assertThat(masks.wordsAt(new int[] {4, 9, 4}))
        .containsExactly(masks.words()[4], masks.words()[9], masks.words()[4]);
  }
}
