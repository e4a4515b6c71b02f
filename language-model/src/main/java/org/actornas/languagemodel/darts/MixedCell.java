package org.actornas.languagemodel.darts;

import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.tensorflow.Feeds;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;

/**
 * The input of a graph that computes a mixture of all cells, as in DARTS (Liu et al., 2019). Node j
 * is {@code v_j = sum over parents i and activations a of w_ia f_a(v_i, W_ij)}, where f_a is the
 * value that the node would have with that parent and activation.
 *
 * <p>The output is {@code sum over j of o_j v_j}. If cells average their leaves, o_j is
 * proportional to the probability that no later node reads node j. So weights of 0 and 1 give
 * exactly the cell that they describe.
 *
 * @param weights w, with a row for node 0 and then for each edge, [1 + N (N-1) / 2, 4]
 * @param shares o, [N]
 */
public record MixedCell(int nodes, Placeholder<TFloat32> weights, Placeholder<TFloat32> shares) {
  /** The names of the gradients of w and of o. */
  public static final String WEIGHTS = "mixture";

  public static final String SHARES = "mixture-output";

  public static MixedCell create(Ops tf, int nodes) {
    return new MixedCell(
        nodes,
        tf.placeholder(
            TFloat32.class, Placeholder.shape(Shape.of(firstRow(nodes), Activation.COUNT))),
        tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(nodes))));
  }

  /** The row of a node's first parent. */
  static int firstRow(int node) {
    return node == 0 ? 0 : 1 + node * (node - 1) / 2;
  }

  /**
   * Feeds a mixture.
   *
   * @param like any cell, which tells how many of the first nodes count, and how they are averaged
   */
  public Feeds feed(Feeds run, List<Double> mixture, RecurrentCell like) {
    double[] counted = counted(mixture, like);
    double sum = Arrays.stream(counted).sum();
    return run.array(
            weights, weights.shape(), floats(mixture.stream().mapToDouble(weight -> weight)))
        .array(shares, shares.shape(), floats(Arrays.stream(counted).map(one -> one / sum)));
  }

  private static float[] floats(DoubleStream stream) {
    double[] values = stream.toArray();
    float[] floats = new float[values.length];
    for (int i = 0; i < values.length; i++) {
      floats[i] = (float) values[i];
    }
    return floats;
  }

  /** The probability that each node is part of the output. */
  private double[] counted(List<Double> mixture, RecurrentCell like) {
    double[] counted = new double[nodes];
    if (like.output() == CellOutput.LEAVES) {
      Arrays.setAll(
          counted, node -> node < like.nodes() ? unread(mixture, like.nodes(), node, node) : 0);
    } else {
      Arrays.stream(like.averaged()).forEach(node -> counted[node] = 1);
    }
    return counted;
  }

  /** The probability that no later node reads a parent, apart from one. */
  private static double unread(List<Double> mixture, int depth, int parent, int apart) {
    double product = 1;
    for (int node = parent + 1; node < depth; node++) {
      int first = (firstRow(node) + parent) * Activation.COUNT;
      double read =
          mixture.subList(first, first + Activation.COUNT).stream()
              .mapToDouble(weight -> weight)
              .sum();
      product *= node == apart ? 1 : 1 - read;
    }
    return product;
  }

  /** Adds to the gradient of w what it gets by way of o. */
  public void addThroughShares(
      double[] dWeights, double[] dShares, List<Double> mixture, RecurrentCell like) {
    if (like.output() != CellOutput.LEAVES) {
      return;
    }
    double[] counted = counted(mixture, like);
    double sum = Arrays.stream(counted).sum();
    double mean =
        IntStream.range(0, nodes).mapToDouble(node -> counted[node] / sum * dShares[node]).sum();
    for (int node = 1; node < like.nodes(); node++) {
      for (int parent = 0; parent < node; parent++) {
        double dRead =
            -(dShares[parent] - mean) / sum * unread(mixture, like.nodes(), parent, node);
        for (int activation = 0; activation < Activation.COUNT; activation++) {
          dWeights[(firstRow(node) + parent) * Activation.COUNT + activation] += dRead;
        }
      }
    }
  }
}
