package org.actornas.languagemodel.dropout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.graph.Drawn;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tensorflow.Graph;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;

class GraphMasksTest {
  private static final Dropouts RATES = new Dropouts(0.1f, 0.2f, 0.3f, 0.4f, 0.5f);
  private static final int WORDS = 5000;

  /** Draws the masks of words, input, state, output and two matrices. Each word occurs twice. */
  private static List<float[]> draw(long counter) {
    try (Graph graph = new Graph();
        Session session = SessionSettings.singleThreaded().open(graph);
        Feeds run = new Feeds(session)) {
      Ops tf = Ops.create(graph);
      GraphMasks masks =
          new GraphMasks(tf, RATES, new WeightsShape(WORDS, 60, 70, 2, NodeForm.HIGHWAY));
      DropoutInput text =
          masks.ofText(
              tf.constant(IntStream.range(0, 2 * WORDS).map(i -> i % WORDS).toArray()), 100);
      Stream.of(text.words(), text.input(), text.state(), text.output()).forEach(run::fetch);
      masks.ofWeights().masks().forEach(run::fetch);
      masks.feed(run, Drawn.RANDOM, counter);
      try (Result result = run.run()) {
        return IntStream.range(0, result.size()).mapToObj(i -> Feeds.array(result, i)).toList();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 0.1, 10000", "1, 0.2, 6000", "2, 0.3, 7000", "3, 0.4, 7000", "4, 0.5, 9800"})
  void a_mask_drops_at_its_rate_and_keeps_the_mean(int index, float rate, int size) {
    float[] mask = draw(0).get(index);

    assertThat(mask).hasSize(size).containsOnly(0, 1 / (1 - rate));
    assertThat(IntStream.range(0, size).mapToDouble(i -> mask[i]).sum() / size)
        .isCloseTo(1, within(0.04));
  }

  @Test
  void a_word_is_dropped_everywhere_or_nowhere() {
    float[] words = draw(0).get(0);

    assertThat(words).endsWith(Arrays.copyOf(words, WORDS));
  }

  @Test
  void each_step_and_each_matrix_has_its_own_mask_which_repeats() {
    assertThat(draw(1).get(4))
        .isEqualTo(draw(1).get(4))
        .isNotEqualTo(draw(2).get(4))
        .isNotEqualTo(draw(1).get(5));
  }
}
