package org.actornas.tensorflow;

import java.util.Map;

/** How exactly GPUs compute. The first choice holds for the whole process. */
public enum GpuMath {
  /** Matrix products round their inputs to TF32, on GPUs that have it. */
  FAST,
  /** Matrix products keep all bits of their inputs. */
  FLOAT32,
  /** As {@link #FLOAT32}, and TensorFlow uses only kernels that add in a fixed order. */
  REPEATABLE;

  /** The environment variables that tell cuBLAS and TensorFlow this choice. */
  Map<String, String> variables() {
    return switch (this) {
      case FAST -> Map.of();
      case FLOAT32 -> Map.of("NVIDIA_TF32_OVERRIDE", "0");
      case REPEATABLE -> Map.of("NVIDIA_TF32_OVERRIDE", "0", "TF_DETERMINISTIC_OPS", "1");
    };
  }
}
