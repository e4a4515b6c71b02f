package org.actornas.runs.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rounds of the finals. After each round the better half goes on. When one is left, the
 * remaining rounds take it and the yardstick to the end.
 *
 * @param finalists the most candidates of a bracket in the first round
 * @param rounds with a budget of time, only those that have begun
 * @param lease the most minibatches in one lease
 * @param yardsticks the number of standard models, of which the rounds also leave one
 * @param plannedAt the seconds that a search with a budget of time had spent when it planned the
 *     latest round
 * @param brackets the number of finalists at each place of a front. Each bracket has a winner of
 *     its own, and all have the same rounds
 */
public record FinalsPlan(
    int finalists,
    List<Stretch> rounds,
    int lease,
    int yardsticks,
    double plannedAt,
    List<Integer> brackets) {
  /** A shorter round says too little about a finalist. */
  public static final int SHORTEST_ROUND = 50;

  /**
   * The training of one round.
   *
   * @param goal the minibatches that a finalist has at its end
   * @param total the minibatch at which its falling learning rate would be 0
   */
  public record Stretch(long goal, long total) {}

  /** A plan with one winner. */
  public FinalsPlan(
      int finalists, List<Stretch> rounds, int lease, int yardsticks, double plannedAt) {
    this(finalists, rounds, lease, yardsticks, plannedAt, List.of(Integer.MAX_VALUE));
  }

  /** A plan with a yardstick, in which each halving doubles the minibatches of a finalist. */
  public FinalsPlan(int finalists, long first, long total, int lease) {
    this(
        finalists,
        IntStream.rangeClosed(0, halvings(finalists))
            .mapToObj(
                round -> new Stretch(round < halvings(finalists) ? first << round : total, total))
            .toList(),
        lease,
        1,
        0);
  }

  /**
   * What the user allows.
   *
   * @param budget the training of the finals, as a multiple of the search's shared training
   * @param halvingShare the share of the budget that chooses the winner
   * @param minibatches the length of the winner's training, which replaces a budget above 0
   * @param rounds unless empty, the whole plan
   */
  public record Limits(
      float budget,
      float halvingShare,
      int finalists,
      int lease,
      OptionalInt minibatches,
      List<Stretch> rounds,
      Front front) {
    /** Limits by the budget alone. */
    public Limits(float budget, float halvingShare, int finalists, int lease) {
      this(budget, halvingShare, finalists, lease, OptionalInt.empty(), List.of(), Front.ONE);
    }
  }

  /**
   * The models that the finals train along the front of several objectives.
   *
   * @param models how many, unless there are bounds
   * @param bounds the values of the second objective, each of which gets a model
   */
  public record Front(int models, List<Double> bounds) {
    public static final Front ONE = new Front(1, List.of());

    public int size() {
      return bounds.isEmpty() ? models : bounds.size();
    }
  }

  /**
   * Divides the budget. The winner and the yardstick each get half of what the halving leaves. A
   * small budget has fewer finalists.
   *
   * @param searched the shared training of the search, in minibatches of the finals' size
   * @param longest the most minibatches of one training
   * @return empty if there is no budget
   */
  public static Optional<FinalsPlan> of(Limits limits, double searched, long longest) {
    return divide(limits, searched, longest, true);
  }

  /** Divides the budget of a problem that has no standard model. The winner gets its share too. */
  public static Optional<FinalsPlan> withoutYardstick(Limits limits, double searched) {
    return divide(limits, searched, Integer.MAX_VALUE, false);
  }

  /** Divides a budget of which the yardstick gets a share or none. */
  public static Optional<FinalsPlan> divide(
      Limits limits, double searched, long longest, boolean yardstick) {
    if (limits.budget() == 0) {
      return Optional.empty();
    }
    if (!limits.rounds().isEmpty()) {
      return Optional.of(
          new FinalsPlan(
              limits.finalists(), limits.rounds(), limits.lease(), yardstick ? 1 : 0, 0));
    }
    int trainings = yardstick ? 2 : 1;
    OptionalInt given = limits.minibatches();
    double all =
        given.isPresent()
            ? (double) trainings * given.getAsInt() / (1 - limits.halvingShare())
            : limits.budget() * searched;
    long halving = Math.round(limits.halvingShare() * all);
    long share = given.isPresent() ? given.getAsInt() : (Math.round(all) - halving) / trainings;
    long total = Math.min(Math.max(1, share), longest);
    for (int count = limits.finalists(); count > 1; count--) {
      FinalsPlan unit = new FinalsPlan(count, 1, total, 1);
      long cost = unit.sum(unit.halvings(), unit::length);
      long first = Math.min(halving / cost, total >> unit.halvings());
      if (first >= SHORTEST_ROUND) {
        return Optional.of(
            new FinalsPlan(count, first, total, limits.lease()).withYardstick(yardstick));
      }
    }
    return Optional.of(new FinalsPlan(1, total, total, limits.lease()).withYardstick(yardstick));
  }

  /** The plan for a search that has only this many usable candidates. */
  public FinalsPlan among(long candidates) {
    int count = (int) Math.max(1, Math.min(finalists, candidates));
    List<Stretch> fewer = new ArrayList<>(rounds);
    fewer.subList(halvings(count), halvings()).clear();
    return new FinalsPlan(count, fewer, lease, yardsticks, plannedAt, brackets);
  }

  /** The plan for at least this many finalists, even if they exceed the budget. */
  public FinalsPlan withRoomFor(int count) {
    if (count <= finalists) {
      return this;
    }
    long first = Math.max(1, Math.min(SHORTEST_ROUND, total() >> halvings(count)));
    return new FinalsPlan(count, first, Math.max(total(), first << halvings(count)), lease)
        .withYardsticks(yardsticks)
        .withBrackets(brackets);
  }

  /** The plan for some finalists whose rounds a budget of time has yet to give. */
  public FinalsPlan unplanned(int count) {
    return new FinalsPlan(count, List.of(), lease, yardsticks, 0, brackets);
  }

  public FinalsPlan withYardstick(boolean has) {
    return withYardsticks(has ? 1 : 0);
  }

  public FinalsPlan withYardsticks(int count) {
    return new FinalsPlan(finalists, rounds, lease, count, plannedAt, brackets);
  }

  public FinalsPlan withLease(int minibatches) {
    return new FinalsPlan(finalists, rounds, minibatches, yardsticks, plannedAt, brackets);
  }

  public FinalsPlan withBrackets(List<Integer> sizes) {
    return new FinalsPlan(finalists, rounds, lease, yardsticks, plannedAt, List.copyOf(sizes));
  }

  /** The plan in which the yardstick tries each of the finalists' settings. */
  public FinalsPlan trying(Variants variants) {
    return yardsticks == 0
        ? this
        : withYardsticks(Math.max(1, variants.ofYardstick(finalists).size()));
  }

  /** The number of yardsticks in a round. A single one has no rival, so it waits for the winner. */
  public int yardsticksIn(int round) {
    return yardsticks == 1 && round < halvings() ? 0 : Math.min(yardsticks, field(round));
  }

  public FinalsPlan plus(Stretch round, double now) {
    return new FinalsPlan(
        finalists,
        Stream.concat(rounds.stream(), Stream.of(round)).toList(),
        lease,
        yardsticks,
        now,
        brackets);
  }

  /** The plan whose comparisons come so many minibatches later. The winner's training stays. */
  public FinalsPlan delayedBy(long minibatches) {
    List<Stretch> later = new ArrayList<>(rounds);
    later
        .subList(0, Math.min(halvings(), rounds.size()))
        .replaceAll(one -> new Stretch(one.goal() + minibatches, one.total()));
    return new FinalsPlan(finalists, later, lease, yardsticks, plannedAt, brackets);
  }

  /** The plan whose latest round has a nearer goal. */
  public FinalsPlan shortenedTo(long goal) {
    List<Stretch> shorter = new ArrayList<>(rounds);
    shorter.set(rounds.size() - 1, new Stretch(goal, total()));
    return new FinalsPlan(finalists, shorter, lease, yardsticks, plannedAt, brackets);
  }

  /** The minibatches of a whole training, as far as they are known. */
  public long total() {
    return rounds.get(rounds.size() - 1).total();
  }

  /** The number of rounds that choose the winner. */
  public int halvings() {
    return halvings(finalists);
  }

  public static int halvings(int finalists) {
    return Integer.SIZE - Integer.numberOfLeadingZeros(finalists - 1);
  }

  /** The most finalists of a bracket in a round, which counts from 0. */
  public int field(int round) {
    return ((finalists - 1) >> Math.min(round, halvings())) + 1;
  }

  /** The finalists of all brackets in a round. */
  public int contenders(int round) {
    return brackets.stream().mapToInt(size -> Math.min(size, field(round))).sum();
  }

  /** The minibatches that a finalist has after a round. */
  public long goal(int round) {
    return round < 0 ? 0 : round < rounds.size() ? rounds.get(round).goal() : total();
  }

  private long length(int round) {
    return goal(round) - goal(round - 1);
  }

  /**
   * The lease that follows some minibatches: the first of the equal ones that lead to the end of a
   * round. A single yardstick is not compared there, so it pauses only where the learning rate
   * changes its course.
   */
  public Stretch next(long done, boolean ofYardstick) {
    int round = 0;
    while (goal(round) <= done
        || (ofYardstick
            && yardsticks == 1
            && round < halvings()
            && rounds.get(round).total() == rounds.get(round + 1).total())) {
      round++;
    }
    long rest = goal(round) - done;
    return new Stretch(done + rest / leasesFor(rest), rounds.get(round).total());
  }

  private long leasesFor(long minibatches) {
    return (minibatches + lease - 1) / lease;
  }

  /** The minibatches of all finalists and the yardstick, if none diverges. */
  public long minibatches() {
    long dropped =
        IntStream.range(0, Math.min(halvings(), rounds.size()))
            .mapToLong(round -> Math.max(0, yardsticksIn(round) - 1) * length(round))
            .sum();
    return sum(rounds.size(), this::length)
        + contenders(halvings()) * length(rounds.size())
        + (yardsticks > 0 ? total() + dropped : 0);
  }

  /** The number of trials in the history, one for each lease of a finalist, if none diverges. */
  public long trials() {
    return sum(rounds.size(), round -> leasesFor(length(round)));
  }

  private long sum(int count, IntToLongFunction ofFinalist) {
    return IntStream.range(0, count)
        .mapToLong(round -> contenders(round) * ofFinalist.applyAsLong(round))
        .sum();
  }
}
