package org.actornas.languagemodel.cell;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.ops.Activations;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.ops.TensorList;
import org.actornas.languagemodel.scan.TimeStep;
import org.actornas.tensorflow.Feeds;
import org.tensorflow.Operand;
import org.tensorflow.Operation;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * An architecture that is fed to the graph as an input, so that one graph can compute any cell of
 * the search space.
 */
public final class ArchitectureInput implements Wiring {
  private final int nodes; // N
  private final Scalars activations; // the index of each node's activation, [N]
  private final Scalars parents; // the parents of nodes 1 to N-1, [N-1]
  private final Scalars edges; // the ids of their incoming edges, [N-1]
  private final Operand<TInt32> averaged; // the n nodes whose mean is the cell's output, [n]
  private final Operand<TFloat32> share; // 1 / n, a scalar
  private final Operand<TFloat32> shares; // for a compiled loop: that of each node, [N]

  /**
   * The slot that holds each node's gradient in the backward pass, [N]. All leaves share the extra
   * slot N, because they all receive the same gradient from the cell's output. Every other node has
   * a slot of its own, to which its children add their gradients.
   */
  private final Scalars gradientSlots;

  /**
   * The slots from which nodes 1 to N-1 read their parents' accumulated gradients, [N-1]. Each node
   * adds its contribution and writes the sum to the parent's slot. A node usually reads and writes
   * the same slot. The exception is a parent that is averaged into the cell's output. Its gradient
   * starts in slot N, so the first child to contribute reads that slot.
   */
  private final Scalars addedSlots;

  /** A vector that is fed as a whole, and its elements as scalars. */
  private record Scalars(Operand<TInt32> vector, List<Operand<TInt32>> each) {
    static Scalars create(Ops tf, int size) {
      Operand<TInt32> vector = tf.placeholder(TInt32.class);
      return new Scalars(
          vector, size == 0 ? List.of() : List.copyOf(tf.unstack(vector, (long) size).output()));
    }

    /** Makes the scalars available in a loop. */
    List<Operand<TInt32>> in(TimeStep loop) {
      return each.stream().map(loop::invariant).toList();
    }
  }

  public ArchitectureInput(Ops tf, int nodes) {
    this.nodes = nodes;
    this.activations = Scalars.create(tf, nodes);
    this.parents = Scalars.create(tf, nodes - 1);
    this.edges = Scalars.create(tf, nodes - 1);
    this.averaged = tf.placeholder(TInt32.class);
    this.share = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.scalar()));
    this.shares = tf.placeholder(TFloat32.class);
    this.gradientSlots = Scalars.create(tf, nodes);
    this.addedSlots = Scalars.create(tf, nodes - 1);
  }

  /**
   * Feeds a cell.
   *
   * @param depth the number of its first nodes that count. The others get no gradient
   */
  public Feeds feed(Feeds feeds, RecurrentCell cell, int depth) {
    int[] averagedNodes = averaged(cell, depth);
    int[] slots = IntStream.range(0, nodes).toArray();
    for (int node : averagedNodes) {
      slots[node] = nodes;
    }
    int[] added = new int[nodes - 1];
    for (int node = nodes - 1; node > 0; node--) { // in the order of the backward pass
      int parent = cell.parent(node);
      added[node - 1] = slots[parent];
      slots[parent] = parent;
    }
    return feeds
        .vector(
            activations.vector(),
            IntStream.range(0, nodes).map(n -> cell.activation(n).decision()).toArray())
        .vector(parents.vector(), IntStream.range(1, nodes).map(cell::parent).toArray())
        .vector(
            edges.vector(),
            IntStream.range(1, nodes).map(n -> CellBlocks.edgeId(cell.parent(n), n)).toArray())
        .vector(averaged, averagedNodes)
        .scalar(share, 1f / averagedNodes.length)
        .array(shares, Shape.of(nodes), shares(cell, depth))
        .vector(gradientSlots.vector(), slots)
        .vector(addedSlots.vector(), added);
  }

  private static int[] averaged(RecurrentCell cell, int depth) {
    return new RecurrentCell(cell.architecture().first(2 * depth - 1), cell.output()).averaged();
  }

  /** Returns the share of each node in the output of a cell's first nodes. */
  static float[] shares(RecurrentCell cell, int depth) {
    int[] averaged = averaged(cell, depth);
    float[] shares = new float[cell.nodes()];
    Arrays.stream(averaged).forEach(node -> shares[node] = 1f / averaged.length);
    return shares;
  }

  /** Returns the ids of the edges that connect nodes 1 to N-1 to their parents. */
  public List<Operand<TInt32>> edges() {
    return edges.each();
  }

  @Override
  public int nodes() {
    return nodes;
  }

  @Override
  public Map<Integer, Operand<TFloat32>> parents(Ops tf, int node) {
    Map<Integer, Operand<TFloat32>> all = new TreeMap<>();
    for (int parent = 0; parent < node; parent++) {
      all.put(
          parent,
          tf.dtypes.cast(
              tf.math.equal(parents.each().get(node - 1), tf.constant(parent)), TFloat32.class));
    }
    return all;
  }

  @Override
  public Values values(TimeStep loop) {
    return loop.scope().isCompiled() ? selected(loop).values() : new FoundValues(loop);
  }

  @Override
  public Gradients gradients(TimeStep loop, Operand<TFloat32> dMean) {
    return loop.scope().isCompiled()
        ? selected(loop).gradients(dMean)
        : new FoundGradients(loop, dMean);
  }

  private SelectedNodes selected(TimeStep loop) {
    return SelectedNodes.in(loop, nodes, activations.vector(), parents.vector(), shares);
  }

  /** Stores node values in a list, so that parents can be looked up at run time. */
  private final class FoundValues implements Values {
    private final TimeStep loop;
    private final Ops tf;
    private final List<Operand<TInt32>> choices;
    private final List<Operand<TInt32>> parentNodes;
    private TensorList values;

    FoundValues(TimeStep loop) {
      this.loop = loop;
      this.tf = loop.tf();
      this.choices = activations.in(loop);
      this.parentNodes = parents.in(loop);
      this.values = TensorList.empty(tf, TFloat32.class);
    }

    @Override
    public Operand<TFloat32> activated(int node, Operand<TFloat32> u) {
      return choose(tf, choices.get(node), u, (act, branch) -> Activations.apply(tf, act, branch));
    }

    @Override
    public void add(int node, Operand<TFloat32> value) {
      values = values.plus(tf, value); // the nodes are computed in ascending order
    }

    @Override
    public Operand<TFloat32> parent(int group) {
      return values.get(tf, parentNodes.get(group - 1));
    }

    @Override
    public Operand<TFloat32> mean() {
      return tf.math.mean(
          values.gather(tf, loop.invariant(averaged), TFloat32.class), tf.constant(0));
    }
  }

  /** The gradients of the nodes' values, in N+1 slots. All slots except slot N start at zero. */
  private final class FoundGradients implements Gradients {
    private final Ops tf;
    private final List<Operand<TInt32>> choices;
    private final List<Operand<TInt32>> parentNodes;
    private final List<Operand<TInt32>> slots;
    private final List<Operand<TInt32>> added;
    private TensorList gradients;

    FoundGradients(TimeStep loop, Operand<TFloat32> dMean) {
      this.tf = loop.tf();
      this.choices = activations.in(loop);
      this.parentNodes = parents.in(loop);
      this.slots = gradientSlots.in(loop);
      this.added = addedSlots.in(loop);
      this.gradients =
          TensorList.reserve(tf, tf.shape(dMean), tf.constant(nodes + 1))
              .with(tf, tf.constant(nodes), tf.math.mul(dMean, loop.invariant(share)));
    }

    @Override
    public Operand<TFloat32> activation(int node, Operand<TFloat32> y, Operand<TFloat32> dy) {
      return choose(
          tf, choices.get(node), dy, (act, branch) -> Activations.gradient(tf, act, y, branch));
    }

    @Override
    public Operand<TFloat32> value(int node) {
      return gradients.get(tf, slots.get(node));
    }

    @Override
    public void addToParent(
        int group, Operand<TFloat32> through, List<Operand<TFloat32>> viaHighway) {
      List<Operand<TFloat32>> terms = new ArrayList<>(viaHighway);
      // AddN starts with the first term that no other operation reads. This is always "through", so
      // the rounding does not depend on timing.
      terms.add(0, through);
      terms.add(gradients.get(tf, added.get(group - 1)));
      gradients = gradients.with(tf, parentNodes.get(group - 1), tf.math.addN(terms));
    }
  }

  /**
   * Applies the chosen activation. TensorFlow runs only the selected branch.
   *
   * @param choice the index of the activation, a scalar
   */
  private static Operand<TFloat32> choose(
      Ops tf,
      Operand<TInt32> choice,
      Operand<TFloat32> value,
      BiFunction<Activation, Operand<TFloat32>, Operand<TFloat32>> function) {
    // The Java API has no class for the operation _SwitchN. Its name in the graph must not start
    // with an underscore.
    Operation branches =
        tf.scope()
            .opBuilder("_SwitchN", "ActivationSwitch")
            .addInput(value.asOutput())
            .addInput(choice.asOutput())
            .setAttr("num_outs", Activation.COUNT)
            .build();
    List<Operand<TFloat32>> results = new ArrayList<>();
    for (Activation activation : Activation.values()) {
      results.add(function.apply(activation, branches.<TFloat32>output(activation.decision())));
    }
    return tf.merge(results).output();
  }
}
