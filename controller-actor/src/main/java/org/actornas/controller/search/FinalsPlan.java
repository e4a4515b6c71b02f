package org.actornas.controller.search;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * The rounds of the finals. After each round the better half goes on, until it has twice as many
 * minibatches. The last round takes the winner and the yardstick to the end.
 *
 * @param finalists the number of candidates in the first round
 * @param first the minibatches of a finalist in the first round
 * @param total the minibatches of a whole training
 * @param lease the most minibatches in one lease
 * @param yardstick whether the problem has a standard model. A checkpoint shows this by its
 *     finalists
 */
@JsonIgnoreProperties("yardstick")
public record FinalsPlan(int finalists, long first, long total, int lease, boolean yardstick) {

  /** A shorter round says too little about a finalist. */
  private static final int SHORTEST_ROUND = 50;

  /** A plan with a yardstick. */
  @JsonCreator
  public FinalsPlan(
      @JsonProperty("finalists") int finalists,
      @JsonProperty("first") long first,
      @JsonProperty("total") long total,
      @JsonProperty("lease") int lease) {
    this(finalists, first, total, lease, true);
  }

  /**
   * What the user allows.
   *
   * @param budget the training of the finals, as a multiple of the search's shared training
   * @param halvingShare the share of the budget that chooses the winner
   * @param minibatches the length of the winner's training, which replaces a budget above 0
   */
  public record Limits(
      float budget, float halvingShare, int finalists, int lease, OptionalInt minibatches) {
    /** Limits by the budget alone. */
    public Limits(float budget, float halvingShare, int finalists, int lease) {
      this(budget, halvingShare, finalists, lease, OptionalInt.empty());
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

  private static Optional<FinalsPlan> divide(
      Limits limits, double searched, long longest, boolean yardstick) {
    if (limits.budget() == 0) {
      return Optional.empty();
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
        return Optional.of(new FinalsPlan(count, first, total, limits.lease(), yardstick));
      }
    }
    return Optional.of(new FinalsPlan(1, total, total, limits.lease(), yardstick));
  }

  /** The plan for a search that has only this many usable candidates. */
  public FinalsPlan among(long candidates) {
    return new FinalsPlan(
        (int) Math.max(1, Math.min(finalists, candidates)), first, total, lease, yardstick);
  }

  FinalsPlan withYardstick(boolean has) {
    return new FinalsPlan(finalists, first, total, lease, has);
  }

  /** The number of rounds before the last one. */
  int halvings() {
    return Integer.SIZE - Integer.numberOfLeadingZeros(finalists - 1);
  }

  /** The number of finalists in a round, which counts from 0. */
  int field(int round) {
    return ((finalists - 1) >> round) + 1;
  }

  /** The minibatches that a finalist has after a round. */
  long goal(int round) {
    return round < halvings() ? first << round : total;
  }

  private long length(int round) {
    return goal(round) - (round == 0 ? 0 : goal(round - 1));
  }

  /** The end of the lease that follows some minibatches. All finalists have the same leases. */
  long next(long done) {
    int round = 0;
    while (goal(round) <= done) {
      round++;
    }
    return towards(goal(round), done);
  }

  /** The end of the first of the equal leases that lead to a goal. */
  long towards(long goal, long done) {
    return done + (goal - done) / leasesFor(goal - done);
  }

  private long leasesFor(long minibatches) {
    return (minibatches + lease - 1) / lease;
  }

  /** The minibatches of all finalists and the yardstick, if none diverges. */
  public long minibatches() {
    return sum(halvings() + 1, this::length) + (yardstick ? total : 0);
  }

  /** The number of trials in the history, one for each lease of a finalist, if none diverges. */
  public long trials() {
    return sum(halvings() + 1, round -> leasesFor(length(round)));
  }

  private long sum(int rounds, IntToLongFunction ofFinalist) {
    return IntStream.range(0, rounds)
        .mapToLong(round -> field(round) * ofFinalist.applyAsLong(round))
        .sum();
  }
}
