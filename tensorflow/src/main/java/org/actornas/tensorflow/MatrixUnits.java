package org.actornas.tensorflow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds out whether a device multiplies bfloat16 in hardware. On other devices, TensorFlow converts
 * the factors to float32 for each product, which is slower than float32 itself.
 */
public final class MatrixUnits {
  private static final Pattern CPU_FLAG = Pattern.compile("\\b(amx|avx512)_bf16\\b");

  private MatrixUnits() {}

  /** Whether TensorFlow can use such hardware on a device of this machine. Opens no GPU. */
  public static boolean existOn(Device device) {
    return device.isGpu()
        ? Gpus.isCudaBuild()
            && CudaDriver.find().filter(driver -> driver.hasMatrixUnits(device)).isPresent()
        : existOnCpu(Path.of("/proc/cpuinfo"), System.getenv());
  }

  static boolean existOnCpu(Path cpuInfo, Map<String, String> environment) {
    // Only oneDNN's kernels use these instructions.
    String oneDnn = environment.getOrDefault("TF_ENABLE_ONEDNN_OPTS", "1");
    try {
      return !Set.of("0", "false").contains(oneDnn.toLowerCase(Locale.ROOT))
          && CPU_FLAG.matcher(Files.readString(cpuInfo)).find();
    } catch (IOException notLinux) {
      return false;
    }
  }
}
