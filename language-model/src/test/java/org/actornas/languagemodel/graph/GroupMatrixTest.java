package org.actornas.languagemodel.graph;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.actornas.languagemodel.cell.GroupMatrix;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.scan.Sequences;
import org.actornas.languagemodel.scan.TimeLoop;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tensorflow.Graph;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

class GroupMatrixTest {
  private final Random random = new Random(1);

  @ParameterizedTest
  @CsvSource({"-1,1,3", "-1,2,3", "0,1,3", "0,2,1", "1,4,33"})
  void small_and_large_matrices_give_the_exact_products(int aboveLarge, int parts, int streams) {
    int hidden = GroupMatrix.LARGE + aboveLarge;
    float[][] w = integers(hidden, parts * hidden);
    float[][] p = integers(hidden, streams);
    float[][] dz = integers(parts * hidden, streams);
    float[] forward = new float[parts * hidden * streams];
    float[] backward = new float[hidden * streams];
    for (int row = 0; row < hidden; row++) {
      for (int column = 0; column < parts * hidden; column++) {
        for (int stream = 0; stream < streams; stream++) {
          forward[column * streams + stream] += w[row][column] * p[row][stream];
          backward[row * streams + stream] += w[row][column] * dz[column][stream];
        }
      }
    }

    try (Graph graph = new Graph();
        Session session = SessionSettings.singleThreaded().open(graph)) {
      GraphScope scope = GraphScope.of(graph, SessionSettings.singleThreaded());
      Ops tf = scope.tf();
      GroupMatrix matrix = new GroupMatrix(scope, scope.factor(tf.constant(w)), hidden);
      TimeLoop loop = TimeLoop.forward(scope, tf.constant(1));
      Sequences<TFloat32> products =
          loop.collect(
              List.of(
                  matrix.forward(loop, loop.invariant(scope.factor(tf.constant(p)))),
                  matrix.backward(loop, loop.invariant(scope.factor(tf.constant(dz))))));
      try (Result result =
          session.runner().fetch(products.get(tf, 0)).fetch(products.get(tf, 1)).run()) {
        assertThat(Feeds.array(result, 0)).isEqualTo(forward);
        assertThat(Feeds.array(result, 1)).isEqualTo(backward);
      }
    }
  }

  @Test
  void a_graph_for_an_unknown_device_does_not_copy_a_large_matrix() {
    try (Graph portable = new Graph();
        Graph cpu = new Graph()) {
      assertThat(copies(GraphScope.portable(portable))).isFalse();
      assertThat(copies(GraphScope.of(cpu, SessionSettings.singleThreaded()))).isTrue();
    }
  }

  private static boolean copies(GraphScope scope) {
    var _ =
        new GroupMatrix(
            scope, scope.factor(scope.tf().placeholder(TFloat32.class)), GroupMatrix.LARGE);
    return scope.graph().toGraphDef().getNodeList().stream()
        .anyMatch(node -> node.getOp().equals("Transpose"));
  }

  /** Returns small positive integers, whose sums do not depend on the order of addition. */
  private float[][] integers(int rows, int columns) {
    float[][] matrix = new float[rows][columns];
    for (float[] row : matrix) {
      for (int column = 0; column < columns; column++) {
        row[column] = random.nextInt(1, 10);
      }
    }
    return matrix;
  }
}
