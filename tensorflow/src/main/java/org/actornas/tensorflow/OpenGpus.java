package org.actornas.tensorflow;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The GPUs that TensorFlow may open. It numbers them by their place in this list, once for the
 * whole process. The list therefore only grows.
 */
final class OpenGpus {
  static final OpenGpus OF_PROCESS = new OpenGpus();

  private final List<Integer> indices = new ArrayList<>();

  /** Returns TensorFlow's number for a GPU, and adds the GPU if it is new. */
  synchronized int number(Device gpu) {
    if (!indices.contains(gpu.index())) {
      indices.add(gpu.index());
    }
    return indices.indexOf(gpu.index());
  }

  /** Returns the {@code visible_device_list} of a session that uses a GPU. */
  synchronized String listWith(Device gpu) {
    var _ = number(gpu);
    return indices.stream().map(String::valueOf).collect(Collectors.joining(","));
  }
}
