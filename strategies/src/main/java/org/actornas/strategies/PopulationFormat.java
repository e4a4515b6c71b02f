package org.actornas.strategies;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;

/** Stores a population as the variables of a policy. Each has one row for each member. */
record PopulationFormat(SearchSpace space, Objectives objectives) {

  private static final String DECISIONS = "decisions";
  private static final String REWARDS = "rewards";

  /** The rungs that each member has passed, or -1. It exists only if a member was stopped early. */
  private static final String STOPS = "stops";

  /** The rewards at the rungs. It exists only with early stopping. */
  private static final String EARLY = "early-rewards";

  /** Exists only with trade-offs. */
  private static final String NUMBERS = "numbers";

  /** The bits of the levels that a float cannot hold. It exists only if there are any. */
  private static final String HIGH_BITS = "decisions-high";

  private static final int EXACT = 1 << 24;

  private int width() {
    return objectives.others().size() + objectives.constraints().size();
  }

  Map<String, float[]> write(List<Member> population) {
    List<Integer> levels =
        population.stream()
            .flatMap(member -> IntStream.of(member.architecture().decisions()).boxed())
            .toList();
    Map<String, float[]> variables = new HashMap<>();
    variables.put(DECISIONS, floats(levels.stream().map(level -> level % EXACT)));
    variables.put(REWARDS, floats(population.stream().map(Member::reward)));
    variables.put(
        NUMBERS, floats(population.stream().flatMap(member -> member.numbers().stream())));
    if (levels.stream().anyMatch(level -> level >= EXACT)) {
      variables.put(HIGH_BITS, floats(levels.stream().map(level -> level / EXACT)));
    }
    if (population.stream().anyMatch(Member::wasStopped)) {
      variables.put(STOPS, floats(population.stream().map(Member::stoppedAfter)));
    }
    int rungs = population.stream().mapToInt(member -> member.early().size()).max().orElse(0);
    variables.put(
        EARLY,
        floats(
            population.stream()
                .flatMap(member -> IntStream.range(0, rungs).mapToObj(member::rewardAt))));
    variables.values().removeIf(values -> values.length == 0);
    return variables;
  }

  private static float[] floats(Stream<? extends Number> numbers) {
    List<? extends Number> all = numbers.toList();
    float[] floats = new float[all.size()];
    for (int i = 0; i < floats.length; i++) {
      floats[i] = all.get(i).floatValue();
    }
    return floats;
  }

  /**
   * @throws IllegalArgumentException if the variables are no population of this search
   */
  List<Member> read(Map<String, float[]> variables, int capacity) {
    float[] rewards = variables.getOrDefault(REWARDS, new float[0]);
    float[] decisions = variables.getOrDefault(DECISIONS, new float[0]);
    float[] high = variables.getOrDefault(HIGH_BITS, new float[decisions.length]);
    float[] numbers = variables.getOrDefault(NUMBERS, new float[0]);
    float[] early = variables.getOrDefault(EARLY, new float[0]);
    float[] stops = variables.get(STOPS);
    if (!Set.of(REWARDS, DECISIONS, STOPS, NUMBERS, HIGH_BITS, EARLY)
            .containsAll(variables.keySet())
        || (stops != null && stops.length != rewards.length)
        || decisions.length != rewards.length * space.size()
        || high.length != decisions.length
        || numbers.length != rewards.length * width()
        || rewards.length > capacity) {
      throw new IllegalArgumentException(
          "expected a population of at most %d architectures, but the snapshot has %d rewards and the variables %s"
              .formatted(capacity, rewards.length, variables.keySet()));
    }
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < rewards.length; i++) {
      Architecture architecture =
          Architecture.of(
              row(i, space.size())
                  .map(at -> EXACT * (int) high[at] + (int) decisions[at])
                  .toArray());
      space.require(architecture);
      members.add(
          new Member(
              architecture,
              rewards[i],
              stops == null ? Member.NOT_STOPPED : (int) stops[i],
              row(i, width()).mapToObj(at -> numbers[at]).toList(),
              0,
              row(i, early.length / rewards.length).mapToObj(at -> early[at]).toList()));
    }
    return members;
  }

  private static IntStream row(int row, int width) {
    return IntStream.range(row * width, (row + 1) * width);
  }
}
