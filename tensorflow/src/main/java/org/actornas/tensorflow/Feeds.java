package org.actornas.tensorflow;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.Tensor;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.op.Op;
import org.tensorflow.proto.RunOptions;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/** Builds and executes one TensorFlow session run. Closing it frees the input tensors. */
public final class Feeds implements AutoCloseable {
  private final Session.Runner runner;
  private final List<Tensor> opened = new ArrayList<>();
  private final Map<Output<?>, Shape> shapes = new HashMap<>();

  public Feeds(Session session) {
    runner = session.runner();
  }

  public Feeds scalar(Operand<TFloat32> placeholder, float value) {
    return feed(placeholder, TFloat32.scalarOf(value));
  }

  public Feeds scalar(Operand<TInt32> placeholder, int value) {
    return feed(placeholder, TInt32.scalarOf(value));
  }

  public Feeds vector(Operand<TInt32> placeholder, int[] values) {
    return feed(placeholder, TInt32.vectorOf(values));
  }

  /** Feeds a copy of the values, in row-major order. */
  public Feeds array(Operand<TFloat32> placeholder, Shape shape, float[] values) {
    return feed(placeholder, TFloat32.tensorOf(shape, DataBuffers.of(values, true, false)));
  }

  /** Feeds a copy of the values, in row-major order. */
  public Feeds array(Operand<TInt32> placeholder, Shape shape, int[] values) {
    return feed(placeholder, TInt32.tensorOf(shape, DataBuffers.of(values, true, false)));
  }

  private Feeds feed(Operand<?> placeholder, Tensor tensor) {
    opened.add(tensor);
    shapes.put(placeholder.asOutput(), tensor.shape());
    runner.feed(placeholder, tensor);
    return this;
  }

  /** Returns the shapes of those inputs that are fed. */
  List<Shape> shapesOf(List<Output<?>> inputs) {
    return inputs.stream().filter(shapes::containsKey).map(shapes::get).toList();
  }

  public Feeds fetch(Operand<?> tensor) {
    runner.fetch(tensor);
    return this;
  }

  public Feeds target(Op operation) {
    runner.addTarget(operation);
    return this;
  }

  /**
   * Runs the operations one at a time on the calling thread. TensorFlow ignores this for a graph
   * that uses a GPU.
   */
  public void useCallingThread() {
    runner.setOptions(RunOptions.newBuilder().setInterOpThreadPool(-1).build());
  }

  /** Runs the graph. The caller closes the result. */
  public Result run() {
    return runner.run();
  }

  @Override
  public void close() {
    opened.forEach(Tensor::close);
  }

  /** Returns a fetched scalar. */
  public static float scalar(Result result, int index) {
    return ((TFloat32) result.get(index)).getFloat();
  }

  /** Returns a row-major copy of a fetched tensor. */
  public static float[] array(Result result, int index) {
    Tensor tensor = result.get(index);
    float[] values = new float[Math.toIntExact(tensor.size())];
    tensor.asRawTensor().data().asFloats().read(values);
    return values;
  }

  /** Returns a row-major copy of a fetched tensor of integers. */
  public static int[] ints(Result result, int index) {
    Tensor tensor = result.get(index);
    int[] values = new int[Math.toIntExact(tensor.size())];
    tensor.asRawTensor().data().asInts().read(values);
    return values;
  }
}
