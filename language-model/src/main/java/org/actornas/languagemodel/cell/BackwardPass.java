package org.actornas.languagemodel.cell;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.actornas.languagemodel.cell.TimeLoop.LoopVariable;
import org.actornas.languagemodel.cell.TimeLoop.Sequences;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.jspecify.annotations.Nullable;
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
  private final TimeLoop loop;
  private final Ops body;
  private final MatrixAxis rows;

  // tensors of the loop's body:
  private final ForwardPass.Trace trace;
  private final Wiring.Gradients gradients;
  private final @Nullable LoopVariable<TFloat32> dMemory; // from step t+1 to node 0
  private final Operand<TFloat32> dRead; // of what the recurrent matrix has read, [H, B]
  private final List<Operand<TFloating>> dz = new ArrayList<>(); // by group, [k C, B] each
  private final SortedMap<Integer, Operand<TFloat32>> dValues = new TreeMap<>(); // [H, B] each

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
    this.loop = TimeLoop.backward(cell.scope(), forward.steps());
    this.body = loop.tf();
    this.rows = MatrixAxis.rows(body);
    this.trace = forward.replay(loop);

    // The gradient of h_t comes from step t+1 and from the output.
    LoopVariable<TFloat32> fromNext = loop.variable(forward.zeros());
    this.dMemory = cell.hasMemory() ? loop.variable(forward.zeros()) : null;
    Operand<TFloat32> dState =
        body.math.add(fromNext.value(), loop.current(cell.transposeSteps(dStates)));
    this.gradients =
        cell.wiring().gradients(loop, cell.normClip().gradient(body, dState, trace.state()));

    for (int group = cell.matrices().size() - 1; group > 0; group--) {
      InputGradient dParent = backpropagate(group);
      gradients.addToParent(group, dParent.through(), dParent.viaHighway());
    }
    InputGradient dPrevious = backpropagate(0);
    List<Operand<TFloat32>> terms = new ArrayList<>(dPrevious.viaHighway());
    if (dMemory != null) {
      var _ = dMemory.update(terms.remove(0));
    }
    this.dRead = dPrevious.through();
    terms.add(0, forward.previousState().apply(loop, dRead));
    var _ = fromNext.update(body.math.addN(terms));
  }

  /**
   * The terms of the gradient of a group's input, [H, B] each.
   *
   * @param through the term {@code W dz}
   * @param viaHighway the term of each node's highway connection; empty for plain nodes
   */
  private record InputGradient(Operand<TFloat32> through, List<Operand<TFloat32>> viaHighway) {}

  /**
   * Backpropagates through a group's nodes. The caller must visit the groups from last to first.
   */
  private InputGradient backpropagate(int group) {
    List<Operand<TFloat32>> parts = new ArrayList<>();
    List<Operand<TFloat32>> viaHighway = new ArrayList<>();
    List<Integer> nodes = cell.wiring().groups().get(group);
    for (int i = nodes.size() - 1; i >= 0; i--) {
      int node = nodes.get(i);
      Operand<TFloat32> dv = gradients.value(node);
      if (node == 0 && dMemory != null) {
        dv = body.math.add(dv, dMemory.value());
      }
      NodeEquations.Gradient gradient =
          cell.equations().gradient(body, gradients, node, dv, trace.nodes().get(node));
      dValues.put(node, gradient.value());
      parts.addAll(0, gradient.z());
      viaHighway.addAll(gradient.viaHighway());
    }
    Operand<TFloating> joined = loop.factor(rows.join(parts)); // [k C, B]
    dz.add(0, joined);
    return new InputGradient(cell.matrices().get(group).backward(loop, joined), viaHighway);
  }

  /** Records the gradients of the values of nodes 0 to N-1, [T, H, B] each. */
  public Sequences<TFloat32> valueGradients() {
    return loop.collect(List.copyOf(dValues.values()));
  }

  /**
   * Returns the gradients of the weights. A group's matrix has the gradient {@code dW = sum over t
   * of p^T dz}, where p is the group's input.
   */
  Gradients weightGradients() {
    Ops tf = cell.scope().tf();
    Sequences<TFloating> parents = forward.parents();
    Sequences<TFloating> dzByStep = loop.collect(dz);
    List<Operand<TFloating>> copies = new ArrayList<>(); // dz by group, [T*B, k C] or [k C, T*B]
    SortedMap<Integer, Operand<TFloat32>> matrices = new TreeMap<>();
    List<StateFactor.Gradients> factors = List.of();
    for (int group = 0; group < dz.size(); group++) {
      // Copy one group at a time, so that its product is likely to find the copy in the cache.
      Ops inTurn =
          tf.withControlDependencies(group == 0 ? dzByStep.list().handle() : copies.get(group - 1));
      List<Integer> nodes = cell.wiring().groups().get(group);
      int width = nodes.size() * cell.equations().parts() * cell.hidden(); // k C
      // Columns are faster to copy, but the product must then transpose them. The first group's
      // copy is also the gradient of the projection, which needs rows.
      boolean asColumns = group > 0 && transposesCheaply(cell.hidden(), width);
      Operand<TFloating> read = parents.get(inTurn, group);
      if (group == 0) {
        factors = forward.previousState().gradients(tf, read, loop, dRead);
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
