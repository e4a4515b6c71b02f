package org.actornas.languagemodel.darts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.languagemodel.cell.BackwardPass;
import org.actornas.languagemodel.cell.PreviousState;
import org.actornas.languagemodel.cell.Recurrence;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.Unrolling;
import org.actornas.languagemodel.ops.HiddenNormClip;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.actornas.languagemodel.scan.Sequences;
import org.actornas.languagemodel.scan.Tape;
import org.actornas.languagemodel.scan.TimeLoop;
import org.actornas.languagemodel.scan.TimeLoop.LoopVariable;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Squeeze;
import org.tensorflow.op.train.BatchMatMul;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Computes the hidden states of a {@link MixedCell}, and their gradients. It always computes in
 * float32. The loops stack the values of nodes as [k, H, B].
 */
public final class MixedPass implements Unrolling {
  private final Recurrence cell;
  private final Ops tf;
  private final MixedCell mixed;
  private final Operand<TInt32> steps;
  private final PreviousState previousState;
  private final List<Operand<TFloat32>> matrices = new ArrayList<>(); // by node, [k, H, C] each
  private final Operand<TFloat32> shares; // [N, 1, 1]
  private final TimeLoop loop;
  private final List<Operand<TFloat32>> last = new ArrayList<>(); // h_T and any memory, [H, B]

  // tensors of the loop's body:
  private final Operand<TFloat32> read; // what the recurrent matrix reads, [1, H, B]
  private final List<MixedNode> nodes = new ArrayList<>();
  private final Operand<TFloat32> values; // [N, H, B]
  private final HiddenNormClip.Clipped state;

  /**
   * @param byNode W_h, [H, C], and then for each later node j the matrices of its edges, [j, H, C]
   * @param projection the input projection {@code x_t W_x + b}, [T, B, C]
   */
  public MixedPass(
      Recurrence cell,
      MixedCell mixed,
      List<Operand<TFloat32>> byNode,
      TextInput text,
      Operand<TFloat32> projection,
      PreviousState previousState) {
    this.cell = cell;
    this.tf = cell.scope().tf();
    this.mixed = mixed;
    this.steps = text.steps();
    this.previousState = previousState;
    this.shares = tf.reshape(mixed.shares(), tf.array(-1, 1, 1));
    matrices.add(stacked(tf, byNode.get(0)));
    matrices.addAll(byNode.subList(1, byNode.size()));
    this.loop = TimeLoop.forward(cell.scope(), steps);
    Ops body = loop.tf();

    List<LoopVariable<TFloat32>> carried =
        MatrixAxis.rows(tf).split(cell.transpose(text.carry()), cell.hasMemory() ? 2 : 1).stream()
            .map(loop::variable)
            .toList();
    this.read = stacked(body, previousState.apply(loop, carried.get(0).value()));
    Operand<TFloat32> input = loop.current(cell.transposeSteps(projection));
    Operand<TFloat32> first =
        add(
            stacked(body, carried.get(carried.size() - 1).value()),
            body.math.add(input, product(0, read)));
    Operand<TFloat32> known = first;
    for (int node = 1; node < mixed.nodes(); node++) {
      known = body.concat(List.of(known, add(known, product(node, known))), body.constant(0));
    }
    this.values = known;
    this.state =
        cell.normClip()
            .clip(
                body,
                body.reduceSum(body.math.mul(values, loop.invariant(shares)), body.constant(0)));
    last.add(carried.get(0).update(state.state()));
    if (cell.hasMemory()) {
      last.add(carried.get(1).update(single(body, first)));
    }
  }

  private static Operand<TFloat32> stacked(Ops tf, Operand<TFloat32> matrix) {
    return tf.expandDims(matrix, tf.constant(0));
  }

  private static Operand<TFloat32> single(Ops tf, Operand<TFloat32> stack) {
    return tf.squeeze(stack, Squeeze.axis(List.of(0L)));
  }

  /** Returns {@code W^T p} for each parent p of a node, [k, C, B]. */
  private Operand<TFloat32> product(int node, Operand<TFloat32> parents) {
    Operand<TFloat32> transposed = tf.linalg.transpose(matrices.get(node), tf.array(0, 2, 1));
    return loop.tf().train.batchMatMul(loop.invariant(transposed), parents, TFloat32.class);
  }

  /** Adds the next node, and returns its value. */
  private Operand<TFloat32> add(Operand<TFloat32> parents, Operand<TFloat32> z) {
    MixedNode node =
        new MixedNode(
            loop, cell.equations(), MixedNode.Weights.of(tf, mixed, nodes.size()), parents, z);
    nodes.add(node);
    return node.value();
  }

  @Override
  public Operand<TFloat32> states() {
    return cell.transposeSteps(loop.collect(List.of(state.state())).get(tf, 0));
  }

  @Override
  public Operand<TFloat32> last() {
    return MatrixAxis.rows(tf).join(last);
  }

  /**
   * The matrices' gradients have the shapes of the matrices. A run computes only what it fetches.
   */
  @Override
  public BackwardPass.Gradients gradients(Operand<TFloat32> dStates) {
    return new Backward().of(dStates);
  }

  /** Backpropagation through time. */
  private final class Backward {
    private final TimeLoop back = TimeLoop.backward(cell.scope(), steps);
    private final Ops body = back.tf();
    private final Tape tape = new Tape(tf, loop, back, recorded());
    private final int columns = cell.equations().parts() * cell.hidden(); // C
    private final List<Operand<TFloat32>> dz = new ArrayList<>(); // by node, [k*C, B] each
    private final List<Operand<TFloat32>> dWeights = new ArrayList<>();

    BackwardPass.Gradients of(Operand<TFloat32> dStates) {
      List<LoopVariable<TFloat32>> fromNext =
          last.stream().map(one -> back.<TFloat32>variable(tf.zerosLike(one))).toList();
      Operand<TFloat32> dMean =
          cell.normClip()
              .gradient(
                  body,
                  body.math.add(
                      fromNext.get(0).value(), back.current(cell.transposeSteps(dStates))),
                  new HiddenNormClip.Clipped(tape.of(state.state()), tape.of(state.scale())));
      Operand<TFloat32> dValues = body.math.mul(dMean, back.invariant(shares));
      for (int node = mixed.nodes() - 1; node > 0; node--) {
        List<Output<TFloat32>> split =
            body.splitV(dValues, body.array(node, 1), body.constant(0), 2L).output();
        MixedNode.Gradient gradient = gradient(node, split.get(1));
        List<Operand<TFloat32>> terms =
            new ArrayList<>(List.of(split.get(0), through(node, gradient)));
        gradient.viaHighway().ifPresent(terms::add);
        dValues = body.math.addN(terms);
      }
      MixedNode.Gradient first =
          gradient(0, cell.hasMemory() ? body.math.add(dValues, fromNext.get(1).value()) : dValues);
      Operand<TFloat32> dPrevious = previousState.apply(back, single(body, through(0, first)));
      if (cell.hasMemory()) {
        var _ = fromNext.get(1).update(single(body, first.viaHighway().orElseThrow()));
      } else if (first.viaHighway().isPresent()) {
        dPrevious = body.math.add(dPrevious, single(body, first.viaHighway().get()));
      }
      var _ = fromNext.get(0).update(dPrevious);
      Sequences<TFloat32> allDz = back.collect(dz);
      return new BackwardPass.Gradients(
          ofMatrices(allDz),
          cell.scope().factor(cell.tokenRows(allDz.get(tf, 0), columns)),
          List.of(),
          Map.of(
              MixedCell.WEIGHTS, summed(body.concat(dWeights, body.constant(0)), mixed.weights()),
              MixedCell.SHARES,
                  summed(MixedNode.innerProducts(body, dMean, tape.of(values)), mixed.shares())));
    }

    private MixedNode.Gradient gradient(int node, Operand<TFloat32> dv) {
      MixedNode.Gradient gradient = nodes.get(node).gradient(back, tape, dv);
      dz.add(0, body.reshape(gradient.z(), body.array(Math.max(1, node) * columns, -1)));
      dWeights.add(0, gradient.weights());
      return gradient;
    }

    /** One product for all time steps is faster than a sum of large matrices over the steps. */
    private List<Operand<TFloat32>> ofMatrices(Sequences<TFloat32> allDz) {
      int rows = mixed.nodes() * cell.hidden();
      Ops forward = loop.tf();
      Sequences<TFloat32> multiplied =
          loop.collect(
              List.of(single(forward, read), forward.reshape(values, forward.array(rows, -1))));
      Operand<TFloat32> allValues =
          tf.reshape(
              cell.tokenColumns(multiplied.get(tf, 1), rows),
              tf.array(mixed.nodes(), cell.hidden(), -1));
      List<Operand<TFloat32>> dMatrices = new ArrayList<>();
      for (int node = 0; node < mixed.nodes(); node++) {
        Operand<TFloat32> parents =
            node == 0
                ? cell.tokenColumns(multiplied.get(tf, 0), cell.hidden())
                : tf.slice(allValues, tf.array(0, 0, 0), tf.array(node, -1, -1));
        Operand<TFloat32> z = cell.tokenColumns(allDz.get(tf, node), Math.max(1, node) * columns);
        dMatrices.add(
            tf.train.batchMatMul(
                parents,
                node == 0 ? z : tf.reshape(z, tf.array(node, columns, -1)),
                TFloat32.class,
                BatchMatMul.adjY(true)));
      }
      return dMatrices;
    }

    /** Returns {@code W dz} for each parent, [k, H, B]. */
    private Operand<TFloat32> through(int node, MixedNode.Gradient gradient) {
      return body.train.batchMatMul(
          back.invariant(matrices.get(node)), gradient.z(), TFloat32.class);
    }

    /** Sums a tensor of the body over all time steps. It has the shape of one outside the loop. */
    private Operand<TFloat32> summed(Operand<TFloat32> ofStep, Operand<TFloat32> like) {
      LoopVariable<TFloat32> sum = back.variable(tf.zerosLike(like));
      return sum.update(body.math.add(sum.value(), ofStep));
    }
  }

  private List<Operand<TFloat32>> recorded() {
    List<Operand<TFloat32>> all = new ArrayList<>(List.of(state.state(), state.scale(), values));
    nodes.forEach(node -> all.addAll(node.recorded()));
    return all;
  }
}
