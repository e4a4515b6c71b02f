package org.actornas.controller.policy;

import org.tensorflow.Tensor;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/** Converts row-major arrays to tensors and back. The caller closes the tensors. */
final class Tensors {
  private Tensors() {}

  static TFloat32 of(Shape shape, float... values) {
    return TFloat32.tensorOf(shape, DataBuffers.of(values, true, false));
  }

  static TInt32 of(Shape shape, int... values) {
    return TInt32.tensorOf(shape, DataBuffers.of(values, true, false));
  }

  static float scalar(Tensor tensor) {
    return ((TFloat32) tensor).getFloat();
  }

  static float[] floats(Tensor tensor) {
    float[] values = new float[Math.toIntExact(tensor.size())];
    tensor.asRawTensor().data().asFloats().read(values);
    return values;
  }

  static int[] ints(Tensor tensor) {
    int[] values = new int[Math.toIntExact(tensor.size())];
    tensor.asRawTensor().data().asInts().read(values);
    return values;
  }
}
