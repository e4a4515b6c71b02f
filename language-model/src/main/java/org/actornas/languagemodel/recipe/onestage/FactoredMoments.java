package org.actornas.languagemodel.recipe.onestage;

import java.util.ArrayList;
import java.util.List;
import org.actornas.languagemodel.graph.DeviceModel;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.NamedVariables;
import org.actornas.tensorflow.Computation;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Keeps second moments as the means of their rows and columns, as Adafactor does (Shazeer and
 * Stern, 2018). So they can travel with a cursor, however large the model is. Only the means leave
 * the device.
 */
final class FactoredMoments {
  private final Session session;
  private final Operand<TFloat32> given;
  private final Computation factoring;
  private final Computation restoring;

  FactoredMoments(DeviceModel model, CellShape shape, NamedVariables moments) {
    // These run once in a lease, so compiling would not pay.
    GraphScope scope = model.scope().uncompiled().named("factored");
    Ops tf = scope.tf();
    this.session = model.session();
    this.given = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(size(shape))));
    Operand<TInt32> first = tf.constant(0);
    List<Operand<TFloat32>> means = new ArrayList<>();
    List<Op> assignments = new ArrayList<>();
    int from = 0;
    for (WeightSpec one : shape.specs()) {
      Variable variable = moments.get(one.name());
      Operand<TFloat32> matrix = tf.reshape(variable.value(), tf.array(one.rows(), one.columns()));
      means.addAll(List.of(tf.math.mean(matrix, tf.constant(1)), tf.math.mean(matrix, first)));
      Operand<TFloat32> rows = tf.slice(given, tf.array(from), tf.array(one.rows()));
      Operand<TFloat32> columns =
          tf.slice(given, tf.array(from + one.rows()), tf.array(one.columns()));
      Operand<TFloat32> factors = tf.math.divNoNan(rows, tf.math.mean(rows, first));
      Operand<TFloat32> product = tf.math.mul(tf.expandDims(factors, tf.constant(1)), columns);
      assignments.add(
          tf.assignVariableOp(
              variable.handle(), tf.reshape(product, tf.constant(variable.shape()))));
      from += one.rows() + one.columns();
    }
    this.factoring = scope.computation(List.of(tf.concat(means, first)), List.of());
    this.restoring = scope.computation(List.of(), assignments);
  }

  /** The number of means. */
  static int size(CellShape shape) {
    return shape.specs().stream().mapToInt(one -> one.rows() + one.columns()).sum();
  }

  /** Returns the means of the rows and then those of the columns, for each array. */
  float[] read() {
    try (Feeds run = new Feeds(session);
        Result result = factoring.run(run)) {
      return Feeds.array(result, 0);
    }
  }

  /** Sets the moments to the products of such means. */
  void write(float[] means) {
    try (Feeds run = new Feeds(session).array(given, given.shape(), means)) {
      restoring.run(run).close();
    }
  }
}
