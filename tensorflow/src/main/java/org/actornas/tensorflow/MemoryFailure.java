package org.actornas.tensorflow;

import org.tensorflow.exceptions.TFResourceExhaustedException;

/** The kind of memory that ran out during a call, if any. */
enum MemoryFailure {
  /** The call failed for another reason. */
  NONE,
  /** The GPU has no free memory. A later call may succeed if other programs free some. */
  OF_DEVICE,
  /** The process has no memory left. The call may be half done, and the next one may fail too. */
  OF_PROCESS;

  /** The largest number of causes to examine, in case they form a cycle. */
  private static final int DEEPEST = 50;

  /**
   * Classifies an exception by examining its cause chain.
   *
   * @param device the device on which the call computes
   */
  static MemoryFailure of(Throwable failure, Device device) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < DEEPEST; depth++) {
      MemoryFailure found = ofOne(cause, device);
      if (found != NONE) {
        return found;
      }
      cause = cause.getCause();
    }
    return NONE;
  }

  private static MemoryFailure ofOne(Throwable failure, Device device) {
    String message = String.valueOf(failure.getMessage());
    if (failure
        instanceof OutOfMemoryError) { // thrown by JavaCPP, or by the JVM (also for direct buffers)
      return OF_PROCESS;
    }
    if (failure instanceof TFResourceExhaustedException) {
      // Check which device ran out of memory, because a GPU graph also has CPU operations.
      return device.isGpu() && !message.contains(Device.CPU.tensorFlowName())
          ? OF_DEVICE
          : OF_PROCESS;
    }
    // JavaCPP turns C++ exceptions into RuntimeException
    return failure instanceof RuntimeException && message.contains("std::bad_alloc")
        ? OF_PROCESS
        : NONE;
  }
}
