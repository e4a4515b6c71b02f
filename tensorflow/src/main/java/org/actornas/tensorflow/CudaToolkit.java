package org.actornas.tensorflow;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of CUDA that TensorFlow 2.18 needs besides the driver.
 *
 * @param missing a description of each part that this machine lacks
 * @param folder the folder with libdevice, from which TensorFlow compiles kernels at run time
 */
record CudaToolkit(List<String> missing, Optional<Path> folder) {
  private static final String LIBDEVICE = "nvvm/libdevice/libdevice.10.bc";
  private static final String ASSEMBLER = "ptxas";

  /** The versions of the assembler that XLA takes: from 12 on, but for one that miscompiles. */
  private static final Pattern USABLE =
      Pattern.compile("\\bV(?!12\\.3\\.103\\b)(1[2-9]|[2-9]\\d)\\.");

  /** Each library comes after those that it links to. */
  static final List<String> LIBRARIES =
      List.of(
          "libcudart.so.12",
          "libcublasLt.so.12",
          "libcublas.so.12",
          "libcufft.so.11",
          "libcusparse.so.12",
          "libcusolver.so.11",
          "libcudnn.so.9");

  /**
   * Finds and loads the libraries.
   *
   * @param loader loads a library by its path or its name, and says whether that has worked
   */
  static CudaToolkit load(CudaFolders folders, Predicate<String> loader) {
    Predicate<String> loads =
        name -> Stream.concat(files(folders, name), Stream.of(name)).anyMatch(loader);
    var _ = loads.test("libnvJitLink.so.12"); // cuSPARSE links to it
    List<String> missing = new ArrayList<>();
    for (String library : LIBRARIES) {
      if (!loads.test(library)) {
        missing.add(library + foundInstead(folders, library, loads));
      }
    }
    List<Path> withLibdevice =
        folders.toolkits().stream()
            .filter(toolkit -> Files.isRegularFile(toolkit.resolve(LIBDEVICE)))
            .toList();
    Optional<Path> whole =
        withLibdevice.stream().filter(toolkit -> hasAssembler(toolkit.resolve("bin"))).findFirst();
    Optional<Path> folder = whole.or(() -> withLibdevice.stream().findFirst());
    if (folder.isEmpty()) {
      missing.add(LIBDEVICE);
    }
    // Without the assembler, XLA would abort the process.
    if (whole.isEmpty() && folders.programs().stream().noneMatch(CudaToolkit::hasAssembler)) {
      missing.add("bin/" + ASSEMBLER + " of CUDA 12");
    }
    return new CudaToolkit(missing, folder);
  }

  private static boolean hasAssembler(Path folder) {
    return CudaFolders.output(folder.resolve(ASSEMBLER).toString(), "--version").stream()
        .anyMatch(USABLE.asPredicate());
  }

  private static Stream<String> files(CudaFolders folders, String name) {
    return folders.libraries().stream()
        .map(folder -> folder.resolve(name))
        .filter(Files::isRegularFile)
        .map(Path::toString);
  }

  /** Names a copy of a library that does not load, or else a neighbouring version. */
  private static String foundInstead(CudaFolders folders, String library, Predicate<String> loads) {
    String stem = library.substring(0, library.lastIndexOf('.') + 1);
    int version = Integer.parseInt(library.substring(stem.length()));
    return files(folders, library)
        .findFirst()
        .map(file -> " (%s does not load; ldd shows why)".formatted(file))
        .or(
            () ->
                Stream.of(stem + (version - 1), stem + (version + 1))
                    .filter(loads)
                    .findFirst()
                    .map(other -> " (found only %s)".formatted(other)))
        .orElse("");
  }

  /** Adds the folder of libdevice to a value of XLA_FLAGS, in which the last option wins. */
  String flags(String given) {
    return folder
        .map(path -> "%s %s'%s'".formatted(given, CudaFolders.TOOLKIT_FLAG, path).strip())
        .orElse(given);
  }

  void require() throws GpuException {
    if (!missing.isEmpty()) {
      throw new GpuException(
          ("this machine lacks %s. Install CUDA 12 and cuDNN 9, or activate the environment of pip"
                  + " or conda that has them; see docs/gpu.md")
              .formatted(String.join(", ", missing)),
          false);
    }
  }
}
