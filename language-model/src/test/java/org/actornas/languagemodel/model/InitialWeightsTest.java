package org.actornas.languagemodel.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.Layout;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.junit.jupiter.api.Test;

class InitialWeightsTest {
  private static final WeightsShape SHAPE =
      new WeightsShape(1_000, 100, 4, 1, NodeForm.PLAIN).with(Layout.withParts().sharedParts());
  private static final InitialWeights INITIAL = new InitialWeights(new CounterRandom(1), 0.04f);

  @Test
  void values_are_uniform_in_the_range() {
    float[] values = INITIAL.of(SHAPE, CellBlocks.EMBEDDING);
    double[] doubles = IntStream.range(0, values.length).mapToDouble(i -> values[i]).toArray();
    double variance = Arrays.stream(doubles).map(x -> x * x).average().orElseThrow();

    assertThat(values).hasSize(100_000);
    assertThat(Arrays.stream(doubles).min().orElseThrow()).isBetween(-0.04000001, -0.0399);
    assertThat(Arrays.stream(doubles).max().orElseThrow()).isBetween(0.0399, 0.04000001);
    assertThat(Arrays.stream(doubles).average().orElseThrow()).isCloseTo(0, within(0.0004));
    assertThat(variance).isCloseTo(0.04 * 0.04 / 3, within(0.00001));
  }

  @Test
  void biases_are_zero() {
    assertThat(INITIAL.of(SHAPE, CellBlocks.SOFTMAX_BIAS)).containsOnly(0f);
    assertThat(INITIAL.of(SHAPE, CellBlocks.INPUT_BIAS)).containsOnly(0f);
    assertThat(INITIAL.of(SHAPE, new BlockName("b-copy"))).containsOnly(0f);
  }

  @Test
  void the_values_depend_on_the_seed() {
    InitialWeights again = new InitialWeights(new CounterRandom(1), 0.04f);
    InitialWeights other = new InitialWeights(new CounterRandom(2), 0.04f);

    float[] values = INITIAL.of(SHAPE, CellBlocks.RECURRENT);

    assertThat(again.of(SHAPE, CellBlocks.RECURRENT)).isEqualTo(values);
    assertThat(other.of(SHAPE, CellBlocks.RECURRENT)).isNotEqualTo(values);
  }

  @Test
  void each_block_has_its_own_values() {
    Set<Integer> starts = new HashSet<>();
    int blocks = 0;
    WeightsShape shape = new WeightsShape(100, 8, 8, 64, NodeForm.PLAIN);
    for (BlockValue value : INITIAL.of(shape)) {
      BlockName block = value.name();
      if (!block.equals(CellBlocks.SOFTMAX_BIAS) && !block.equals(CellBlocks.INPUT_BIAS)) {
        blocks++;
        starts.add(Arrays.hashCode(Arrays.copyOf(value.values(), 4)));
      }
    }

    assertThat(starts).hasSize(blocks);
  }
}
