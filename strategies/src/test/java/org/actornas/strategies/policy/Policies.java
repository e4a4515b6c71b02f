package org.actornas.strategies.policy;

import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.runs.plan.AuxiliaryTask;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.strategies.CellSpace;
import org.actornas.tensorflow.SessionSettings;

/** Small, single-threaded policies for tests. */
final class Policies {
  private Policies() {}

  /** Settings with large initial weights, so that the distributions are far from uniform. */
  static PolicySettings settings(int hidden) {
    return settings(hidden, EntropyUse.REWARD, 0, ReconstructionForm.NLL, 1);
  }

  static PolicySettings settings(
      int hidden,
      EntropyUse entropyUse,
      float entropyWeight,
      ReconstructionForm form,
      float reconstructionWeight) {
    return new PolicySettings(
        hidden,
        5,
        2.5f,
        2,
        0.01f,
        new PolicySettings.EntropyTerm(entropyUse, entropyWeight),
        new PolicySettings.ReconstructionTerm(form, reconstructionWeight));
  }

  static PolicyNetwork network(PolicySettings settings, int nodes, long seed) {
    return PolicyNetwork.open(
        settings,
        CellSpace.of(nodes),
        new CounterRandom(seed),
        SessionSettings.singleThreaded(),
        AuxiliaryTask.RECONSTRUCTION);
  }

  static PolicyNetwork network(
      AuxiliaryTask auxiliary, PolicySettings settings, int nodes, long seed) {
    return PolicyNetwork.open(
        settings,
        CellSpace.of(nodes),
        new CounterRandom(seed),
        SessionSettings.singleThreaded(),
        auxiliary);
  }

  /** Draws architectures uniformly. */
  static List<Architecture> architectures(int nodes, int count, long seed) {
    CounterRandom random = new CounterRandom(seed);
    return IntStream.range(0, count)
        .mapToObj(i -> CellSpace.of(nodes).draw(random.at(Purpose.ARCHITECTURE, i)))
        .toList();
  }
}
