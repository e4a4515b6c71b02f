package org.actornas.strategies.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.runs.plan.AuxiliaryTask;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.strategies.CellSpace;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.tensorflow.Compile;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Precision;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The policy learns the same on one thread, on several, and as the programs of a GPU. */
class PolicyDevicesTest {
  private static final int NODES = 2;

  private static PolicyNetwork open(SessionSettings session) {
    return PolicyNetwork.open(
        Policies.settings(5),
        CellSpace.of(NODES),
        new CounterRandom(1),
        session,
        AuxiliaryTask.RECONSTRUCTION);
  }

  @ParameterizedTest
  @CsvSource({"3, false", "1, true"})
  void samples_and_updates_are_those_of_one_plain_thread(int threads, boolean compiles) {
    try (PolicyNetwork plain = open(SessionSettings.singleThreaded());
        PolicyNetwork other =
            open(
                new SessionSettings(
                    Device.CPU,
                    1,
                    threads,
                    Precision.FLOAT32,
                    compiles ? Compile.ALWAYS : Compile.NEVER))) {
      float[] advantages = {0.5f, Float.NaN, -1, 2};
      int[] remembered = {7, 7, 2, 0};
      for (int step = 0; step < advantages.length; step++) {
        List<Architecture> sampled =
            plain.sample(10L * step, 1 + step).stream()
                .map(SampledArchitecture::architecture)
                .toList();
        assertThat(other.sample(10L * step, 1 + step))
            .extracting(SampledArchitecture::architecture)
            .isEqualTo(sampled);
        float[] given = new float[sampled.size()];
        Arrays.fill(given, advantages[step]);
        List<Architecture> memory = Policies.architectures(NODES, remembered[step], step);

        PolicyUpdate expected = plain.update(sampled, given, memory, 1);
        PolicyUpdate update = other.update(sampled, given, memory, 1);

        assertThat(update.applied()).isEqualTo(step != 1);
        assertThat(update.reconstructionLoss().orElse(0))
            .isCloseTo(expected.reconstructionLoss().orElse(0), within(1e-5));
      }
      Map<String, float[]> learned = other.snapshot().variables();
      plain
          .snapshot()
          .variables()
          .forEach(
              (name, values) ->
                  assertThat(learned.get(name)).as(name).containsExactly(values, within(1e-4f)));
    }
  }
}
