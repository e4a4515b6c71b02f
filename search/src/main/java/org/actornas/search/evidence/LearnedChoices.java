package org.actornas.search.evidence;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.runs.Plan;
import org.actornas.runs.Run;
import org.actornas.search.recorder.PolicyFile;
import org.actornas.strategies.Strategies;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.tensorflow.SessionSettings;

/** The probability with which a search's final strategy samples each choice of each decision. */
final class LearnedChoices {
  /** A policy's choice depends on its earlier ones, so its probabilities are sampled. */
  private static final int SAMPLES = 1_000;

  private LearnedChoices() {}

  /** Returns an empty list for a strategy that learns no probabilities. */
  static List<List<Double>> of(Run run, Plan plan) throws IOException {
    if (!plan.strategy().hasPolicy() && !plan.strategy().learnsFromGradients()) {
      return List.of();
    }
    SearchSpace space = plan.problem().space();
    try (SearchStrategy strategy =
        Strategies.open(
            plan.strategy(),
            plan.policy(),
            space,
            plan.problem().objectives(),
            true,
            new CounterRandom(plan.seed()),
            SessionSettings.singleThreaded())) {
      strategy.restore(new PolicyFile(run.folder()).read());
      return plan.strategy().hasPolicy() ? sampled(strategy, space) : independent(strategy, space);
    } catch (NoSuchFileException e) {
      return List.of(); // the rest of a report on darts needs no checkpoint
    }
  }

  private static List<List<Double>> sampled(SearchStrategy strategy, SearchSpace space) {
    SearchSpace bins = space.binned();
    double[][] counts =
        IntStream.range(0, bins.size())
            .mapToObj(step -> new double[bins.choices(step)])
            .toArray(double[][]::new);
    for (SampledArchitecture sample : strategy.propose(0, SAMPLES)) {
      Architecture binned = space.binned(sample.architecture());
      boolean[] active = bins.active(binned.decisions());
      for (int step = 0; step < active.length; step++) {
        counts[step][binned.decision(step)] += active[step] ? 1 : 0;
      }
    }
    return Arrays.stream(counts).map(LearnedChoices::shares).toList();
  }

  private static List<Double> shares(double[] counts) {
    double sum = Arrays.stream(counts).sum();
    return Arrays.stream(counts).mapToObj(count -> count / sum).toList();
  }

  private static List<List<Double>> independent(SearchStrategy strategy, SearchSpace space) {
    return IntStream.range(0, space.size())
        .mapToObj(
            step ->
                IntStream.range(0, space.choices(step))
                    .mapToObj(
                        choice -> {
                          int[] choices = new int[space.size()];
                          choices[step] = choice;
                          return Math.exp(
                              strategy.describe(space.architecture(choices))
                                  .logProbabilities()[step]);
                        })
                    .toList())
        .toList();
  }
}
