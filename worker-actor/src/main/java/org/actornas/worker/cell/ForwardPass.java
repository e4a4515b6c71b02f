package org.actornas.worker.cell;

import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;

/** Computes the hidden states h_1 to h_T. */
final class ForwardPass {
  private final Recurrence cell;
  private final Operand<TFloat32> projection; // W_x^T x_t + b, [T, C, B]
  private final boolean traced;
  private final Trace trace; // initial values of the loop variables

  /**
   * The results of the forward pass, and the values that the backward pass needs. Each list is in
   * the order of computation, so the backward pass takes elements from its end. Without a backward
   * pass, only {@code states} is filled.
   *
   * @param last the final hidden state h_T, [H, B]
   * @param states the hidden states h_1 to h_T, [H, B] each
   * @param clipScales the norm clipping factors of each time step, [1, B] each
   * @param parents each group's input to its matrix product, [H, B]. For node 0, this is h_{t-1}
   *     after dropout
   * @param activated the output of each node's activation function, [H, B]
   * @param gates each node's highway gate, [H, B]; empty for plain nodes
   * @param changes each node's {@linkplain NodeEquations.Highway change}, [H, B]; empty for plain
   *     nodes
   */
  record Trace(
      Operand<TFloat32> last,
      TensorList states,
      TensorList clipScales,
      TensorList parents,
      TensorList activated,
      TensorList gates,
      TensorList changes) {}

  /**
   * @param projection the input projection {@code x_t W_x + b}, [T, B, C]
   * @param initial the initial hidden state h_0, [H, B]
   * @param traced whether to record the intermediate values for a {@link BackwardPass}
   */
  ForwardPass(
      Recurrence cell, Operand<TFloat32> projection, Operand<TFloat32> initial, boolean traced) {
    this.cell = cell;
    this.projection = cell.transposeSteps(projection);
    this.traced = traced;
    Ops tf = cell.scope().tf();
    this.trace =
        new Trace(
            initial,
            TensorList.empty(tf),
            TensorList.empty(tf),
            TensorList.empty(tf),
            TensorList.empty(tf),
            TensorList.empty(tf),
            TensorList.empty(tf));
  }

  /** Builds the loop over the time steps. */
  Trace run() {
    TimeLoop loop = cell.loop();
    loop.in(projection, trace.last());
    cell.matrices().forEach(loop::in);
    loop.in(trace.states());
    if (traced) {
      loop.in(
          trace.clipScales(), trace.parents(), trace.activated(), trace.gates(), trace.changes());
    }
    loop.run("forward", this::step);
    return new Trace(
        loop.result(trace.last()),
        loop.result(trace.states()),
        loop.result(trace.clipScales()),
        loop.result(trace.parents()),
        loop.result(trace.activated()),
        loop.result(trace.gates()),
        loop.result(trace.changes()));
  }

  private void step(TimeLoop.Step step) {
    new TimeStep(step).build();
  }

  /** Builds the graph of one time step. */
  private final class TimeStep {
    private final TimeLoop.Step step;
    private final Ops tf;
    private final Wiring.Values values;
    private final MatrixAxis rows;

    TimeStep(TimeLoop.Step step) {
      this.step = step;
      this.tf = step.tf();
      this.values = cell.wiring().values(step);
      this.rows = MatrixAxis.rows(tf);
    }

    void build() {
      Operand<TFloat32> previous = step.get(trace.last()); // h_{t-1}
      compute(0, previous, firstPreactivation(previous));
      for (int group = 1; group < cell.matrices().size(); group++) {
        Operand<TFloat32> parent = values.parent(group);
        compute(group, parent, product(parent, group));
      }
      HiddenNormClip.Clipped state = cell.normClip().clip(tf, values.mean());
      step.set(trace.last(), state.state());
      step.push(trace.states(), state.state());
      if (traced) {
        step.push(trace.clipScales(), state.scale());
      }
    }

    /** Returns {@code W^T p} for the input p of a group, [k C, B]. */
    private Operand<TFloat32> product(Operand<TFloat32> parent, int group) {
      if (traced) {
        step.push(trace.parents(), parent);
      }
      return tf.linalg.matMul(
          step.get(cell.matrices().get(group)), parent, MatMul.transposeA(true));
    }

    /** Returns the pre-activation of node 0, {@code z = W_x^T x_t + b + W_h^T h_{t-1}}: [C, B]. */
    private Operand<TFloat32> firstPreactivation(Operand<TFloat32> previous) {
      Operand<TFloat32> input = tf.gather(step.get(projection), step.index(), tf.constant(0));
      return tf.math.add(input, product(cell.dropped(step, previous), 0));
    }

    /**
     * Computes the values of a group's k nodes.
     *
     * @param parent the nodes' common input, [H, B]
     * @param z the nodes' concatenated pre-activations, [k C, B]
     */
    private void compute(int group, Operand<TFloat32> parent, Operand<TFloat32> z) {
      List<Integer> nodes = cell.wiring().groups().get(group);
      int parts = cell.equations().parts();
      List<Operand<TFloat32>> all = rows.split(z, nodes.size() * parts);
      for (int i = 0; i < nodes.size(); i++) {
        int node = nodes.get(i);
        List<Operand<TFloat32>> own = all.subList(i * parts, (i + 1) * parts);
        NodeEquations.Value value =
            cell.equations().value(tf, u -> values.activated(node, u), own, parent);
        values.add(node, value.value());
        if (traced) {
          keep(value);
        }
      }
    }

    private void keep(NodeEquations.Value value) {
      step.push(trace.activated(), value.activated());
      if (value.highway() != null) {
        step.push(trace.gates(), value.highway().gate());
        step.push(trace.changes(), value.highway().change());
      }
    }
  }
}
