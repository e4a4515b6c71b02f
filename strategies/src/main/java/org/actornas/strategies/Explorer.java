package org.actornas.strategies;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.strategies.proposal.SearchStrategy;

/** Decides which results a search keeps as its population, and what it evaluates next. */
public interface Explorer {
  /** The maximum size of the population; 0 if the explorer ignores results. */
  int capacity();

  /** Returns the population after adding a result. By default the newest results are kept. */
  default List<Member> add(List<Member> population, Member result) {
    List<Member> members = new ArrayList<>(population);
    members.add(result);
    return List.copyOf(members.subList(Math.max(0, members.size() - capacity()), members.size()));
  }

  /** Returns a function that proposes one architecture per call. */
  Function<RandomGenerator, Architecture> explore(List<Member> population);

  /** Proposes with regard to a context; empty if the explorer has no use for one. */
  default Optional<Architecture> propose(
      List<Member> population, SearchStrategy.Context context, RandomGenerator random) {
    return Optional.empty();
  }

  /** See {@link SearchStrategy#rejected}. */
  default void rejected(Architecture proposal) {}

  /** Releases native memory, if the explorer has any. */
  default void close() {}
}
