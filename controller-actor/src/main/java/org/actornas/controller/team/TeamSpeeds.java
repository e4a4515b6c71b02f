package org.actornas.controller.team;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.StepTally;

/**
 * Finds the workers that delay the models of the final stage. A slow worker sits out some leases,
 * and is then tried again. Times are nanoseconds from a monotonic clock.
 */
final class TeamSpeeds {

  /** A worker is slow if a team without it would be faster by this factor. */
  private static final double MARGIN = 1.2;

  /** A worker that trains alone is slow if an idle one would be this many times as fast. */
  private static final double MARGIN_ALONE = 3;

  /** The numbers of latest tallies that count, and that must be known. */
  private static final int TALLIES = 5;

  private static final int FEWEST_TALLIES = 3;

  private static final Duration SHORTEST_TALLY = Duration.ofMillis(500);

  /** A worker that is n times as slow as its team sits out n times this many leases. */
  private static final int REST = 4;

  private static final int LONGEST_REST = 32;

  /** Shorter leases count together, and a longer one counts up to {@link #REST} times. */
  private static final long LEASE_NANOS = Duration.ofSeconds(10).toNanos();

  private final Map<String, Recent> recent = new HashMap<>();

  /** The shortest time of a step in each training. */
  private final Map<String, Double> fastest = new HashMap<>();

  /** The number of leases that each slow worker still sits out. */
  private final Map<String, Integer> resting = new HashMap<>();

  private long counted;

  /** A worker's latest tallies, the newest first. */
  private record Recent(String training, List<StepTally> tallies) {

    /**
     * The time of a step, by the latest tally and one more, because any process pauses now and
     * then.
     */
    double pace() {
      return Math.min(secondSlowest(), latest());
    }

    private double latest() {
      return perStep(StepTally::computing).findFirst().orElseThrow();
    }

    private double secondSlowest() {
      double[] all = perStep(StepTally::computing).sorted().toArray();
      return all[Math.max(0, all.length - 2)];
    }

    /** The pace with which others are compared. If all slow down, one of them reports first. */
    double rivalPace() {
      return Math.max(secondSlowest(), latest());
    }

    DoubleStream perStep(Function<StepTally, Duration> time) {
      return tallies.stream().mapToDouble(one -> (double) time.apply(one).toNanos() / one.steps());
    }
  }

  /**
   * Notes a worker that was slow in the epochs. That may be over, so it sits out only as many
   * leases as an attempt would cost.
   *
   * @param slowness how many times as long as usual it has taken
   */
  void suspect(String worker, double slowness, long now) {
    counted = now;
    resting.put(worker, (int) Math.max(1, slowness - 1));
  }

  /**
   * Takes a worker's tally. If that shows it to be slow, returns how many times as long as the
   * others it takes.
   *
   * @param period the steps between two averages of its team
   * @param wanted the workers that each model gets
   */
  OptionalDouble add(
      ModelLease lease, int period, int wanted, String worker, StepTally tally, long now) {
    if (isSlow(worker)) {
      return OptionalDouble.empty();
    }
    String training = lease.task().work().name();
    Recent own =
        new Recent(
            training,
            Stream.concat(
                    Stream.of(tally),
                    of(worker, training).flatMap(known -> known.tallies().stream()))
                .limit(TALLIES)
                .toList());
    recent.put(worker, own);
    if (own.tallies().size() < FEWEST_TALLIES || tally.time().compareTo(SHORTEST_TALLY) < 0) {
      return OptionalDouble.empty();
    }
    fastest.merge(training, own.rivalPace(), Math::min);
    OptionalDouble slowness =
        lease.workers().size() == 1
            ? alone(own, wanted > 1 ? List.of() : lease.free())
            : inTeam(own, lease.workers(), period);
    if (slowness.isPresent()) {
      counted = now;
      recent.remove(worker);
      resting.put(worker, (int) Math.min(LONGEST_REST, REST * slowness.getAsDouble()));
    }
    return slowness;
  }

  private Stream<Recent> of(String worker, String training) {
    return Stream.ofNullable(recent.get(worker)).filter(known -> known.training().equals(training));
  }

  /** Compares the whole team at this worker's pace with each team of the fastest workers. */
  private OptionalDouble inTeam(Recent own, List<String> team, int period) {
    double[] paces =
        team.stream()
            .flatMap(one -> of(one, own.training()))
            .mapToDouble(Recent::rivalPace)
            .sorted()
            .toArray();
    double exchange = own.perStep(StepTally::waiting).min().orElseThrow();
    double withAll = DataParallel.cost(team.size(), period) * (own.pace() + exchange);
    return IntStream.range(0, paces.length)
        .filter(
            last ->
                MARGIN * DataParallel.cost(last + 1, period) * (paces[last] + exchange) < withAll)
        .mapToDouble(last -> own.pace() / paces[last])
        .min();
  }

  /**
   * Models differ in their cost, so each worker is compared with the best pace of its own model.
   */
  private OptionalDouble alone(Recent own, List<String> idle) {
    return idle.stream()
        .mapToDouble(
            other ->
                Optional.ofNullable(recent.get(other))
                    .map(known -> slowdown(known, known.rivalPace()))
                    .orElse(1.0))
        .map(ofOther -> slowdown(own, own.pace()) / ofOther)
        .filter(ratio -> ratio > MARGIN_ALONE)
        .max();
  }

  private double slowdown(Recent worker, double pace) {
    return pace / fastest.getOrDefault(worker.training(), pace);
  }

  void leaseEnded(long now) {
    int passed = (int) Math.min(REST, (now - counted) / LEASE_NANOS);
    if (passed > 0) {
      counted = now;
      resting.replaceAll((worker, leases) -> leases - passed);
      resting.values().removeIf(leases -> leases <= 0);
    }
  }

  /** Forgets a worker, because its node may be repaired when it returns. */
  void left(String worker) {
    recent.remove(worker);
    resting.remove(worker);
    fastest.clear();
  }

  boolean isSlow(String worker) {
    return resting.containsKey(worker);
  }
}
