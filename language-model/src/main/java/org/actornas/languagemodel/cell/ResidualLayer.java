package org.actornas.languagemodel.cell;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/**
 * The paper's cell as a second layer on the LSTM. It reads the LSTM's output h_t, and has the state
 * {@code r_t = cell(h_t, r_{t-1})} of R units. The model goes on with {@code h_t + r_t U}. U begins
 * at zero, so models with and without the layer can share their weights.
 */
public final class ResidualLayer implements Unrolling {
  /** The cell's matrix W_x, [H, 2R]. */
  static final String INPUT = "layer_input";

  /** The cell's bias, [2R]. */
  static final String BIAS = "layer_bias";

  /** The cell's matrix W_h, [R, 2R]. */
  static final String RECURRENT = "layer_recurrent";

  /** The matrix U, [R, H]. */
  static final String OUTPUT = "layer_output";

  private static final String EDGE = "layer_edge_";

  private final Ops tf;
  private final Recurrence cell;
  private final TextInput text;
  private final Unrolling lstm;
  private final ForwardPass forward;
  private final Operand<TFloating> input; // W_x
  private final Operand<TFloating> output; // U
  private final Operand<TFloat32> below; // h, [T, B, H]
  private final Operand<TFloating> read; // h, [T*B, H]
  private final Operand<TFloating> own; // r, [T*B, R]

  /**
   * @param text has the state of this layer alone
   */
  public ResidualLayer(Recurrence cell, CellWeights weights, TextInput text, Unrolling lstm) {
    GraphScope scope = cell.scope();
    this.tf = scope.tf();
    this.cell = cell;
    this.text = text;
    this.lstm = lstm;
    this.input = scope.factor(weights.part(INPUT));
    this.output = scope.factor(weights.part(OUTPUT));
    this.below = lstm.states();
    this.read = scope.factor(TextInput.rows(tf, below, text.shape().hidden()));
    Operand<TFloat32> projection =
        tf.nn.biasAdd(Factors.product(tf, read, input), weights.part(BIAS));
    this.forward =
        new ForwardPass(
            cell,
            text,
            text.byStep(tf, projection, 2 * cell.hidden()),
            new PreviousState(null, List.of()));
    this.own = scope.factor(TextInput.rows(tf, forward.states(), cell.hidden()));
  }

  /** The name of an edge's matrix, [R, 2R]. */
  public static String edge(int parent, int node) {
    return EDGE + parent + "_" + node;
  }

  /** Whether some weights belong to an edge that a cell does not have. */
  public static boolean isUnused(String weights, RecurrentCell cell) {
    return weights.startsWith(EDGE)
        && IntStream.range(1, cell.nodes())
            .noneMatch(node -> edge(cell.parent(node), node).equals(weights));
  }

  /** Returns the matrices of nodes 0 to N-1. */
  public static List<Operand<TFloat32>> matrices(Ops tf, CellWeights weights, Wiring wiring) {
    List<Operand<TFloat32>> matrices = new ArrayList<>(List.of(weights.part(RECURRENT)));
    IntStream.range(1, wiring.nodes())
        .forEach(
            node ->
                matrices.add(
                    wiring.parents(tf, node).entrySet().stream()
                        .<Operand<TFloat32>>map(
                            parent ->
                                tf.math.mul(
                                    weights.part(edge(parent.getKey(), node)), parent.getValue()))
                        .reduce(tf.math::add)
                        .orElseThrow()));
    return matrices;
  }

  @Override
  public Operand<TFloat32> states() {
    return tf.math.add(
        below, text.byStep(tf, Factors.product(tf, own, output), text.shape().hidden()));
  }

  @Override
  public Operand<TFloat32> last() {
    return MatrixAxis.rows(tf).join(List.of(lstm.last(), forward.last()));
  }

  @Override
  public BackwardPass.Gradients gradients(Operand<TFloat32> dStates) {
    int hidden = text.shape().hidden();
    Operand<TFloating> dSum = cell.scope().factor(TextInput.rows(tf, dStates, hidden));
    BackwardPass.Gradients ofCell =
        forward.gradients(
            text.byStep(
                tf, Factors.product(tf, dSum, output, MatMul.transposeB(true)), cell.hidden()));
    Operand<TFloating> dz = ofCell.projection();
    Map<String, Operand<TFloat32>> named = new TreeMap<>();
    named.put(OUTPUT, Factors.product(tf, own, dSum, MatMul.transposeA(true)));
    named.put(INPUT, Factors.product(tf, read, dz, MatMul.transposeA(true)));
    named.put(BIAS, tf.reduceSum(Factors.widen(tf, dz), tf.constant(0)));
    named.put(RECURRENT, ofCell.matrices().get(0));
    for (int node = 1; node < cell.wiring().nodes(); node++) {
      for (Map.Entry<Integer, Operand<TFloat32>> parent :
          cell.wiring().parents(tf, node).entrySet()) {
        named.put(
            edge(parent.getKey(), node),
            tf.math.mul(ofCell.matrices().get(node), parent.getValue()));
      }
    }
    Operand<TFloat32> dRead =
        text.byStep(tf, Factors.product(tf, dz, input, MatMul.transposeB(true)), hidden);
    BackwardPass.Gradients ofLstm = lstm.gradients(tf.math.add(dStates, dRead));
    return new BackwardPass.Gradients(
        ofLstm.matrices(), ofLstm.projection(), ofLstm.factors(), named);
  }
}
