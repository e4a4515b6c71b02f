package org.actornas.languagemodel.cell;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.actornas.languagemodel.cell.TimeLoop.LoopVariable;
import org.actornas.languagemodel.cell.TimeLoop.Sequences;
import org.actornas.languagemodel.ops.HiddenNormClip;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TFloating;

/** Computes the hidden states h_1 to h_T in a loop over the time steps. */
public final class ForwardPass implements Unrolling {
  private final Recurrence cell;
  private final Operand<TInt32> steps;
  private final TimeLoop loop;
  private final Ops body;
  private final MatrixAxis rows;
  private final PreviousState previousState;
  private final List<Operand<TFloat32>> last = new ArrayList<>(); // h_T and any memory, [H, B]

  // tensors of the loop's body:
  private final Wiring.Values values;
  private final Operand<TFloat32> highway; // the start of the highway of node 0
  private final List<Operand<TFloating>> parents = new ArrayList<>(); // by group, [H, B] each
  private final SortedMap<Integer, NodeEquations.Value> nodes = new TreeMap<>();
  private final HiddenNormClip.Clipped state; // h_t

  /**
   * The values of one time step that the backward pass needs.
   *
   * @param nodes the intermediate values of nodes 0 to N-1
   * @param state the hidden state h_t
   */
  record Trace(List<NodeEquations.Intermediates> nodes, HiddenNormClip.Clipped state) {}

  /**
   * @param text the minibatch, which provides the number of time steps T and the initial state h_0
   * @param projection the input projection {@code x_t W_x + b}, [T, B, C]
   * @param previousState applies only where the state is multiplied by the recurrent matrix
   */
  public ForwardPass(
      Recurrence cell, TextInput text, Operand<TFloat32> projection, PreviousState previousState) {
    this.cell = cell;
    this.steps = text.steps();
    this.loop = TimeLoop.forward(cell.scope(), steps);
    this.body = loop.tf();
    this.rows = MatrixAxis.rows(body);
    this.previousState = previousState;
    this.values = cell.wiring().values(loop);

    List<LoopVariable<TFloat32>> carried =
        MatrixAxis.rows(cell.scope().tf())
            .split(cell.transpose(text.carry()), cell.hasMemory() ? 2 : 1)
            .stream()
            .map(loop::variable)
            .toList();
    LoopVariable<TFloat32> previous = carried.get(0); // h_{t-1}
    this.highway = carried.get(carried.size() - 1).value();
    // The pre-activation of node 0 is z = W_x^T x_t + b + W_h^T h_{t-1}.
    Operand<TFloat32> input = loop.current(cell.transposeSteps(projection));
    compute(
        0, highway, body.math.add(input, product(0, previousState.apply(loop, previous.value()))));
    for (int group = 1; group < cell.matrices().size(); group++) {
      Operand<TFloat32> parent = values.parent(group);
      compute(group, parent, product(group, parent));
    }
    this.state = cell.normClip().clip(body, values.mean());
    last.add(previous.update(state.state()));
    if (cell.hasMemory()) {
      last.add(carried.get(1).update(Objects.requireNonNull(nodes.get(0)).value()));
    }
  }

  /** Returns {@code W^T p} for the input p of a group, [k C, B]. */
  private Operand<TFloat32> product(int group, Operand<TFloat32> parent) {
    Operand<TFloating> factor = loop.factor(parent);
    parents.add(factor);
    return cell.matrices().get(group).forward(loop, factor);
  }

  /**
   * Computes the values of a group's k nodes.
   *
   * @param parent the nodes' common input, [H, B]
   * @param z the nodes' concatenated pre-activations, [k C, B]
   */
  private void compute(int group, Operand<TFloat32> parent, Operand<TFloat32> z) {
    List<Integer> members = cell.wiring().groups().get(group);
    int parts = cell.equations().parts();
    List<Operand<TFloat32>> all = rows.split(z, members.size() * parts);
    for (int i = 0; i < members.size(); i++) {
      int node = members.get(i);
      List<Operand<TFloat32>> own = all.subList(i * parts, (i + 1) * parts);
      NodeEquations.Value value =
          cell.equations().value(body, u -> values.activated(node, u), own, parent);
      values.add(node, value.value());
      nodes.put(node, value);
    }
  }

  PreviousState previousState() {
    return previousState;
  }

  @Override
  public Operand<TFloat32> last() {
    return MatrixAxis.rows(cell.scope().tf()).join(last);
  }

  /** Returns zeros, [H, B], once the pass has ended. */
  Operand<TFloat32> zeros() {
    return cell.scope().tf().zerosLike(last.get(0));
  }

  /** Records the start of the highway of node 0, [T, H, B]. */
  public Sequences<TFloat32> highways() {
    return loop.collect(List.of(highway));
  }

  @Override
  public BackwardPass.Gradients gradients(Operand<TFloat32> dStates) {
    return new BackwardPass(this, dStates).weightGradients();
  }

  @Override
  public Operand<TFloat32> states() {
    return cell.transposeSteps(loop.collect(List.of(state.state())).get(cell.scope().tf(), 0));
  }

  /**
   * Records each group's input to its matrix product, [T, H, B]. For the first group, this is
   * h_{t-1} as {@link PreviousState} leaves it.
   */
  public Sequences<TFloating> parents() {
    return loop.collect(parents);
  }

  /** Records the values of nodes 0 to N-1, [T, H, B] each. */
  public Sequences<TFloat32> values() {
    return loop.collect(nodes.values().stream().map(NodeEquations.Value::value).toList());
  }

  /** Returns the recurrence that this pass computes. */
  Recurrence cell() {
    return cell;
  }

  /** Returns the number of time steps T, a scalar. */
  Operand<TInt32> steps() {
    return steps;
  }

  /** Records the intermediate values, and returns them as tensors of a backward loop's body. */
  Trace replay(TimeLoop backward) {
    List<Operand<TFloat32>> needed = new ArrayList<>(List.of(state.state(), state.scale()));
    nodes.values().forEach(node -> needed.addAll(node.intermediates().all()));
    Tape tape = new Tape(cell.scope().tf(), loop, backward, needed);
    return new Trace(
        nodes.values().stream().map(node -> node.intermediates().map(tape::replay)).toList(),
        new HiddenNormClip.Clipped(tape.replay(state.state()), tape.replay(state.scale())));
  }
}
