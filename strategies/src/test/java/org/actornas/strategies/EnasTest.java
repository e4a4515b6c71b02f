package org.actornas.strategies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.runs.plan.AuxiliaryTask;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.strategies.proposal.Learned;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Test;

class EnasTest {
  private static final PolicySettings SETTINGS =
      new PolicySettings(
          8,
          5,
          2.5f,
          0.1f,
          0.05f,
          new PolicySettings.EntropyTerm(EntropyUse.REWARD, 0),
          new PolicySettings.ReconstructionTerm(ReconstructionForm.NLL, 1));

  @Test
  void a_weight_is_the_truncated_ratio_of_probabilities() {
    var offPolicy = new Results.OffPolicy(List.of(-3.0, -3.0, -3.0), 2);

    assertThat(Enas.weights(offPolicy, List.of(drawn(-3), drawn(-3.5f), drawn(-1))))
        .containsExactly(1.0, Math.exp(-0.5), 2.0);
  }

  @Test
  void cells_of_an_older_policy_are_weighted() {
    try (Enas enas = enas()) {
      List<SampledArchitecture> then = enas.propose(0, 2);
      List<Architecture> cells = then.stream().map(SampledArchitecture::architecture).toList();
      enas.learn(onPolicy(cells, 1.0, -1.0), List.of());
      PolicySnapshot before = enas.snapshot();
      List<SampledArchitecture> now = enas.policy().trace(cells);
      List<Double> weights = new ArrayList<>();
      List<Double> logProbabilities = new ArrayList<>();
      for (int k = 0; k < 2; k++) {
        logProbabilities.add(then.get(k).logProbability());
        weights.add(Math.exp(now.get(k).logProbability() - then.get(k).logProbability()));
      }
      assertThat(weights.get(0)).isGreaterThan(1.01);
      assertThat(weights.get(1)).isLessThan(0.99);

      Learned learned =
          enas.learn(
              new Results(
                  cells,
                  List.of(1.0, 1.0),
                  List.of(0.5, 0.25),
                  Optional.of(new Results.OffPolicy(logProbabilities, 1_000))),
              List.of());
      PolicySnapshot weighted = enas.snapshot();

      enas.restore(before);
      enas.learn(onPolicy(cells, 0.5 * weights.get(0), 0.25 * weights.get(1)), List.of());
      assertThat(learned.meanWeight())
          .isCloseTo((weights.get(0) + weights.get(1)) / 2, within(1e-12));
      assertThat(weighted).usingRecursiveComparison().isEqualTo(enas.snapshot());
      enas.restore(before);
      enas.learn(onPolicy(cells, 0.5, 0.25), List.of());
      assertThat(weighted).usingRecursiveComparison().isNotEqualTo(enas.snapshot());
    }
  }

  /**
   * Checks the importance weights. A weighted mean over the old policy's samples must match the
   * plain mean under the new policy. A simple function of the cell stands in for the gradient.
   */
  @Test
  void weighted_cells_of_an_old_policy_have_the_mean_of_the_new_one() {
    SearchSpace space = CellSpace.of(1); // this space has only four cells
    try (Enas enas = enas(space)) {
      List<SampledArchitecture> then = enas.propose(0, 4_000);
      for (int i = 0; i < 20; i++) {
        enas.learn(onPolicy(List.of(Architecture.of(2)), 1.0), List.of());
      }
      List<Architecture> cells = then.stream().map(SampledArchitecture::architecture).toList();
      List<Double> weights =
          Enas.weights(
              new Results.OffPolicy(
                  then.stream().map(SampledArchitecture::logProbability).toList(), 1_000),
              enas.policy().trace(cells));
      double weighted = 0;
      double plain = 0;
      for (int k = 0; k < cells.size(); k++) {
        double isTwo = cells.get(k).equals(Architecture.of(2)) ? 1 : 0;
        weighted += weights.get(k) * isTwo / cells.size();
        plain += isTwo / cells.size();
      }
      double now =
          Math.exp(enas.policy().trace(List.of(Architecture.of(2))).get(0).logProbability());

      assertThat(now).isGreaterThan(plain + 0.1);
      assertThat(weighted).isCloseTo(now, within(0.05));
    }
  }

  private static Enas enas() {
    return enas(CellSpace.of(4));
  }

  private static Enas enas(SearchSpace space) {
    return Enas.open(
        SETTINGS,
        space,
        new CounterRandom(3),
        SessionSettings.singleThreaded(),
        AuxiliaryTask.NONE);
  }

  private static Results onPolicy(List<Architecture> cells, Double... advantages) {
    return new Results(cells, List.of(advantages), List.of(advantages), Optional.empty());
  }

  private static SampledArchitecture drawn(float logProbability) {
    return new SampledArchitecture(
        Architecture.of(0),
        new float[] {logProbability},
        new float[] {0},
        new float[] {1},
        new float[0],
        false);
  }
}
