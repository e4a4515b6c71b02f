package org.actornas.tensorflow;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * Chooses the folder in which TensorFlow keeps the kernels that it compiles for a GPU. TensorFlow
 * names a file after the kernel alone, so each compute capability needs a folder of its own.
 */
final class KernelCache {
  static final String VARIABLE = "TF_JIT_CACHE_DIR";

  private final Set<Path> folders = new HashSet<>();

  /**
   * Adds a GPU of this process, and returns the value for {@link #VARIABLE}. That is empty if the
   * folder is unusable, or if the GPUs differ, because the variable holds for all of them.
   */
  synchronized String add(Path cache, CudaDriver.Model gpu) {
    Path folder =
        cache.resolve(
            "actor-nas-kernels/%s-sm_%d%d"
                .formatted(Gpus.TENSORFLOW_VERSION, gpu.major(), gpu.minor()));
    folders.add(folder);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Files.createDirectories(folder))) {
      for (Path file : files) {
        deleteIfTorn(file);
      }
    } catch (IOException e) {
      return ""; // only the speed suffers
    }
    return folders.size() == 1 ? folder.toString() : "";
  }

  /** A kill or a full disk leaves half a file, at which TensorFlow would end the process. */
  private static void deleteIfTorn(Path file) throws IOException {
    try {
      var _ = UnknownFieldSet.parseFrom(Files.readAllBytes(file));
    } catch (InvalidProtocolBufferException e) {
      Files.deleteIfExists(file);
    }
  }
}
