package org.actornas.languagemodel.cell;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.actornas.languagemodel.scan.Scan;
import org.actornas.languagemodel.scan.TimeStep;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/** Backpropagates through one {@link CellStep}. Its tensors belong to the body of a loop. */
final class CellStepGradients implements Scan.Step {
  private final Recurrence cell;
  private final TimeStep loop;
  private final Ops tf;
  private final MatrixAxis rows;
  private final CellStep.Trace trace;
  private final Wiring.Gradients gradients;
  private final @Nullable Operand<TFloat32> dMemory; // from step t+1 to node 0
  private final Operand<TFloat32> dRead;
  private final List<Operand<TFloat32>> next = new ArrayList<>();
  private final List<Operand<TFloating>> dz = new ArrayList<>();
  private final SortedMap<Integer, Operand<TFloat32>> dValues = new TreeMap<>();

  /**
   * The terms of the gradient of a group's input, [H, B] each.
   *
   * @param through the term {@code W dz}
   * @param viaHighway the term of each node's highway connection; empty for plain nodes
   */
  private record InputGradient(Operand<TFloat32> through, List<Operand<TFloat32>> viaHighway) {}

  /**
   * @param fromNext the gradients that step t+1 gives to h_t and to any memory, [H, B] each
   * @param dOutput the gradient that h_t receives from the output, [H, B]
   */
  CellStepGradients(
      Recurrence cell,
      TimeStep loop,
      CellStep.Trace trace,
      List<Operand<TFloat32>> fromNext,
      Operand<TFloat32> dOutput,
      PreviousState previousState) {
    this.cell = cell;
    this.loop = loop;
    this.tf = loop.tf();
    this.rows = MatrixAxis.rows(tf);
    this.trace = trace;
    this.dMemory = cell.hasMemory() ? fromNext.getLast() : null;
    Operand<TFloat32> dState = tf.math.add(fromNext.getFirst(), dOutput);
    this.gradients =
        cell.wiring().gradients(loop, cell.normClip().gradient(tf, dState, trace.state()));
    for (int group = cell.matrices().size() - 1; group > 0; group--) {
      InputGradient dParent = backpropagate(group);
      gradients.addToParent(group, dParent.through(), dParent.viaHighway());
    }
    InputGradient dPrevious = backpropagate(0);
    List<Operand<TFloat32>> terms = new ArrayList<>(dPrevious.viaHighway());
    if (dMemory != null) {
      next.add(terms.removeFirst());
    }
    this.dRead = dPrevious.through();
    terms.addFirst(previousState.apply(loop, dRead));
    next.addFirst(tf.math.addN(terms));
  }

  /**
   * Backpropagates through a group's nodes. The caller must visit the groups from last to first.
   */
  private InputGradient backpropagate(int group) {
    List<Operand<TFloat32>> parts = new ArrayList<>();
    List<Operand<TFloat32>> viaHighway = new ArrayList<>();
    for (int node : cell.wiring().groups().get(group).reversed()) {
      Operand<TFloat32> dv = gradients.value(node);
      if (node == 0 && dMemory != null) {
        dv = tf.math.add(dv, dMemory);
      }
      NodeEquations.Gradient gradient =
          cell.equations().gradient(tf, gradients, node, dv, trace.nodes().get(node));
      dValues.put(node, gradient.value());
      parts.addAll(0, gradient.z());
      viaHighway.addAll(gradient.viaHighway());
    }
    Operand<TFloating> joined = loop.factor(rows.join(parts)); // [k C, B]
    dz.addFirst(joined);
    return new InputGradient(cell.matrices().get(group).backward(loop, joined), viaHighway);
  }

  @Override
  public List<Operand<TFloat32>> next() {
    return next;
  }

  @Override
  public List<List<? extends Operand<?>>> kept() {
    return List.of(dz, List.of(dRead));
  }

  /** Returns the gradients of the pre-activations by group, [k C, B] each. */
  List<Operand<TFloating>> dz() {
    return dz;
  }

  /** Returns the gradient of what the recurrent matrix has read, [H, B]. */
  Operand<TFloat32> dRead() {
    return dRead;
  }

  /** Returns the gradients of the values of nodes 0 to N-1, [H, B] each. */
  List<Operand<TFloat32>> dValues() {
    return List.copyOf(dValues.values());
  }
}
