package org.actornas.worker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.junit.jupiter.api.Test;

class JointWeightsTest {
  private static final BlockName A = new BlockName("a");

  private final List<List<BlockDelta>> sent = new ArrayList<>();
  private List<BlockDelta> mean = List.of(delta(0.5f, -1));
  private final JointWeights weights = joint(0);

  private JointWeights joint(float momentum) {
    return new JointWeights(
        new Engine.Listener() {
          @Override
          public void nearlyDone() {}

          @Override
          public List<BlockDelta> average(long step, List<BlockDelta> deltas) {
            sent.add(deltas);
            return mean;
          }
        },
        Map.of(A, new float[] {1, 1}),
        name -> 2,
        momentum);
  }

  private static BlockDelta delta(float... values) {
    return new BlockDelta(A, 0, Bfloat16.pack(values), 2);
  }

  @Test
  void each_meeting_sends_the_change_since_the_last_and_no_state() {
    Map<BlockName, float[]> trained =
        Map.of(A, new float[] {3, 1}, new BlockName("optimizer:a"), new float[] {9});

    assertThat(weights.meet(20, trained).get(A)).containsExactly(1.5f, 0);
    assertThat(weights.meet(40, trained).get(A)).containsExactly(2, -1);
    assertThat(sent).containsExactly(List.of(delta(2, 0)), List.of(delta(1.5f, 1)));
  }

  @Test
  void momentum_lengthens_the_steps_in_one_direction() {
    JointWeights moving = joint(0.5f);

    assertThat(moving.meet(20, Map.of(A, new float[2])).get(A)).containsExactly(1.5625f, -0.125f);
    assertThat(moving.meet(40, Map.of(A, new float[2])).get(A)).containsExactly(2.21875f, -1.4375f);
  }

  @Test
  void there_are_no_weights_after_another_worker_has_diverged() {
    mean = List.of();

    assertThat(weights.meet(20, Map.of(A, new float[2]))).isEmpty();
  }
}
