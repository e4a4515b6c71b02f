package org.actornas.controller.strategy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.actornas.controller.policy.PolicySnapshot;
import org.actornas.controller.policy.PolicyUpdate;
import org.actornas.controller.policy.SampledArchitecture;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;

/** Keeps some results as its population, from which an {@link Explorer} proposes architectures. */
final class PopulationStrategy implements SearchStrategy {
  private static final String DECISIONS = "decisions";
  private static final String REWARDS = "rewards";

  /** The rungs that each member has passed, or -1. It exists only if a member was stopped early. */
  private static final String STOPS = "stops";

  private final SearchSpace space;
  private final CounterRandom random;
  private final Explorer explorer;
  private long version;
  private List<Member> population = List.of();
  private ChoiceShares shares;
  private Function<RandomGenerator, Architecture> next;

  PopulationStrategy(SearchSpace space, CounterRandom random, Explorer explorer) {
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

  /**
   * Returns the members with the highest rewards. If there are too few, the list is filled with new
   * proposals.
   */
  @Override
  public List<SampledArchitecture> best(long firstCounter, int count) {
    List<SampledArchitecture> described =
        new ArrayList<>(Member.best(population, count).stream().map(shares::describe).toList());
    described.addAll(propose(firstCounter, count - described.size()));
    return List.copyOf(described);
  }

  @Override
  public SampledArchitecture describe(Architecture architecture) {
    return shares.describe(architecture);
  }

  @Override
  public Learned learn(Results results, List<Architecture> remembered) {
    for (int k = 0; k < results.architectures().size(); k++) {
      population = explorer.add(population, results.member(k));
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
    shares = ChoiceShares.of(space, population);
    next = explorer.explore(population);
  }

  @Override
  public long version() {
    return version;
  }

  @Override
  public PolicySnapshot snapshot() {
    if (population.isEmpty()) {
      return new PolicySnapshot(version, Map.of());
    }
    float[] decisions = new float[population.size() * space.size()];
    float[] rewards = new float[population.size()];
    float[] stops = new float[population.size()];
    for (int i = 0; i < rewards.length; i++) {
      rewards[i] = population.get(i).reward();
      stops[i] = population.get(i).stoppedAfter();
      for (int step = 0; step < space.size(); step++) {
        decisions[i * space.size() + step] = population.get(i).architecture().decision(step);
      }
    }
    Map<String, float[]> variables = new HashMap<>(Map.of(DECISIONS, decisions, REWARDS, rewards));
    if (population.stream().anyMatch(Member::wasStopped)) {
      variables.put(STOPS, stops);
    }
    return new PolicySnapshot(version, variables);
  }

  @Override
  public void restore(PolicySnapshot snapshot) {
    Map<String, float[]> variables = snapshot.variables();
    float[] rewards = variables.getOrDefault(REWARDS, new float[0]);
    float[] decisions = variables.getOrDefault(DECISIONS, new float[0]);
    float[] stops = variables.get(STOPS);
    if (!Set.of(REWARDS, DECISIONS, STOPS).containsAll(variables.keySet())
        || (stops != null && stops.length != rewards.length)
        || decisions.length != rewards.length * space.size()
        || rewards.length > explorer.capacity()) {
      throw new IllegalArgumentException(
          "expected a population of at most %d architectures, but the snapshot has %d rewards and the variables %s"
              .formatted(explorer.capacity(), rewards.length, variables.keySet()));
    }
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < rewards.length; i++) {
      int[] values = new int[space.size()];
      for (int step = 0; step < values.length; step++) {
        values[step] = (int) decisions[i * values.length + step];
      }
      Architecture architecture = Architecture.of(values);
      space.require(architecture);
      members.add(
          new Member(
              architecture, rewards[i], stops == null ? Member.NOT_STOPPED : (int) stops[i]));
    }
    population = List.copyOf(members);
    version = snapshot.version();
    refresh();
  }

  @Override
  public void close() {
    explorer.close();
  }
}
