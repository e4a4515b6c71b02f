package org.actornas.languagemodel.cell;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.actornas.languagemodel.scan.Scan;
import org.actornas.languagemodel.scan.Sequences;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/**
 * Backpropagation through time, from the last step to the first. A loop over the time steps
 * computes the gradients of the pre-activations z. After the loop, one matrix product per node
 * group computes the weight gradients for all steps. This is faster than one product per step.
 */
public final class BackwardPass {
  /**
   * If {@code 1/m + 1/n} is below this limit, oneDNN's sgemm repacks both operands of a product of
   * shape [m, n]. Their layout then hardly matters. The value is from oneDNN's function {@code
   * nocopy_checker_avx512}.
   */
  private static final double REPACKING_LIMIT = 0.00196;

  private final Recurrence cell;
  private final ForwardPass forward;
  private final Scan<CellStepGradients> scan;

  /**
   * The gradients of the weights and inputs of the recurrence.
   *
   * @param matrices the gradients of the matrices of nodes 0 to N-1, [H, C] each
   * @param projection the gradient of the input projection {@code x_t W_x + b}, [T*B, C]
   * @param layer the gradients of any {@link ResidualLayer}, by name
   */
  public record Gradients(
      List<Operand<TFloat32>> matrices,
      Operand<TFloating> projection,
      List<StateFactor.Gradients> factors,
      Map<String, Operand<TFloat32>> layer) {}

  /**
   * @param dStates the gradients that the hidden states h_1 to h_T receive from the softmax and the
   *     penalties, [T, B, H]
   */
  public BackwardPass(ForwardPass forward, Operand<TFloat32> dStates) {
    this.cell = forward.cell();
    this.forward = forward;
    CellStep step = forward.scan().step();
    Operand<TFloat32> dOutputs = cell.transposeSteps(dStates);
    this.scan =
        forward
            .scan()
            .backward(
                forward.scan().last().stream()
                    .<Operand<TFloat32>>map(cell.scope().tf()::zerosLike)
                    .toList(),
                step.traced(),
                (loop, fromNext, replay) ->
                    new CellStepGradients(
                        cell,
                        loop,
                        step.trace(loop, replay),
                        fromNext,
                        loop.current(dOutputs),
                        forward.previousState()));
  }

  /** Records the gradients of the nodes' values, [T, H, B] each. The pass must not be compiled. */
  public Sequences<TFloat32> valueGradients() {
    return scan.collect(scan.step().dValues());
  }

  /**
   * Returns the gradients of the weights. A group's matrix has the gradient {@code dW = sum over t
   * of p^T dz}, where p is the group's input.
   */
  Gradients weightGradients() {
    Ops tf = cell.scope().tf();
    Sequences<TFloating> parents = forward.parents();
    Sequences<TFloating> dzByStep = scan.collect(scan.step().dz());
    List<Operand<TFloating>> copies = new ArrayList<>(); // dz by group, [T*B, k C] or [k C, T*B]
    SortedMap<Integer, Operand<TFloat32>> matrices = new TreeMap<>();
    List<StateFactor.Gradients> factors = List.of();
    for (int group = 0; group < cell.matrices().size(); group++) {
      // Copy one group at a time, so that its product is likely to find the copy in the cache.
      Ops inTurn = tf.withControlDependencies(group == 0 ? dzByStep.end() : copies.get(group - 1));
      List<Integer> nodes = cell.wiring().groups().get(group);
      int width = nodes.size() * cell.equations().parts() * cell.hidden(); // k C
      // Columns are faster to copy, but the product must then transpose them. The first group's
      // copy is also the gradient of the projection, which needs rows.
      boolean asColumns = group > 0 && transposesCheaply(cell.hidden(), width);
      Operand<TFloating> read = parents.get(inTurn, group);
      if (group == 0) {
        factors = forward.previousState().gradients(tf, read, () -> scan.all(scan.step().dRead()));
      }
      Operand<TFloating> p = cell.tokenColumns(read, cell.hidden());
      Operand<TFloating> ofGroup = dzByStep.get(inTurn, group);
      copies.add(asColumns ? cell.tokenColumns(ofGroup, width) : cell.tokenRows(ofGroup, width));
      Operand<TFloat32> sideBySide = // [H, k C]
          Factors.product(tf, p, copies.get(group), MatMul.transposeB(asColumns));
      List<Operand<TFloat32>> ofNodes = MatrixAxis.columns(tf).split(sideBySide, nodes.size());
      for (int i = 0; i < nodes.size(); i++) {
        matrices.put(nodes.get(i), ofNodes.get(i));
      }
    }
    return new Gradients(List.copyOf(matrices.values()), copies.get(0), factors, Map.of());
  }

  /** Returns whether a product whose result has this shape transposes an operand at no cost. */
  public static boolean transposesCheaply(int rows, int columns) {
    return 1.0 / rows + 1.0 / columns < REPACKING_LIMIT;
  }
}
