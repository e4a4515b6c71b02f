package org.actornas.search.config;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.GpuMath;
import org.actornas.tensorflow.Precision;

/** The values of {@code tensorflow.precision}. No choice depends on a timing, so each repeats. */
public enum PrecisionChoice {
  AUTO,
  FLOAT32,
  BFLOAT16;

  public static final String KEY = "nas.tensorflow.precision";

  /**
   * The smallest hidden sizes for {@link #AUTO}. Smaller products hardly repay the conversions. On
   * a CPU, docs/benchmarks.md has the gain at this size.
   */
  private static final int LARGE_ON_CPU = 200;

  private static final int LARGE_ON_GPU = 512;

  /** The precision of the sessions. It is float32 until {@link #AUTO} is replaced. */
  public Precision ofSessions() {
    return this == BFLOAT16 ? Precision.BFLOAT16 : Precision.FLOAT32;
  }

  /**
   * Replaces {@link #AUTO} by the precision that suits a model on all of the devices.
   *
   * @param devices the devices that compute the language model; empty if there is no such model
   */
  PrecisionChoice chosen(
      int hidden, List<Device> devices, GpuMath math, Predicate<Device> hasMatrixUnits) {
    if (this != AUTO) {
      return this;
    }
    boolean wantsAllBits = math != GpuMath.FAST && devices.stream().anyMatch(Device::isGpu);
    return hidden >= large(devices)
            && !wantsAllBits
            && !devices.isEmpty()
            && devices.stream().allMatch(hasMatrixUnits)
        ? BFLOAT16
        : FLOAT32;
  }

  private static int large(List<Device> devices) {
    return devices.stream().anyMatch(Device::isGpu) ? LARGE_ON_GPU : LARGE_ON_CPU;
  }

  /** Says so if {@link #AUTO} gives float32 only because the shared model is small. */
  public static Optional<Diagnostic> note(SearchConfig config) {
    int large = large(config.workers().devices());
    return Optional.of(
            Diagnostic.note(
                "precision-float32",
                "the precision follows the small shared model, so it is float32. On a device with matrix units, try --set tensorflow.precision=bfloat16"))
        .filter(
            any ->
                config.precision() == AUTO
                    && config.finals().budget() > 0
                    && config.trainedHidden() < large
                    && config.training().sizing().roughHidden() >= large);
  }

  /**
   * As {@link #chosen}, but a node without matrix units never uses bfloat16, which would slow the
   * whole search. Nodes may differ, because they exchange only weights and scores.
   */
  PrecisionChoice onNode(
      int hidden, List<Device> devices, GpuMath math, Predicate<Device> hasMatrixUnits) {
    return this == BFLOAT16 && !devices.stream().allMatch(hasMatrixUnits)
        ? FLOAT32
        : chosen(hidden, devices, math, hasMatrixUnits);
  }
}
