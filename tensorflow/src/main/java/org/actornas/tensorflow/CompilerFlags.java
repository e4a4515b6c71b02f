package org.actornas.tensorflow;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The environment variables that tell XLA how to compile for GPUs, and where to keep its programs.
 */
final class CompilerFlags {
  static final String OF_XLA = "XLA_FLAGS";
  static final String OF_TENSORFLOW = "TF_XLA_FLAGS";

  /** With XLA's default, a whole loop would become one CUDA graph, which is slower. */
  private static final String CUDA_GRAPHS =
      "--xla_gpu_enable_command_buffer=FUSION,CUBLAS,CUBLASLT,CUSTOM_CALL";

  /** Unlike cuBLAS, Triton takes long to compile and ignores {@link GpuMath}. */
  private static final String NO_TRITON = "--xla_gpu_enable_triton_gemm=false";

  private static final Duration KEPT = Duration.ofDays(30);

  private CompilerFlags() {}

  /**
   * Returns both variables. The user's flags come after ours, and so win.
   *
   * @param cache a folder for all that is compiled
   * @param gpus the GPUs of this process
   */
  static Map<String, String> of(
      Map<String, String> environment,
      CudaToolkit toolkit,
      GpuMath math,
      Path cache,
      List<CudaDriver.Model> gpus) {
    String ofXla =
        toolkit.flags(
            String.join(" ", CUDA_GRAPHS, NO_TRITON, environment.getOrDefault(OF_XLA, "")).strip());
    String keeping =
        folder(cache, Set.copyOf(gpus), math + " " + ofXla)
            .map(
                "--tf_xla_persistent_cache_directory='%s' --tf_xla_persistent_cache_device_types=GPU "
                    ::formatted)
            .orElse("");
    return Map.of(
        OF_XLA,
        ofXla,
        OF_TENSORFLOW,
        (keeping + environment.getOrDefault(OF_TENSORFLOW, "")).strip());
  }

  /**
   * XLA names a file after the program alone, so each kind of GPU and each choice of flags needs a
   * folder of its own. A folder that is not writable would fail each step.
   */
  private static Optional<Path> folder(Path cache, Set<CudaDriver.Model> gpus, String flags) {
    if (gpus.size() != 1) {
      return Optional.empty();
    }
    UUID name = UUID.nameUUIDFromBytes((gpus + flags).getBytes(StandardCharsets.UTF_8));
    Path folder =
        cache.resolve("actor-nas-programs/%s-%s".formatted(Gpus.TENSORFLOW_VERSION, name));
    var _ = folder.toFile().mkdirs();
    deleteOld(folder);
    return Optional.of(folder).filter(Files::isWritable);
  }

  /** Each cell that trains alone adds programs, so the folder would grow without end. */
  private static void deleteOld(Path folder) {
    File[] files = Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0]);
    long newest = Arrays.stream(files).mapToLong(File::lastModified).max().orElse(0);
    for (File file : files) {
      if (newest - file.lastModified() > KEPT.toMillis()) {
        var _ = file.delete();
      }
    }
  }
}
