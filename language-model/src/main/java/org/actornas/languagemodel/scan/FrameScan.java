package org.actornas.languagemodel.scan;

import java.util.ArrayList;
import java.util.List;
import org.actornas.languagemodel.ops.GraphScope;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/** A scan for TensorFlow's executor, which runs a {@link TimeLoop} one operation at a time. */
final class FrameScan<S extends Scan.Step> implements Scan<S> {
  private final GraphScope scope;
  private final Operand<TInt32> steps;
  private final TimeLoop loop;
  private final S step;
  private final List<Operand<TFloat32>> last = new ArrayList<>();

  FrameScan(
      GraphScope scope,
      Operand<TInt32> steps,
      TimeLoop loop,
      List<Operand<TFloat32>> initial,
      Forward<S> function) {
    this.scope = scope;
    this.steps = steps;
    this.loop = loop;
    List<TimeLoop.LoopVariable<TFloat32>> state = initial.stream().map(loop::variable).toList();
    this.step = function.step(loop, state.stream().map(TimeLoop.LoopVariable::value).toList());
    for (int i = 0; i < state.size(); i++) {
      last.add(state.get(i).update(step.next().get(i)));
    }
  }

  @Override
  public <G extends Step> Scan<G> backward(
      List<Operand<TFloat32>> initial, List<Operand<TFloat32>> replayed, Backward<G> function) {
    TimeLoop back = TimeLoop.backward(scope, steps);
    Tape tape = new Tape(scope.tf(), loop, back, replayed);
    return new FrameScan<>(
        scope, steps, back, initial, (body, state) -> function.step(body, state, tape));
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
    return loop.collect(matrices);
  }

  @Override
  public <T extends TType> Operand<T> all(Operand<T> matrix) {
    return collect(List.of(matrix)).get(scope.tf(), 0);
  }
}
