package org.actornas.search.simulation;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.actornas.search.simulation.SimulatedCluster.End;

/**
 * Runs many cluster simulations. Each has its own seed, which determines its schedule of messages
 * and failures.
 */
final class Schedules {
  private static final int TRACE_LINES = 400;

  private Schedules() {}

  /**
   * Runs schedules and counts how they end.
   *
   * @throws AssertionError with the seed and the trace of a schedule that violates an invariant
   */
  static Map<End, Integer> run(long firstSeed, int count) {
    return LongStream.range(firstSeed, firstSeed + count)
        .parallel()
        .mapToObj(Schedules::run)
        .collect(Collectors.toMap(end -> end, end -> 1, Integer::sum));
  }

  private static End run(long seed) {
    try {
      return new SimulatedCluster(new World(seed, false)).run();
    } catch (AssertionError | RuntimeException broken) {
      throw new AssertionError(
          "seed %d: %s%n%s".formatted(seed, broken.getMessage(), trace(seed)), broken);
    }
  }

  /** Repeats a schedule and records its trace. */
  private static String trace(long seed) {
    World world = new World(seed, true);
    try {
      new SimulatedCluster(world).run();
    } catch (AssertionError | RuntimeException again) {
      world.note(again::toString);
    }
    List<String> trace = world.trace();
    return String.join(
        System.lineSeparator(),
        trace.subList(Math.max(0, trace.size() - TRACE_LINES), trace.size()));
  }
}
