package org.actornas.strategies;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.strategies.proposal.Learned;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;

/** Keeps some results as its population, from which an {@link Explorer} proposes architectures. */
final class PopulationStrategy implements SearchStrategy {

  private final SearchSpace space;
  private final Objectives objectives;
  private final CounterRandom random;
  private final Explorer explorer;
  private long version;
  private boolean endsWithProposals;
  private List<Member> population = List.of();
  private ChoiceShares shares;
  private Function<RandomGenerator, Architecture> next;

  PopulationStrategy(
      SearchSpace space, Objectives objectives, CounterRandom random, Explorer explorer) {
    this.objectives = objectives;
    this.space = space;
    this.random = random;
    this.explorer = explorer;
    this.shares = ChoiceShares.of(space, population);
    this.next = explorer.explore(population);
  }

  @Override
  public List<SampledArchitecture> propose(long firstCounter, int count) {
    return LongStream.range(firstCounter, firstCounter + count)
        .mapToObj(counter -> next.apply(random.at(Purpose.ARCHITECTURE, counter)))
        .map(shares::describe)
        .toList();
  }

  @Override
  public SampledArchitecture propose(long counter, SearchStrategy.Context context) {
    RandomGenerator draws = random.at(Purpose.ARCHITECTURE, counter);
    return shares.describe(
        explorer.propose(population, context, draws).orElseGet(() -> next.apply(draws)));
  }

  /**
   * Returns the members with the highest rewards. If there are too few, the list is filled with new
   * proposals.
   */
  @Override
  public List<SampledArchitecture> best(long firstCounter, int count) {
    if (endsWithProposals) {
      return propose(firstCounter, count);
    }
    List<Member> members = population;
    if (objectives.comparesAllTrials()) {
      // Equal results are those of one model with several names, which would crowd out the others.
      Set<Object> seen = new HashSet<>();
      members =
          Member.compared(
              population.stream()
                  .filter(one -> seen.add(List.of(one.reward(), one.numbers())))
                  .toList(),
              objectives);
    }
    List<SampledArchitecture> described =
        new ArrayList<>(Member.best(members, count).stream().map(shares::describe).toList());
    described.addAll(propose(firstCounter, count - described.size()));
    return List.copyOf(described);
  }

  @Override
  public void endWithProposals() {
    endsWithProposals = true;
  }

  @Override
  public void rejected(Architecture proposal) {
    explorer.rejected(proposal);
  }

  @Override
  public SampledArchitecture describe(Architecture architecture) {
    return shares.describe(architecture);
  }

  @Override
  public Learned learn(Results results, List<Architecture> remembered) {
    for (int k = 0; k < results.architectures().size(); k++) {
      List<Member> all = new ArrayList<>(population);
      all.add(
          Member.of(
              results.architectures().get(k),
              results.reports().get(k),
              results.early().get(k),
              objectives));
      all = Member.compared(all, objectives);
      population = explorer.add(all.subList(0, population.size()), all.get(population.size()));
    }
    boolean learns = explorer.capacity() > 0;
    if (learns) {
      version++;
      refresh();
    }
    double entropy =
        results.architectures().stream()
            .mapToDouble(architecture -> shares.describe(architecture).entropy())
            .average()
            .orElseThrow();
    return new Learned(
        new PolicyUpdate(
            learns ? PolicyUpdate.Outcome.APPLIED : PolicyUpdate.Outcome.NOTHING_TO_LEARN,
            0,
            OptionalDouble.empty(),
            entropy,
            0),
        1);
  }

  private void refresh() {
    population = Member.compared(population, objectives);
    shares = ChoiceShares.of(space, population);
    next = explorer.explore(population);
  }

  @Override
  public long version() {
    return version;
  }

  @Override
  public PolicySnapshot snapshot() {
    return new PolicySnapshot(version, new PopulationFormat(space, objectives).write(population));
  }

  @Override
  public void restore(PolicySnapshot snapshot) {
    population =
        new PopulationFormat(space, objectives).read(snapshot.variables(), explorer.capacity());
    version = snapshot.version();
    refresh();
  }

  @Override
  public void close() {
    explorer.close();
  }
}
