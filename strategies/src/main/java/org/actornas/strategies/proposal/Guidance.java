package org.actornas.strategies.proposal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;

/**
 * Says what a strategy's samples begin with, and what they avoid.
 *
 * @param given the first architectures, which the strategy does not choose
 * @param running the architectures that programs are evaluating
 * @param untried the source of the other architectures; empty if the strategy may repeat itself
 * @param kept earlier trials that must be among the final candidates
 */
public record Guidance(
    List<Architecture> given,
    List<Architecture> running,
    Optional<UntriedProposals> untried,
    List<Architecture> kept) {

  public static final Guidance NONE = beginningWith(List.of());

  public static Guidance beginningWith(List<Architecture> given) {
    return keeping(given, List.of());
  }

  public static Guidance keeping(List<Architecture> given, List<Architecture> kept) {
    return new Guidance(given, List.of(), Optional.empty(), kept);
  }

  /** Returns at most {@code count} architectures to try. */
  public List<SampledArchitecture> proposals(
      SearchStrategy strategy, long firstCounter, int count) {
    List<SampledArchitecture> samples =
        new ArrayList<>(given.stream().map(strategy::describe).toList());
    long counter = firstCounter + given.size();
    if (untried.isPresent()) {
      int left = (int) untried.get().untried().stream().limit(count).count();
      samples.addAll(untried.get().from(strategy, counter, left - given.size()));
    } else if (count - given.size() == 1 && !running.isEmpty()) {
      samples.add(
          strategy.propose(
              counter, new SearchStrategy.Context(running, one -> !running.contains(one))));
    } else {
      samples.addAll(strategy.propose(counter, count - given.size()));
    }
    return samples;
  }

  /**
   * Returns the final candidates. A missing kept trial replaces one of the strategy's last ones.
   */
  public List<SampledArchitecture> candidates(
      SearchStrategy strategy, long firstCounter, int count) {
    List<SampledArchitecture> samples =
        new ArrayList<>(given.stream().map(strategy::describe).toList());
    samples.addAll(strategy.best(firstCounter + given.size(), count - given.size()));
    List<Architecture> drawn = samples.stream().map(SampledArchitecture::architecture).toList();
    List<Architecture> missing = new ArrayList<>(kept);
    missing.removeAll(drawn);
    for (int at = drawn.size() - 1; at >= given.size() && !missing.isEmpty(); at--) {
      if (!kept.contains(drawn.get(at)) || drawn.indexOf(drawn.get(at)) < at) {
        samples.set(at, strategy.describe(missing.remove(0)));
      }
    }
    return samples;
  }
}
