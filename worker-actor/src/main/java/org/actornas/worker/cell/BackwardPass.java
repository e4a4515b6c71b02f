package org.actornas.worker.cell;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Backpropagation through time, from the last step to the first. A loop over the time steps
 * computes the gradients of the pre-activations z. After the loop, one matrix product per node
 * group computes the weight gradients for all steps. This is faster than one product per step.
 */
final class BackwardPass {
  private final Recurrence cell;
  private final Ops tf;
  private final ForwardPass.Trace trace;
  private final Operand<TFloat32> dStates; // [T, H, B]

  // initial values of the loop variables:
  private final Operand<TFloat32> dState; // gradient of h_t from step t+1, [H, B]
  private final TensorList dz; // each group's pre-activation gradient, [k C, B]
  private final @Nullable TensorList dValues; // gradient of each node's value, [H, B]

  /**
   * The gradients of the weights and inputs of the recurrence.
   *
   * @param matrices the gradients of the matrices of nodes 0 to N-1, [H, C] each
   * @param projection the gradient of the input projection {@code x_t W_x + b}, [T*B, C]
   */
  record Gradients(List<Operand<TFloat32>> matrices, Operand<TFloat32> projection) {}

  /**
   * @param dStates the gradients that the hidden states h_1 to h_T receive from the softmax and the
   *     penalties, [T, B, H]
   */
  BackwardPass(Recurrence cell, ForwardPass.Trace trace, Operand<TFloat32> dStates) {
    this(cell, trace, dStates, null);
  }

  private BackwardPass(
      Recurrence cell,
      ForwardPass.Trace trace,
      Operand<TFloat32> dStates,
      @Nullable TensorList dValues) {
    this.dValues = dValues;
    this.cell = cell;
    this.tf = cell.scope().tf();
    this.trace = trace;
    this.dStates = cell.transposeSteps(dStates);
    this.dState = tf.zerosLike(trace.last());
    this.dz = TensorList.empty(tf);
  }

  /**
   * Returns the gradient of each node's value, from the last node of the last step to the first
   * node of the first step.
   */
  static TensorList ofValues(Recurrence cell, ForwardPass.Trace trace, Operand<TFloat32> dStates) {
    TensorList values = TensorList.empty(cell.scope().tf());
    return new BackwardPass(cell, trace, dStates, values).loop().result(values);
  }

  /** Adds the backward loop and the weight gradients to the graph. */
  Gradients run() {
    return gradients(loop().result(dz));
  }

  private TimeLoop loop() {
    TimeLoop loop = cell.loop();
    loop.in(dStates, dState);
    cell.matrices().forEach(loop::in);
    loop.in(trace.states(), trace.clipScales());
    loop.in(trace.activated(), trace.gates(), trace.changes(), dz);
    if (dValues != null) {
      loop.in(dValues);
    }
    loop.run("backward", this::step);
    return loop;
  }

  private void step(TimeLoop.Step step) {
    new TimeStep(step).build();
  }

  /** Builds the graph of one time step. */
  private final class TimeStep {
    private final TimeLoop.Step step;
    private final Ops body;
    private final Operand<TInt32> time; // T-1 down to 0
    private final MatrixAxis rows;
    private final Wiring.Gradients gradients;

    TimeStep(TimeLoop.Step step) {
      this.step = step;
      this.body = step.tf();
      Operand<TInt32> last = body.math.sub(step.get(cell.text().steps()), body.constant(1));
      this.time = body.math.sub(last, step.index());
      this.rows = MatrixAxis.rows(body);
      this.gradients = cell.wiring().gradients(step, meanGradient());
    }

    /**
     * Returns {@code dm_t}, the gradient of the hidden state before norm clipping, [H, B]. The
     * method adds the gradients from the output and from step t+1, and backpropagates the sum
     * through the clipping.
     */
    private Operand<TFloat32> meanGradient() {
      Operand<TFloat32> fromOutputs = body.gather(step.get(dStates), time, body.constant(0));
      return cell.normClip()
          .gradient(
              body,
              body.math.add(step.get(dState), fromOutputs),
              step.pop(trace.states()),
              step.pop(trace.clipScales()));
    }

    void build() {
      for (int group = cell.matrices().size() - 1; group >= 0; group--) {
        List<Operand<TFloat32>> parts = new ArrayList<>();
        List<Operand<TFloat32>> viaHighway = new ArrayList<>();
        List<Integer> nodes = cell.wiring().groups().get(group);
        for (int i = nodes.size() - 1; i >= 0; i--) {
          NodeEquations.Gradient gradient = nodeGradient(nodes.get(i));
          if (dValues != null) {
            step.push(dValues, gradient.value());
          }
          parts.addAll(0, gradient.z());
          viaHighway.addAll(gradient.viaHighway());
        }
        Operand<TFloat32> joined = rows.join(parts); // [k C, B]
        step.push(dz, joined);
        // The parent's gradient is W dz plus the highway gradients in the list "viaHighway".
        Operand<TFloat32> through =
            body.linalg.matMul(step.get(cell.matrices().get(group)), joined);
        if (group > 0) {
          gradients.addToParent(group, through, viaHighway);
        } else {
          viaHighway.add(0, cell.dropped(step, through));
          step.set(dState, body.math.addN(viaHighway));
        }
      }
    }

    private NodeEquations.Gradient nodeGradient(int node) {
      NodeEquations.Highway highway =
          cell.equations().isHighway()
              ? new NodeEquations.Highway(step.pop(trace.gates()), step.pop(trace.changes()))
              : null;
      return cell.equations().gradient(body, gradients, node, step.pop(trace.activated()), highway);
    }
  }

  private Gradients gradients(TensorList allDz) {
    Operand<TFloat32> dProjection = ofAllSteps(allDz, 0);
    Map<Integer, Operand<TFloat32>> matrices = new TreeMap<>();
    matrices.put(0, matrixGradient(0, dProjection));
    for (int group = 1; group < cell.matrices().size(); group++) {
      List<Integer> nodes = cell.wiring().groups().get(group);
      Operand<TFloat32> sideBySide = matrixGradient(group, ofAllSteps(allDz, group)); // [H, k C]
      List<Operand<TFloat32>> ofNodes = MatrixAxis.columns(tf).split(sideBySide, nodes.size());
      for (int i = 0; i < nodes.size(); i++) {
        matrices.put(nodes.get(i), ofNodes.get(i));
      }
    }
    return new Gradients(List.copyOf(matrices.values()), dProjection);
  }

  /** Returns a group's pre-activation gradients dz for all time steps: [T*B, k C]. */
  private Operand<TFloat32> ofAllSteps(TensorList allDz, int group) {
    List<Integer> nodes = cell.wiring().groups().get(group);
    int columns = nodes.size() * cell.equations().parts() * cell.text().hidden();
    return TextInput.rows(tf, cell.ofBackward(allDz, group), columns);
  }

  /**
   * Returns the gradient of a group's weight matrix: {@code dW = sum over t of p^T dz}, where p is
   * the group's input. The first group's input is the previous hidden state after dropout.
   */
  private Operand<TFloat32> matrixGradient(int group, Operand<TFloat32> dzOfAllSteps) {
    Operand<TFloat32> parents = cell.ofForward(trace.parents(), group); // [T, B, H]
    return tf.linalg.matMul(
        TextInput.rows(tf, parents, cell.text().hidden()), dzOfAllSteps, MatMul.transposeA(true));
  }
}
