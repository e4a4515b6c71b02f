package org.actornas.strategies;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objectives;
import org.actornas.strategies.proposal.Learned;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.strategies.steering.BoundTurns;
import org.actornas.strategies.steering.FairTurns;
import org.actornas.strategies.steering.Repair;
import org.actornas.strategies.steering.SteeringBound;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the proposals of any strategy within bounds. A proposal beyond them gets a {@link Repair},
 * and the strategy learns from the repaired architecture. A share of the shared training goes to
 * {@link FairTurns}, and proposals may take {@link BoundTurns}.
 */
public final class SteeredStrategy implements SearchStrategy {
  /** The number of latest architectures whose numbers are kept, which bounds the cost of a fit. */
  private static final int KEPT = 200;

  private final SearchStrategy strategy;
  private final SearchSpace space;
  private final List<SteeringBound> bounds;
  private final CounterRandom random;
  private final double uniformShare;
  private final Optional<BoundTurns> boundTurns;

  /** Gives each of the {@link #trials} one number for each bound. */
  private final Objectives measured;

  private List<Member> trials = new ArrayList<>();
  private @Nullable Repair repair;

  public SteeredStrategy(
      SearchStrategy strategy,
      SearchSpace space,
      List<SteeringBound> bounds,
      CounterRandom random,
      double uniformShare,
      Optional<BoundTurns> boundTurns) {
    this.boundTurns = boundTurns;
    this.uniformShare = uniformShare;
    this.strategy = strategy;
    this.space = space;
    this.bounds = bounds;
    this.random = random;
    this.measured =
        new Objectives(
            Objectives.REWARD.main(),
            Objectives.Span.SEARCH,
            List.of(),
            bounds.stream().map(SteeringBound::constraint).toList());
  }

  @Override
  public List<SampledArchitecture> propose(long firstCounter, int count) {
    return repaired(strategy.propose(firstCounter, count), firstCounter);
  }

  @Override
  public SampledArchitecture propose(long counter, SearchStrategy.Context context) {
    SearchStrategy.Context within =
        new SearchStrategy.Context(context.running(), context.isNew().and(this::isWithinBounds));
    return repaired(List.of(strategy.propose(counter, within)), counter).get(0);
  }

  @Override
  public List<SampledArchitecture> forTraining(long firstCounter, int count) {
    if (uniformShare == 0) {
      return propose(firstCounter, count);
    }
    double own = version() == 0 ? 0 : 1 - uniformShare;
    List<SampledArchitecture> preferred = strategy.propose(firstCounter, (int) (own * count));
    FairTurns turns =
        new FairTurns(space, random.at(CounterRandom.Purpose.FAIR_TURNS, firstCounter));
    List<Architecture> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int taken = (int) (own * i);
      Architecture one =
          (int) (own * (i + 1)) > taken ? preferred.get(taken).architecture() : turns.next();
      all.add(repair().of(one, firstCounter + i));
    }
    return strategy.describeAll(all);
  }

  @Override
  public List<SampledArchitecture> best(long firstCounter, int count) {
    return repaired(strategy.best(firstCounter, count), firstCounter);
  }

  private List<SampledArchitecture> repaired(List<SampledArchitecture> own, long firstCounter) {
    List<SampledArchitecture> proposals =
        boundTurns.map(turns -> inTurn(turns, own, firstCounter)).orElse(own);
    List<Architecture> proposed =
        proposals.stream().map(SampledArchitecture::architecture).toList();
    List<Architecture> repaired =
        IntStream.range(0, proposed.size())
            .mapToObj(i -> repair().of(proposed.get(i), firstCounter + i))
            .toList();
    IntStream.range(0, proposed.size())
        .filter(i -> !proposed.get(i).equals(repaired.get(i)))
        .forEach(i -> strategy.rejected(proposed.get(i)));
    return repaired.equals(proposed) ? proposals : strategy.describeAll(repaired);
  }

  private List<SampledArchitecture> inTurn(
      BoundTurns turns, List<SampledArchitecture> proposals, long firstCounter) {
    List<Architecture> all =
        IntStream.range(0, proposals.size())
            .mapToObj(i -> turns.of(proposals.get(i).architecture(), firstCounter + i))
            .toList();
    boolean areSame =
        proposals.stream().map(SampledArchitecture::architecture).toList().equals(all);
    return areSame ? proposals : strategy.describeAll(all);
  }

  @Override
  public boolean isWithinBounds(Architecture architecture) {
    return repair().violation(architecture) == 0;
  }

  private Repair repair() {
    if (repair == null) {
      repair =
          new Repair(
              space,
              IntStream.range(0, bounds.size())
                  .mapToObj(i -> bounds.get(i).violation(reported(i)))
                  .toList(),
              random);
    }
    return repair;
  }

  private Map<Architecture, Float> reported(int bound) {
    Map<Architecture, Float> numbers = new LinkedHashMap<>();
    trials.forEach(trial -> numbers.put(trial.architecture(), trial.numbers().get(bound)));
    numbers.values().removeIf(number -> !Float.isFinite(number));
    return numbers;
  }

  @Override
  public Learned learn(Results results, List<Architecture> remembered) {
    for (int k = 0; k < results.architectures().size(); k++) {
      Member trial =
          Member.of(results.architectures().get(k), results.reports().get(k), List.of(), measured);
      if (trial.numbers().stream().anyMatch(Float::isFinite)) {
        trials.removeIf(older -> older.architecture().equals(trial.architecture()));
        trials.add(trial);
        repair = null;
      }
    }
    trials.subList(0, Math.max(0, trials.size() - KEPT)).clear();
    return strategy.learn(results, remembered);
  }

  @Override
  public PolicySnapshot snapshot() {
    return strategy.snapshot().withSteering(new PopulationFormat(space, measured).write(trials));
  }

  @Override
  public void restore(PolicySnapshot snapshot) {
    List<Member> saved = new PopulationFormat(space, measured).read(snapshot.steering(), KEPT);
    strategy.restore(snapshot.withSteering(Map.of()));
    trials = new ArrayList<>(saved);
    repair = null;
  }

  @Override
  public SampledArchitecture describe(Architecture architecture) {
    return strategy.describe(architecture);
  }

  @Override
  public void prepare(List<Architecture> remembered) {
    strategy.prepare(remembered);
  }

  @Override
  public void endWithProposals() {
    strategy.endWithProposals();
  }

  @Override
  public void favour(Architecture choices) {
    strategy.favour(choices);
  }

  @Override
  public long version() {
    return strategy.version();
  }

  @Override
  public void close() {
    strategy.close();
  }
}
