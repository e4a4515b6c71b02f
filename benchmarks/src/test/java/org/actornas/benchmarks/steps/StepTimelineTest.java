package org.actornas.benchmarks.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.tensorflow.proto.DeviceStepStats;
import org.tensorflow.proto.NodeExecStats;
import org.tensorflow.proto.StepStats;

class StepTimelineTest {
  /** Two threads work for 100 ns. The second thread is idle for 50 ns. */
  private static final StepTimeline STEP =
      StepTimeline.of(
          "step",
          2,
          StepStats.newBuilder()
              .addDevStats(
                  DeviceStepStats.newBuilder()
                      .addNodeStats(operation("forward/MatMul", "_MklMatMul", 1_000, 30))
                      .addNodeStats(
                          operation("forward/BatchMatMul", "_MklBatchMatMulV2", 1_030, 30))
                      .addNodeStats(operation("MatMul_1", "MatMul", 1_060, 40))
                      .addNodeStats(operation("forward/Push", "TensorListPushBack", 1_000, 20))
                      .addNodeStats(operation("forward/Merge", "Merge", 1_020, 10))
                      .addNodeStats(operation("backward/Mul", "Mul", 1_030, 20)))
              .build());

  private static NodeExecStats operation(String name, String type, long start, long duration) {
    return NodeExecStats.newBuilder()
        .setNodeName(name)
        .setTimelineLabel(name + " = " + type + "(a, b)")
        .setAllStartNanos(start)
        .setAllEndRelNanos(duration)
        .build();
  }

  private static double[] shares(long from, long to) {
    return STEP.shares(from, to).values().stream().mapToDouble(Double::doubleValue).toArray();
  }

  @Test
  void the_shares_divide_the_time_of_all_threads() {
    assertThat(shares(0, STEP.nanos()))
        .containsExactly(new double[] {0.2, 0.3, 0, 0, 0.1, 0.1, 0.3}, within(1e-9));
  }

  @Test
  void an_operation_counts_only_with_its_part_inside_the_interval() {
    assertThat(shares(50, 70))
        .containsExactly(new double[] {0.25, 0.25, 0, 0, 0, 0, 0.5}, within(1e-9));
  }
}
