package org.actornas.strategies.proposal;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.Untried;
import org.actornas.protocol.random.CounterRandom;

/**
 * Gets untried architectures from any strategy. If the strategy proposes a tried one, it is asked
 * again. If it insists, a {@link Replacement} is taken, and as a last resort the first untried
 * architecture of the space.
 *
 * @param untried is only read. It must not change during a call
 * @param running the architectures that are being evaluated
 */
public record UntriedProposals(
    Untried untried, List<Architecture> running, CounterRandom random, Replacement replacement) {
  private static final int PROPOSALS = 16;

  /** The largest number of mutations between a proposal and its neighbour. */
  private static final int DISTANCE = 8;

  /**
   * The number of untried architectures among which the last resort looks for one within bounds.
   */
  private static final int SCANNED = 100_000;

  /** The counters of further proposals differ by this number, which no search reaches by itself. */
  private static final long FURTHER = 1L << 48;

  /** Returns {@code count} different architectures, or all untried ones if there are fewer. */
  public List<SampledArchitecture> from(SearchStrategy strategy, long firstCounter, int count) {
    Set<Architecture> chosen = new LinkedHashSet<>(running);
    Predicate<Architecture> isNew = one -> untried.contains(one) && !chosen.contains(one);
    long left = untried.stream().limit(count).count();
    List<SampledArchitecture> samples = new ArrayList<>();
    for (int i = 0; i < left; i++) {
      samples.add(
          one(strategy, firstCounter + i, new SearchStrategy.Context(List.copyOf(chosen), isNew)));
      chosen.add(samples.get(i).architecture());
    }
    return samples;
  }

  private SampledArchitecture one(
      SearchStrategy strategy, long counter, SearchStrategy.Context context) {
    Predicate<Architecture> isNew = context.isNew();
    List<Architecture> tried = new ArrayList<>();
    for (int i = 0; i < PROPOSALS; i++) {
      SampledArchitecture proposal = strategy.propose(counter + i * FURTHER, context);
      if (isNew.test(proposal.architecture())) {
        return proposal;
      }
      tried.add(proposal.architecture());
    }
    return strategy.describe(replacing(tried, strategy, counter, isNew)).asReplacement();
  }

  private Architecture replacing(
      List<Architecture> tried,
      SearchStrategy strategy,
      long counter,
      Predicate<Architecture> isNew) {
    boolean isRandom = replacement == Replacement.RANDOM;
    // random search draws the same for this trial, so the luck of a replacement cancels out in a
    // study
    long stream = isRandom ? counter : counter + PROPOSALS * FURTHER;
    RandomGenerator draws = random.at(CounterRandom.Purpose.ARCHITECTURE, stream);
    for (int round = 0; round < (isRandom ? SCANNED / PROPOSALS : DISTANCE); round++) {
      tried.replaceAll(
          one -> isRandom ? untried.space().draw(draws) : untried.space().mutate(one, draws));
      for (Architecture other : tried) {
        if (isNew.test(other) && strategy.isWithinBounds(other)) {
          return other;
        }
      }
    }
    return untried.stream()
        .filter(isNew)
        .limit(SCANNED)
        .filter(strategy::isWithinBounds)
        .findFirst()
        .or(() -> untried.stream().filter(isNew).findFirst())
        .orElseThrow();
  }
}
