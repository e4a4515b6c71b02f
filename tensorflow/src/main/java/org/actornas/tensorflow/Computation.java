package org.actornas.tensorflow;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tensorflow.ConcreteFunction;
import org.tensorflow.Operand;
import org.tensorflow.Operation;
import org.tensorflow.Output;
import org.tensorflow.Result;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.DataType;

/**
 * What one session run computes: some results, and updates of variables. TensorFlow runs its
 * operations one by one, or XLA compiles them into one program.
 *
 * <p>XLA compiles once for each combination of the fed shapes. So keep the shapes fixed, and feed
 * all else that varies, such as a rate or a cell. Several threads may run it only if it is not
 * compiled.
 */
public final class Computation {
  private final List<Operand<?>> results;
  private final List<Op> updates;
  private final Optional<List<Output<?>>> compiledInputs;
  private final Set<List<Shape>> compiledShapes = new HashSet<>();

  private Computation(
      List<? extends Operand<?>> results,
      List<? extends Op> updates,
      Optional<List<Output<?>>> compiledInputs) {
    this.results = List.copyOf(results);
    this.updates = List.copyOf(updates);
    this.compiledInputs = compiledInputs;
  }

  /**
   * Adds a computation to a graph.
   *
   * @param isCompiled if true, XLA must know all operations, so none may be a {@code Switch}
   */
  public static Computation of(
      Ops tf, boolean isCompiled, List<? extends Operand<?>> results, List<? extends Op> updates) {
    return isCompiled
        ? compiled(tf, results, updates)
        : new Computation(results, updates, Optional.empty());
  }

  private static Computation compiled(
      Ops tf, List<? extends Operand<?>> results, List<? extends Op> updates) {
    // A function has only what its outputs depend on.
    List<Operand<?>> outputs =
        new ArrayList<>(results.isEmpty() ? List.of(tf.constant(0f)) : results);
    outputs.set(
        0, tf.withControlDependencies(List.<Op>copyOf(updates)).identity(outputs.getFirst()));
    List<Output<?>> inputs = Functions.sources(outputs);
    try (ConcreteFunction function = Functions.between(tf, "compiled", inputs, outputs)) {
      Operation call =
          tf.scope()
              .opBuilder("StatefulPartitionedCall", "compiled")
              .addInputList(inputs.toArray(Output<?>[]::new))
              .setAttr(
                  "Tout",
                  outputs.stream().map(one -> one.asOutput().dataType()).toArray(DataType[]::new))
              .setAttr("f", function)
              .setAttr("_XlaMustCompile", true)
              .build();
      return new Computation(
          List.of(call.outputList(0, results.size())),
          List.of(call.output(0)),
          Optional.of(inputs));
    }
  }

  /** Runs with fed inputs, and returns all results. The caller closes them. */
  public Result run(Feeds feeds) {
    return run(feeds, results.size());
  }

  /** Runs with fed inputs, and returns the first results. The others stay on the device. */
  public Result run(Feeds feeds, int fetched) {
    results.subList(0, fetched).forEach(feeds::fetch);
    updates.forEach(feeds::target);
    Optional<List<Shape>> unseen =
        compiledInputs.map(feeds::shapesOf).filter(shapes -> !compiledShapes.contains(shapes));
    if (unseen.isEmpty()) {
      return feeds.run();
    }
    Result first = Compilations.during(feeds::run);
    compiledShapes.add(unseen.get());
    return first;
  }
}
