package org.actornas.benchmarks.steps;

import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Gpus;

/** Reads the counters of the stand-in for CUDA, whose kernels take no time and compute nothing. */
final class StandIn {
  private StandIn() {}

  static boolean isUsed() {
    return Gpus.model(Device.gpu(0)).filter(gpu -> gpu.name().startsWith("stand-in")).isPresent();
  }

  static double counter(String name) {
    return (double) variable(name).getLong(0);
  }

  static Pointer variable(String name) {
    return NativeLibrary.getInstance("libcuda.so.1").getGlobalVariableAddress(name);
  }
}
