package org.actornas.languagemodel.cell;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.ops.Activations;
import org.actornas.languagemodel.scan.TimeStep;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * An architecture that is hard-coded in the TensorFlow graph. Nodes with the same parent are
 * computed with a single matrix multiplication.
 */
public final class FixedArchitecture implements Wiring {
  private final RecurrentCell cell;
  private final int[] averaged;
  private final List<List<Integer>> groups = new ArrayList<>();

  public FixedArchitecture(RecurrentCell cell) {
    this.cell = cell;
    this.averaged = cell.averaged();
    groups.add(List.of(0));
    for (int node = 0; node < cell.nodes(); node++) {
      int parent = node;
      List<Integer> siblings =
          IntStream.range(1, cell.nodes())
              .filter(child -> cell.parent(child) == parent)
              .boxed()
              .toList();
      if (!siblings.isEmpty()) {
        groups.add(siblings);
      }
    }
  }

  @Override
  public int nodes() {
    return cell.nodes();
  }

  @Override
  public List<List<Integer>> groups() {
    return groups;
  }

  @Override
  public Map<Integer, Operand<TFloat32>> parents(Ops tf, int node) {
    return Map.of(cell.parent(node), tf.constant(1f));
  }

  private int parentOf(int group) {
    return cell.parent(groups.get(group).get(0));
  }

  @Override
  public Values values(TimeStep loop) {
    Ops tf = loop.tf();
    Map<Integer, Operand<TFloat32>> values = new HashMap<>();
    return new Values() {
      @Override
      public Operand<TFloat32> activated(int node, Operand<TFloat32> u) {
        return Activations.apply(tf, cell.activation(node), u);
      }

      @Override
      public void add(int node, Operand<TFloat32> value) {
        values.put(node, value);
      }

      @Override
      public Operand<TFloat32> parent(int group) {
        return Objects.requireNonNull(values.get(parentOf(group)));
      }

      @Override
      public Operand<TFloat32> mean() {
        List<Operand<TFloat32>> all =
            Arrays.stream(averaged)
                .mapToObj(node -> Objects.requireNonNull(values.get(node)))
                .toList();
        return all.size() == 1
            ? all.get(0)
            : tf.math.mul(sum(tf, all), tf.constant(1f / all.size()));
      }
    };
  }

  @Override
  public Gradients gradients(TimeStep loop, Operand<TFloat32> dMean) {
    Ops tf = loop.tf();
    Operand<TFloat32> dAveraged =
        averaged.length == 1 ? dMean : tf.math.mul(dMean, tf.constant(1f / averaged.length));
    Map<Integer, List<Operand<TFloat32>>> terms = new HashMap<>();
    for (int node : averaged) {
      terms.put(node, List.of(dAveraged));
    }
    return new Gradients() {
      @Override
      public Operand<TFloat32> activation(int node, Operand<TFloat32> y, Operand<TFloat32> dy) {
        return Activations.gradient(tf, cell.activation(node), y, dy);
      }

      @Override
      public Operand<TFloat32> value(int node) {
        return sum(tf, Objects.requireNonNull(terms.get(node)));
      }

      @Override
      public void addToParent(
          int group, Operand<TFloat32> through, List<Operand<TFloat32>> viaHighway) {
        List<Operand<TFloat32>> sum = new ArrayList<>(viaHighway);
        sum.add(through);
        // the parent may already have a gradient from the mean
        sum.addAll(terms.getOrDefault(parentOf(group), List.of()));
        terms.put(parentOf(group), sum);
      }
    };
  }

  /**
   * Adds terms in a fixed order. AddN would start with a term that no other operation still reads,
   * which depends on timing.
   */
  private static Operand<TFloat32> sum(Ops tf, List<Operand<TFloat32>> terms) {
    return terms.stream().reduce(tf.math::add).orElseThrow();
  }
}
