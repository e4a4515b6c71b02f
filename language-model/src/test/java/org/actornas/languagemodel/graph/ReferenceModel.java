package org.actornas.languagemodel.graph;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.DropoutMasks;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.text.corpus.Minibatch;
import org.jspecify.annotations.Nullable;

/**
 * The language model of one cell in plain double precision, one word and one node after the other.
 * It shares no code with the graph.
 *
 * <p>Weights are lists in the order of {@link WeightsShape#touchedBy}.
 */
final class ReferenceModel {
  private final WeightsShape shape;
  private final RecurrentCell cell;
  private final Regularization regularization;
  private final @Nullable Detour detour;

  /**
   * An alternative choice that contributes a share of a node's value.
   *
   * @param parent the node that is read through {@code matrix}; ignored for node 0
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Detour(int node, Activation activation, int parent, double[] matrix, double share) {}

  ReferenceModel(WeightsShape shape, RecurrentCell cell, Regularization regularization) {
    this(shape, cell, regularization, null);
  }

  ReferenceModel(
      WeightsShape shape,
      RecurrentCell cell,
      Regularization regularization,
      @Nullable Detour detour) {
    this.shape = shape;
    this.cell = cell;
    this.regularization = regularization;
    this.detour = detour;
  }

  /**
   * @param loss the mean loss in nats per token
   * @param objective the loss with all penalties
   * @param carry the final hidden state
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Outcome(double loss, double objective, double[] carry) {}

  Outcome run(List<double[]> weights, Minibatch minibatch, float[] carry, DropoutMasks masks) {
    double[] embeddings = weights.get(0);
    double[] decoder = weights.get(shape.tied() ? 0 : 2);
    List<double[]> ofCell = weights.subList(shape.tied() ? 2 : 3, weights.size());
    List<double[]> matrices = new ArrayList<>();
    for (int node = 0; node < shape.nodes(); node++) {
      matrices.add(masked(ofCell.get(2 + node), masks.matrices().get(node), 0));
    }

    int batch = minibatch.batch();
    double[] states = doubles(carry);
    double loss = 0;
    double activation = 0;
    double change = 0;
    for (int token = 0; token < minibatch.inputs().length; token++) {
      int stream = token % batch;
      int word = minibatch.inputs()[token];
      double[] x = row(embeddings, word, shape.embedding());
      if (masks.words().length > 0) {
        x = scaled(x, masks.words()[word]);
      }
      double[] previous = row(states, stream, shape.hidden());
      double[] z =
          sum(
              sum(times(masked(x, masks.input(), stream), ofCell.get(0)), ofCell.get(1)),
              times(masked(previous, masks.state(), stream), matrices.get(0)));
      double[] state = cell(z, matrices, previous);
      System.arraycopy(state, 0, states, stream * shape.hidden(), shape.hidden());
      double[] output = masked(state, masks.output(), stream);
      loss += negativeLogLikelihood(output, decoder, weights.get(1), minibatch.targets()[token]);
      activation += squares(output);
      change += token < batch ? 0 : squares(sum(state, scaled(previous, -1)));
    }
    loss /= minibatch.targets().length;
    Penalties penalties = regularization.penalties();
    double objective =
        loss
            + penalties.activation() * activation / (minibatch.steps() * states.length)
            + penalties.temporalActivation()
                * change
                / Math.max(1, (minibatch.steps() - 1) * states.length)
            + penalties.l2() / 2 * weights.stream().mapToDouble(ReferenceModel::squares).sum();
    return new Outcome(loss, objective, states);
  }

  private double[] cell(double[] z, List<double[]> matrices, double[] previous) {
    List<double[]> values = new ArrayList<>();
    for (int node = 0; node < cell.nodes(); node++) {
      double[] parent = node == 0 ? previous : values.get(cell.parent(node));
      double[] sum = node == 0 ? z : times(parent, matrices.get(node));
      double[] value = node(sum, parent, cell.activation(node));
      if (detour != null && detour.node() == node) {
        double[] otherParent = node == 0 ? previous : values.get(detour.parent());
        double[] otherSum = node == 0 ? z : times(otherParent, detour.matrix());
        double[] other = node(otherSum, otherParent, detour.activation());
        value = sum(scaled(value, 1 - detour.share()), scaled(other, detour.share()));
      }
      values.add(value);
    }
    double[] mean = new double[shape.hidden()];
    for (int node : cell.averaged()) {
      mean = sum(mean, scaled(values.get(node), 1.0 / cell.averaged().length));
    }
    double norm = Math.sqrt(squares(mean));
    double largest = regularization.maxHiddenNorm();
    return norm > largest ? scaled(mean, largest / norm) : mean;
  }

  private double[] node(double[] z, double[] parent, Activation activation) {
    double[] value = new double[parent.length];
    for (int i = 0; i < value.length; i++) {
      double u = activate(z[i], activation);
      double c = shape.nodeForm() == NodeForm.PLAIN ? 1 : sigmoid(z[value.length + i]);
      value[i] = c * u + (1 - c) * parent[i];
    }
    return value;
  }

  private static double activate(double z, Activation activation) {
    return switch (activation) {
      case TANH -> Math.tanh(z);
      case RELU -> Math.max(z, 0);
      case IDENTITY -> z;
      case SIGMOID -> sigmoid(z);
    };
  }

  private static double sigmoid(double v) {
    return 1 / (1 + Math.exp(-v));
  }

  /** {@code -log softmax(decoder output + bias)[target]}. */
  private static double negativeLogLikelihood(
      double[] output, double[] decoder, double[] bias, int target) {
    double[] logits = new double[bias.length];
    for (int word = 0; word < bias.length; word++) {
      logits[word] = bias[word];
      for (int i = 0; i < output.length; i++) {
        logits[word] += decoder[word * output.length + i] * output[i];
      }
    }
    return Math.log(Arrays.stream(logits).map(Math::exp).sum()) - logits[target];
  }

  private static double[] row(double[] matrix, int number, int columns) {
    return Arrays.copyOfRange(matrix, number * columns, (number + 1) * columns);
  }

  /** A row times a matrix. */
  private static double[] times(double[] row, double[] matrix) {
    double[] product = new double[matrix.length / row.length];
    for (int i = 0; i < row.length; i++) {
      for (int j = 0; j < product.length; j++) {
        product[j] += row[i] * matrix[i * product.length + j];
      }
    }
    return product;
  }

  private static double[] sum(double[] a, double[] b) {
    double[] result = new double[a.length];
    for (int i = 0; i < result.length; i++) {
      result[i] = a[i] + b[i];
    }
    return result;
  }

  private static double[] scaled(double[] values, double factor) {
    double[] result = new double[values.length];
    for (int i = 0; i < result.length; i++) {
      result[i] = values[i] * factor;
    }
    return result;
  }

  /** Multiplies values by a row of a mask, if there is a mask. */
  private static double[] masked(double[] values, float[] mask, int row) {
    if (mask.length == 0) {
      return values;
    }
    double[] result = new double[values.length];
    for (int i = 0; i < result.length; i++) {
      result[i] = values[i] * mask[row * values.length + i];
    }
    return result;
  }

  private static double squares(double[] values) {
    double sum = 0;
    double error = 0; // Kahan's summation, because finite differences magnify rounding
    for (double value : values) {
      double term = value * value - error;
      double next = sum + term;
      error = (next - sum) - term;
      sum = next;
    }
    return sum;
  }

  static double[] doubles(float[] values) {
    double[] result = new double[values.length];
    for (int i = 0; i < result.length; i++) {
      result[i] = values[i];
    }
    return result;
  }
}
