package org.actornas.strategies.proposal;

import java.util.List;
import java.util.function.Predicate;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.work.Work;

/**
 * Proposes the architectures of a search and learns from their rewards, which arrive in any order.
 *
 * <p>Proposals depend only on the seed, the counters and what the strategy has learned so far. Not
 * thread-safe. A strategy may own native memory, so it must be closed.
 */
public interface SearchStrategy extends AutoCloseable {

  /**
   * What a search knows besides results.
   *
   * @param running the architectures that are being evaluated
   * @param isNew whether an architecture has not been tried
   */
  record Context(List<Architecture> running, Predicate<Architecture> isNew) {}

  /**
   * Proposes architectures {@code firstCounter .. firstCounter + count - 1}. For a given seed and
   * learned state, the same counter always gives exactly the same proposal.
   *
   * @param count the number of architectures, at least 0
   */
  List<SampledArchitecture> propose(long firstCounter, int count);

  /** Proposes the architectures that train the shared weights. */
  default List<SampledArchitecture> forTraining(long firstCounter, int count) {
    return propose(firstCounter, count);
  }

  /** Proposes one architecture for a program. A strategy may ignore what else is being tried. */
  default SampledArchitecture propose(long counter, Context context) {
    return propose(counter, 1).get(0);
  }

  /** Returns an architecture with the probabilities that it would have as a proposal. */
  SampledArchitecture describe(Architecture architecture);

  /**
   * {@linkplain #describe Describes} several architectures, which a network does faster at once.
   */
  default List<SampledArchitecture> describeAll(List<Architecture> architectures) {
    return architectures.stream().map(this::describe).toList();
  }

  /** Whether an architecture is expected to meet the bounds that steer this strategy, if any do. */
  default boolean isWithinBounds(Architecture architecture) {
    return true;
  }

  /**
   * Returns the final candidates of a search: the architectures that the strategy expects to be
   * best. Some of them may never have been evaluated.
   *
   * @param firstCounter the counter of the first architecture, as in {@link #propose}
   */
  default List<SampledArchitecture> best(long firstCounter, int count) {
    return propose(firstCounter, count);
  }

  /**
   * Learns from results.
   *
   * @param remembered the architectures from the memory buffer; may be empty. A strategy without
   *     memory ignores them
   */
  Learned learn(Results results, List<Architecture> remembered);

  /**
   * Precomputes part of the next {@link #learn} call before the rewards arrive. This speeds up that
   * call without changing its result.
   *
   * @param remembered the architectures of the memory buffer for that call
   */
  default void prepare(List<Architecture> remembered) {}

  /** Makes the {@link #best} architectures new proposals, if they would be earlier results. */
  default void endWithProposals() {}

  /** Takes note that a proposal was beyond a bound, and so will get no result. */
  default void rejected(Architecture proposal) {}

  /** Lets an untrained policy prefer these first choices. Other strategies ignore them. */
  default void favour(Architecture choices) {}

  /** The {@linkplain Work.Evaluate#mixture mixture} that workers compute; empty for none. */
  default List<Double> mixture() {
    return List.of();
  }

  /** The number of updates that the strategy has applied. */
  long version();

  /** Returns a copy of what the strategy has learned. */
  PolicySnapshot snapshot();

  /**
   * Restores a snapshot.
   *
   * @throws IllegalArgumentException if a variable is missing, unknown or has the wrong size. The
   *     strategy is left unchanged
   */
  void restore(PolicySnapshot snapshot);

  @Override
  void close();
}
