package org.actornas.languagemodel.cell;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.HiddenNormClip;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.actornas.languagemodel.scan.Scan;
import org.actornas.languagemodel.scan.TimeStep;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/** The equations of a cell for one time step. Its tensors belong to the body of a loop. */
final class CellStep implements Scan.Step {
  private final Recurrence cell;
  private final TimeStep loop;
  private final Ops tf;
  private final Operand<TFloat32> inputs;
  private final Wiring.Values values;
  private final Operand<TFloat32> highway; // the start of the highway of node 0
  private final List<Operand<TFloating>> parents = new ArrayList<>(); // by group, [H, B] each
  private final List<Operand<TFloat32>> products = new ArrayList<>(); // by group, [k C, B] each
  private final SortedMap<Integer, NodeEquations.Value> nodes = new TreeMap<>();
  private final HiddenNormClip.Clipped state; // h_t

  /**
   * What a compiled loop keeps for the backward pass, besides the parents: the products, and then
   * the highway. Computing the nodes again costs a GPU less than storing their values does.
   */
  private final List<Operand<TFloating>> sources;

  /**
   * The values of one time step that the backward pass needs.
   *
   * @param nodes the intermediate values of nodes 0 to N-1
   * @param state the hidden state h_t
   */
  record Trace(List<NodeEquations.Intermediates> nodes, HiddenNormClip.Clipped state) {}

  /**
   * @param carried h_{t-1} and any memory, [H, B] each
   * @param inputs the input projections {@code W_x^T x_t + b}, [T, C, B]
   */
  CellStep(
      Recurrence cell,
      TimeStep loop,
      List<Operand<TFloat32>> carried,
      Operand<TFloat32> inputs,
      PreviousState previousState) {
    this.cell = cell;
    this.loop = loop;
    this.tf = loop.tf();
    this.inputs = inputs;
    this.values = cell.wiring().values(loop);
    this.highway = carried.getLast();
    compute(0, highway, previousState.apply(loop, carried.getFirst()));
    for (int group = 1; group < cell.matrices().size(); group++) {
      Operand<TFloat32> parent = values.parent(group);
      compute(group, parent, parent);
    }
    this.state = cell.normClip().clip(tf, values.mean());
    this.sources =
        loop.scope().isCompiled()
            ? Stream.concat(products.stream(), Stream.of(highway)).map(loop::factor).toList()
            : List.of();
  }

  /**
   * Adds a group's nodes.
   *
   * @param start the start of their highways, [H, B]
   * @param read what their matrices read, [H, B]
   */
  private void compute(int group, Operand<TFloat32> start, Operand<TFloat32> read) {
    parents.add(loop.factor(read));
    products.add(cell.matrices().get(group).forward(loop, parents.getLast()));
    nodesOf(loop, values, group, start, products.getLast())
        .forEach(
            (node, value) -> {
              values.add(node, value.value());
              nodes.put(node, value);
            });
  }

  /**
   * Computes the values of a group's k nodes.
   *
   * @param product {@code W^T p} for the group's input p, [k C, B]
   */
  private SortedMap<Integer, NodeEquations.Value> nodesOf(
      TimeStep body,
      Wiring.Values wired,
      int group,
      Operand<TFloat32> start,
      Operand<TFloat32> product) {
    // The pre-activation of node 0 is z = W_x^T x_t + b + W_h^T h_{t-1}.
    Operand<TFloat32> z = group == 0 ? body.tf().math.add(body.current(inputs), product) : product;
    List<Integer> members = cell.wiring().groups().get(group);
    int parts = cell.equations().parts();
    List<Operand<TFloat32>> all = MatrixAxis.rows(body.tf()).split(z, members.size() * parts);
    SortedMap<Integer, NodeEquations.Value> computed = new TreeMap<>();
    for (int i = 0; i < members.size(); i++) {
      int node = members.get(i);
      List<Operand<TFloat32>> own = all.subList(i * parts, (i + 1) * parts);
      computed.put(
          node, cell.equations().value(body.tf(), u -> wired.activated(node, u), own, start));
    }
    return computed;
  }

  @Override
  public List<Operand<TFloat32>> next() {
    return cell.hasMemory() ? List.of(state(), values().getFirst()) : List.of(state());
  }

  @Override
  public List<List<? extends Operand<?>>> kept() {
    return List.of(
        List.of(state()),
        List.of(state.scale()),
        Stream.concat(parents.stream(), sources.stream()).toList());
  }

  /** Returns h_t, [H, B]. */
  Operand<TFloat32> state() {
    return state.state();
  }

  Operand<TFloat32> highway() {
    return highway;
  }

  List<Operand<TFloating>> parents() {
    return parents;
  }

  List<Operand<TFloat32>> values() {
    return nodes.values().stream().map(NodeEquations.Value::value).toList();
  }

  /** Lists the tensors that the {@link #trace} of a loop reads, unless it is compiled. */
  List<Operand<TFloat32>> traced() {
    return Stream.concat(
            Stream.of(state(), state.scale()),
            nodes.values().stream().flatMap(node -> node.intermediates().all().stream()))
        .toList();
  }

  /** Returns the intermediate values as tensors of a backward loop's body. */
  Trace trace(TimeStep back, Scan.Replay replay) {
    return new Trace(
        back.scope().isCompiled()
            ? recomputed(back, replay)
            : nodes.values().stream().map(node -> node.intermediates().map(replay::of)).toList(),
        new HiddenNormClip.Clipped(replay.of(state()), replay.of(state.scale())));
  }

  private List<NodeEquations.Intermediates> recomputed(TimeStep back, Scan.Replay replay) {
    Wiring.Values wired = cell.wiring().values(back);
    SortedMap<Integer, NodeEquations.Value> again = new TreeMap<>();
    for (int group = 0; group < parents.size(); group++) {
      Operand<TFloating> start = replay.of(group == 0 ? sources.getLast() : parents.get(group));
      Operand<TFloating> product = replay.of(sources.get(group));
      again.putAll(
          nodesOf(
              back,
              wired,
              group,
              Factors.widen(back.tf(), start),
              Factors.widen(back.tf(), product)));
    }
    return again.values().stream().map(NodeEquations.Value::intermediates).toList();
  }
}
