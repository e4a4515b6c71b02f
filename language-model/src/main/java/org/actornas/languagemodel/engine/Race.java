package org.actornas.languagemodel.engine;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.work.Work;

/**
 * Finds the best of several cells on a text, without scoring every cell on the whole text. Each
 * round scores the remaining cells on one more minibatch. The leader is the best cell so far. A
 * cell is dropped when it is behind the leader by more than {@value #ERRORS} standard errors. The
 * two best cells are never dropped. If the leader diverges later in the text, the second cell takes
 * its place, and dropped cells can return. If both best cells diverge, a dropped cell returns once
 * the leader's perplexity exceeds {@value #UNSTABLE_LEADER} times its own. A smaller rise goes
 * unnoticed.
 *
 * <p>A cell is dropped only after a comparison on the same minibatches, because the loss varies
 * more between minibatches than between cells.
 *
 * <p>Cells can have handicaps, such as their times. A cell then races only against those whose
 * handicap is no higher, so a slower cell never drops a faster one.
 */
public final class Race {
  private static final double ERRORS = 4;

  /** The minimum number of minibatches before a cell can be dropped. */
  private static final int FEWEST = 4;

  /**
   * A cell stays in the race while the leader's perplexity is more than this many times its own.
   */
  private static final double UNSTABLE_LEADER = 1.5;

  private final int[] tokens; // indexed by minibatch
  private final int minibatches;
  private final double[] handicaps; // indexed by cell
  private final double[][] losses; // indexed by cell and minibatch
  private final int[] scored; // number of minibatches on which each cell was scored

  /**
   * @param tokens the number of tokens in each minibatch of the text
   */
  public Race(int cells, int[] tokens) {
    this(new double[cells], tokens);
  }

  Race(double[] handicaps, int[] tokens) {
    int cells = handicaps.length;
    this.handicaps = handicaps.clone();
    this.tokens = tokens.clone();
    this.minibatches = tokens.length;
    this.losses = new double[cells][minibatches];
    this.scored = new int[cells];
  }

  /** Returns the cells to score in the next round, or an empty list if the race is over. */
  public List<Integer> round() {
    List<Integer> order = bestFirst();
    return IntStream.range(0, scored.length)
        .filter(cell -> scored[cell] < minibatches && !hasDiverged(cell))
        .filter(
            cell -> {
              List<Integer> best = leaders(cell, order);
              return best.contains(cell) || !isBeaten(cell, best.get(0));
            })
        .boxed()
        .toList();
  }

  /** The index of a cell's next minibatch. */
  public int next(int cell) {
    return scored[cell];
  }

  /** Adds the loss of a cell on its next minibatch. */
  public void add(int cell, double loss) {
    losses[cell][scored[cell]++] = loss;
  }

  /**
   * The loss of a cell on the whole text. For a dropped cell it is an estimate, based on the
   * minibatches on which both this cell and the winner were scored.
   */
  public double loss(int cell) {
    int seen = scored[cell];
    if (seen == minibatches || hasDiverged(cell)) {
      return sum(cell, seen);
    }
    int winner = leaders(cell, bestFirst()).get(0);
    double behindPerToken = (sum(cell, seen) - sum(winner, seen)) / tokens(seen);
    return sum(winner, minibatches) + behindPerToken * tokens(minibatches);
  }

  /**
   * Returns the cells that have not diverged. Cells are ordered by their progress, then by their
   * loss.
   */
  private List<Integer> bestFirst() {
    return IntStream.range(0, scored.length)
        .filter(cell -> !hasDiverged(cell))
        .boxed()
        .sorted(
            Comparator.<Integer>comparingInt(cell -> -scored[cell])
                .thenComparingDouble(cell -> sum(cell, scored[cell])))
        .toList();
  }

  /** Returns the best among a cell and the cells against which it races. */
  private List<Integer> leaders(int cell, List<Integer> bestFirst) {
    return bestFirst.stream()
        .filter(other -> handicaps[other] <= handicaps[cell])
        .limit(Work.Score.FINALISTS)
        .toList();
  }

  private boolean hasDiverged(int cell) {
    return !Double.isFinite(sum(cell, scored[cell]));
  }

  /** Returns the perplexity of a cell on the minibatches that it has seen. */
  private double perplexity(int cell) {
    return Math.exp(sum(cell, scored[cell]) / tokens(scored[cell]));
  }

  private long tokens(int first) {
    return IntStream.of(tokens).limit(first).asLongStream().sum();
  }

  private double sum(int cell, int first) {
    double sum = 0;
    for (int i = 0; i < first; i++) {
      sum += losses[cell][i];
    }
    return sum;
  }

  /** Whether a cell is so far behind the leader that it cannot catch up on the rest of the text. */
  private boolean isBeaten(int cell, int leader) {
    int seen = scored[cell];
    if (seen < FEWEST || perplexity(leader) > UNSTABLE_LEADER * perplexity(cell)) {
      return false;
    }
    double behind = (sum(cell, seen) - sum(leader, seen)) / seen;
    double squares = 0;
    for (int i = 0; i < seen; i++) {
      double deviation = losses[cell][i] - losses[leader][i] - behind;
      squares += deviation * deviation;
    }
    double variance = squares / (seen - 1);
    // the standard error of the mean, with the finite population correction
    double error = Math.sqrt(variance * (1.0 / seen - 1.0 / minibatches));
    return behind > ERRORS * error;
  }
}
