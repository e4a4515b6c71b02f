package org.actornas.languagemodel.speed;

import java.util.List;
import java.util.stream.DoubleStream;
import org.actornas.languagemodel.cell.FixedArchitecture;
import org.actornas.languagemodel.form.RecurrentCell;

/**
 * Estimates the time that the exported model of a cell takes for a token, in microseconds. All
 * cells of a size multiply the same number of weights. They differ in their activations and in the
 * shapes of their matrix products, because siblings share one product. These differences are
 * smaller than the noise of one timing, so the estimate adds up parts that were timed often.
 *
 * @param chain the time of the cell whose nodes each read the previous one and use the identity
 * @param children the extra time for a node with 1 to N-1 children. It can be negative, and it
 *     follows no line, because some widths of a matrix are much slower than their neighbours
 * @param tanh the extra time for a node with tanh
 * @param relu the extra time for a node with ReLU
 * @param sigmoid the extra time for a node with the sigmoid
 */
public record TokenTimes(
    double chain, List<Double> children, double tanh, double relu, double sigmoid) {
  public TokenTimes {
    children = List.copyOf(children);
    if (!children.stream().allMatch(Double::isFinite)
        || !DoubleStream.of(chain, tanh, relu, sigmoid)
            .allMatch(time -> Double.isFinite(time) && time >= 0)) {
      throw new IllegalArgumentException("a time is missing or negative");
    }
  }

  /** The time of a cell with N nodes. */
  public double of(RecurrentCell cell) {
    double time = chain;
    List<List<Integer>> groups = new FixedArchitecture(cell).groups();
    for (List<Integer> siblings : groups.subList(1, groups.size())) {
      time += children.get(siblings.size() - 1);
    }
    for (int node = 0; node < cell.nodes(); node++) {
      time +=
          switch (cell.activation(node)) {
            case TANH -> tanh;
            case RELU -> relu;
            case IDENTITY -> 0;
            case SIGMOID -> sigmoid;
          };
    }
    return rounded(time);
  }

  /** The time of the fastest cell with N nodes. */
  double fastest() {
    double[] least = new double[children.size() + 1]; // by the number of nodes that have a parent
    for (int nodes = 1; nodes < least.length; nodes++) {
      least[nodes] = Double.POSITIVE_INFINITY;
      for (int siblings = 1; siblings <= nodes; siblings++) {
        least[nodes] = Math.min(least[nodes], least[nodes - siblings] + children.get(siblings - 1));
      }
    }
    return rounded(chain + least[children.size()]);
  }

  /** Rounds to nanoseconds, so that cells with the same parts tie. */
  private static double rounded(double time) {
    return Math.max(1, Math.rint(time * 1000)) / 1000;
  }
}
