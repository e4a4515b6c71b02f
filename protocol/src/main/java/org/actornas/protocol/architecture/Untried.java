package org.actornas.protocol.architecture;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The architectures of a search space that have not been tried. Time and memory grow with the
 * number of tried ones, so the space may have any size. Not thread-safe.
 */
public final class Untried {
  private final SearchSpace space;
  private final Set<Architecture> tried = new HashSet<>();

  /** The first untried architecture in lexicographic order; empty if all have been tried. */
  private Optional<Architecture> first;

  /** Starts with all architectures of the space. */
  public Untried(SearchSpace space) {
    this.space = space;
    this.first = Optional.of(Architecture.of(new int[space.size()]));
  }

  public SearchSpace space() {
    return space;
  }

  /** Marks an architecture as tried. */
  public void remove(Architecture architecture) {
    tried.add(architecture);
    first = stream().findFirst();
  }

  public boolean contains(Architecture architecture) {
    return !tried.contains(architecture);
  }

  public boolean isEmpty() {
    return first.isEmpty();
  }

  /** The number of architectures that have been tried. */
  public int tried() {
    return tried.size();
  }

  /** The untried architectures in lexicographic order. The stream is lazy. */
  public Stream<Architecture> stream() {
    return Stream.iterate(first, Optional::isPresent, one -> one.flatMap(this::after))
        .map(Optional::orElseThrow)
        .filter(this::contains);
  }

  /** Counts up the last active decision that has a further choice. */
  private Optional<Architecture> after(Architecture architecture) {
    int[] values = architecture.decisions();
    boolean[] active = space.active(values);
    for (int step = values.length - 1; step >= 0; step--) {
      if (active[step] && values[step] + 1 < space.levels(step).count()) {
        values[step]++;
        Arrays.fill(values, step + 1, values.length, 0);
        return Optional.of(Architecture.of(values));
      }
    }
    return Optional.empty();
  }
}
