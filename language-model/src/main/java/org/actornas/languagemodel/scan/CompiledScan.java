package org.actornas.languagemodel.scan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.actornas.tensorflow.Functions;
import org.tensorflow.ConcreteFunction;
import org.tensorflow.Operand;
import org.tensorflow.Operation;
import org.tensorflow.Output;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.StatelessWhile;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * A scan for XLA: a functional loop whose number of turns is known when it compiles, so that the
 * device never waits for the host. The size of its program does not depend on T.
 *
 * <p>Each {@linkplain Scan.Step#kept group of matrices} has one tape, [T, rows of all, columns],
 * because each tape costs a kernel in each time step. XLA drops the tapes that nothing reads.
 */
final class CompiledScan<S extends Scan.Step> implements Scan<S> {
  private final GraphScope scope;
  private final Ops tf;
  private final Operand<TInt32> steps;
  private final S step;
  private final List<Operand<TFloat32>> last = new ArrayList<>();
  private final Map<Output<?>, Place> places = new HashMap<>();
  private final Map<Stored, Operand<TInt32>> heights = new HashMap<>();

  /** The matrices of a group in all time steps, one above the other. */
  private record Stored(List<? extends Operand<?>> group, Operand<?> values) {}

  private record Place(Stored tape, int index) {}

  CompiledScan(
      GraphScope scope,
      Operand<TInt32> steps,
      boolean isBackward,
      List<Operand<TFloat32>> initial,
      BiFunction<FunctionBody, List<Operand<TFloat32>>, S> function) {
    this.scope = scope;
    this.tf = scope.tf();
    this.steps = steps;
    FunctionBody body = new FunctionBody(scope, steps, isBackward);
    List<Operand<TFloat32>> state = initial.stream().<Operand<TFloat32>>map(tf::identity).toList();
    this.step = function.apply(body, state);

    // the loop's variables, before and after a turn
    List<Operand<?>> before = new ArrayList<>(state);
    List<Operand<?>> after = new ArrayList<>(step.next());
    List<List<? extends Operand<?>>> groups =
        step.kept().stream().filter(group -> !group.isEmpty()).toList();
    for (List<? extends Operand<?>> group : groups) {
      Operand<TType> joined =
          MatrixAxis.rows(body.tf()).join(group.stream().map(CompiledScan::<TType>typed).toList());
      Operand<TType> tape = tf.identity(emptyTape(joined));
      before.add(tape);
      after.add(body.written(tape, joined));
    }
    before.add(body.turn());
    after.add(body.tf().math.add(body.turn(), body.tf().constant(1)));
    Operand<TBool> goesOn = tf.math.less(body.turn(), body.invariant(steps));
    before.addAll(body.invariants());
    after.addAll(body.invariants());

    List<Output<?>> ended = loop(before, goesOn, after);
    state.forEach(_ -> last.add(typed(ended.get(last.size()))));
    for (int i = 0; i < groups.size(); i++) {
      Stored tape = new Stored(groups.get(i), ended.get(state.size() + i));
      for (int index = 0; index < tape.group().size(); index++) {
        places.putIfAbsent(tape.group().get(index).asOutput(), new Place(tape, index));
      }
    }
  }

  /** Reads only the shape of the matrix, so XLA drops the time step outside the loop. */
  private Operand<TType> emptyTape(Operand<TType> matrix) {
    Operand<TInt32> first = tf.constant(0);
    Operand<TInt32> shape =
        tf.concat(List.of(tf.expandDims(steps, first), tf.shape(matrix)), first);
    return tf.fill(shape, tf.dtypes.cast(tf.constant(0f), matrix.type()));
  }

  private List<Output<?>> loop(
      List<Operand<?>> before, Operand<TBool> goesOn, List<Operand<?>> after) {
    try (ConcreteFunction condition = Functions.between(tf, "goes_on", before, List.of(goesOn));
        ConcreteFunction turn = Functions.between(tf, "time_step", before, after)) {
      Operation loop =
          tf.scope()
              .opBuilder(StatelessWhile.OP_NAME, "loop")
              .addInputList(before.stream().map(Operand::asOutput).toArray(Output<?>[]::new))
              .setAttr("cond", condition)
              .setAttr("body", turn)
              .setAttr("_xla_propagate_compile_time_consts", true) // such as the heights
              .build();
      return List.of(loop.outputList(0, before.size()));
    }
  }

  @Override
  public <G extends Step> Scan<G> backward(
      List<Operand<TFloat32>> initial, List<Operand<TFloat32>> replayed, Backward<G> function) {
    return new CompiledScan<>(
        scope.named("backward"),
        steps,
        true,
        initial,
        (body, state) -> function.step(body, state, replayIn(body)));
  }

  private Replay replayIn(FunctionBody body) {
    return new Replay() {
      @Override
      public <T extends TType> Operand<T> of(Operand<T> matrix) {
        Place place = placeOf(matrix);
        Operand<T> ofStep = body.slice(typed(place.tape().values()));
        return rowsOf(body.tf(), ofStep, body.invariant(heights(place.tape())), place, 0);
      }
    };
  }

  @Override
  public S step() {
    return step;
  }

  @Override
  public List<Operand<TFloat32>> last() {
    return last;
  }

  @Override
  public <T extends TType> Sequences<T> collect(List<Operand<T>> matrices) {
    return new Sequences<>() {
      @Override
      public Operand<T> get(Ops unordered, int matrix) {
        return all(matrices.get(matrix));
      }

      @Override
      public Op end() {
        return last.getFirst();
      }
    };
  }

  @Override
  public <T extends TType> Operand<T> all(Operand<T> matrix) {
    Place place = placeOf(matrix);
    return rowsOf(tf, typed(place.tape().values()), heights(place.tape()), place, 1);
  }

  private Place placeOf(Operand<?> matrix) {
    return Objects.requireNonNull(places.get(matrix.asOutput()), () -> matrix + " is not kept");
  }

  /** Returns the number of rows of each matrix of a tape. */
  private Operand<TInt32> heights(Stored tape) {
    return heights.computeIfAbsent(
        tape,
        _ ->
            tf.stack(
                tape.group().stream()
                    .<Operand<TInt32>>map(one -> tf.unstack(tf.shape(one), 2L).output().getFirst())
                    .toList()));
  }

  private static <T extends TType> Operand<T> rowsOf(
      Ops tf, Operand<T> joined, Operand<TInt32> heights, Place place, int axis) {
    long count = place.tape().group().size();
    return tf.splitV(joined, heights, tf.constant(axis), count).output().get(place.index());
  }

  @SuppressWarnings("unchecked") // a loop returns each tensor with the type that it has got
  private static <T extends TType> Operand<T> typed(Operand<?> tensor) {
    return (Operand<T>) tensor;
  }
}
