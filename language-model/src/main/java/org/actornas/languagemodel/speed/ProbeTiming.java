package org.actornas.languagemodel.speed;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.architecture.Architecture;

/** Finds the {@link TokenTimes} by timing cells in turns that each repeat one part. */
final class ProbeTiming {
  private static final int FEWEST_ROUNDS = 5;
  private static final int MOST_ROUNDS = 200;

  /** No further round begins after the calls have taken this long. */
  private static final double BUDGET_MICROSECONDS = 10e6;

  /** Other programs only add time, but the very shortest time is an outlier. */
  private static final double UNDISTURBED = 0.1;

  private ProbeTiming() {}

  /** Runs the model of a cell on one minibatch. */
  interface Stopwatch {
    /**
     * Returns the time of one run.
     *
     * @param whole whether to include the softmax, which is the same for all cells
     */
    double microseconds(RecurrentCell cell, boolean whole);
  }

  /**
   * @param tokens the number of tokens in the minibatch
   */
  static TokenTimes measure(Cells cells, long tokens, Stopwatch watch) {
    int nodes = cells.nodes();
    List<RecurrentCell> probes = new ArrayList<>();
    for (Activation activation :
        List.of(Activation.IDENTITY, Activation.TANH, Activation.RELU, Activation.SIGMOID)) {
      probes.add(probe(cells, 1, activation));
    }
    for (int siblings = 2; siblings < nodes; siblings++) {
      probes.add(probe(cells, siblings, Activation.IDENTITY));
    }
    int whole = probes.size();
    var _ = round(probes, 0, watch); // the first calls prepare the graph
    List<double[]> rounds = new ArrayList<>();
    double spent = 0;
    while (rounds.size() < (spent < BUDGET_MICROSECONDS ? MOST_ROUNDS : FEWEST_ROUNDS)) {
      double[] times = round(probes, rounds.size(), watch);
      rounds.add(times);
      spent += Arrays.stream(times).sum();
    }
    double chain = quantile(rounds, UNDISTURBED, times -> times[whole]) / tokens;
    // The speed of a machine drifts, so only the times of one round are compared.
    ToDoubleFunction<RecurrentCell> extra =
        probe ->
            chain
                * quantile(
                    rounds, 0.5, times -> (times[probes.indexOf(probe)] - times[0]) / times[whole]);
    ToDoubleFunction<Activation> ofNode =
        activation -> Math.max(0, extra.applyAsDouble(probe(cells, 1, activation))) / nodes;
    List<Double> children = new ArrayList<>();
    for (int siblings = 1; siblings < nodes; siblings++) {
      int groups = (nodes - 1) / siblings;
      children.add(extra.applyAsDouble(probe(cells, siblings, Activation.IDENTITY)) / groups);
    }
    return new TokenTimes(
        chain,
        children,
        ofNode.applyAsDouble(Activation.TANH),
        ofNode.applyAsDouble(Activation.RELU),
        ofNode.applyAsDouble(Activation.SIGMOID));
  }

  /** Returns the time of each probe, and then the time of the first probe's whole model. */
  private static double[] round(List<RecurrentCell> probes, int number, Stopwatch watch) {
    double[] times = new double[probes.size() + 1];
    for (int i = 0; i < probes.size(); i++) {
      int probe = (number + i) % probes.size(); // the first call of a round finds cold caches
      times[probe] = watch.microseconds(probes.get(probe), false);
    }
    times[probes.size()] = watch.microseconds(probes.get(0), true);
    return times;
  }

  private static double quantile(
      List<double[]> rounds, double share, ToDoubleFunction<double[]> value) {
    return rounds.stream().mapToDouble(value).sorted().toArray()[(int) (share * rounds.size())];
  }

  /**
   * Returns a cell with as many groups of so many siblings as fit. The other nodes form a chain.
   */
  private static RecurrentCell probe(Cells cells, int siblings, Activation activation) {
    int[] decisions = new int[2 * cells.nodes() - 1];
    Arrays.fill(decisions, activation.decision());
    for (int node = 1; node < cells.nodes(); node++) {
      int parent = (node - 1) / siblings * siblings;
      decisions[2 * node - 1] = parent + siblings < cells.nodes() ? parent : node - 1;
    }
    return cells.cell(Architecture.of(decisions));
  }
}
