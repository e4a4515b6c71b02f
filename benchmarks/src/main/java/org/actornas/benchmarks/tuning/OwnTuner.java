package org.actornas.benchmarks.tuning;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.controller.schedule.SuccessiveHalving;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.Untried;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Rungs;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.StrategyName;
import org.actornas.strategies.Strategies;
import org.actornas.strategies.proposal.Replacement;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.strategies.proposal.UntriedProposals;
import org.actornas.tensorflow.SessionSettings;

/** Asks one of our strategies as the controller does, but without actors and their timing. */
final class OwnTuner implements Tuner {

  private static final Objective SECOND = new Objective("second", Objective.Goal.MIN, -1);
  private static final PolicySettings POLICY = ProductSettings.preset("demo").resolve().policy();

  private final SearchStrategy strategy;
  private final CounterRandom random;
  private final Untried untried;
  private final SuccessiveHalving halving = new SuccessiveHalving();
  private final Map<Integer, Architecture> running = new LinkedHashMap<>();

  /**
   * @param name a strategy without a network
   */
  OwnTuner(TuningTask task, StrategyName name, int seed) {
    Objectives objectives =
        new Objectives(
            Objective.REWARD,
            Objectives.Span.SEARCH,
            task.objectives() == 1 ? List.of() : List.of(SECOND),
            List.of());
    this.random = new CounterRandom(seed);
    this.untried = new Untried(task.space());
    this.strategy =
        Strategies.open(
            name,
            POLICY,
            task.space(),
            objectives,
            /* revisits= */ false,
            random,
            SessionSettings.singleThreaded());
  }

  @Override
  public Map<String, Object> ask() {
    UntriedProposals proposals =
        new UntriedProposals(untried, List.copyOf(running.values()), random, Replacement.NEIGHBOUR);
    return start(proposals.from(strategy, untried.tried(), 1).get(0).architecture());
  }

  /** Starts a trial of an untried architecture. */
  Map<String, Object> start(Architecture architecture) {
    running.put(untried.tried(), architecture);
    untried.remove(architecture);
    return untried.space().choicesOf(architecture);
  }

  @Override
  public void tell(int trial, double[] costs) {
    learn(trial, SECOND.report(costs[costs.length - 1], -costs[0]));
  }

  @Override
  public boolean stops(int trial, int epoch, double loss) {
    int rung = Rungs.reached(1, epoch);
    if (rung == Rungs.reached(1, epoch - 1L) || halving.goesOn(rung, trial, -loss)) {
      return false;
    }
    learn(trial, Report.of(-loss, List.of()).promoted(rung).asLast());
    return true;
  }

  private void learn(int trial, Report report) {
    List<Architecture> done = List.of(Objects.requireNonNull(running.remove(trial)));
    var _ =
        strategy.learn(
            new Results(
                done,
                List.of(report),
                List.of(0.0),
                Optional.empty(),
                List.of(),
                1,
                List.of(halving.rewardsOf(trial))),
            List.of());
  }
}
