package org.actornas.tensorflow;

/** Thrown if the GPU does not have enough free memory for a call. A later call may succeed. */
public final class DeviceMemoryException extends RuntimeException {
  DeviceMemoryException(Device device, Throwable cause) {
    super(
        "%s has not enough free memory, which other workers and programs on it take as well: %s. A new search needs less with a lower from-scratch.batch-size or hidden-size; see docs/gpu.md#memory"
            .formatted(device, firstLine(cause)),
        cause);
  }

  /** Returns the first line of the message, omitting TensorFlow's advice about its options. */
  private static String firstLine(Throwable cause) {
    return String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
  }
}
