package org.actornas.tensorflow;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folders in which CUDA may be installed, the preferred one first.
 *
 * @param libraries the folders that may contain its libraries
 * @param toolkits the folders that may contain its {@code nvvm/libdevice}
 * @param programs the folders of PATH
 */
record CudaFolders(List<Path> libraries, List<Path> toolkits, List<Path> programs) {
  /** The option in XLA_FLAGS that tells TensorFlow the folder of the toolkit. */
  static final String TOOLKIT_FLAG = "--xla_gpu_cuda_data_dir=";

  private static final Pattern GIVEN_TOOLKIT =
      Pattern.compile(TOOLKIT_FLAG + "(?:(['\"])(.*?)\\1|(\\S+))");

  /**
   * @param pythonPath the folders of Python's packages
   * @param root the root of the file system
   */
  static CudaFolders of(Map<String, String> environment, List<Path> pythonPath, Path root) {
    List<Path> toolkits = new ArrayList<>();
    Matcher given = GIVEN_TOOLKIT.matcher(environment.getOrDefault("XLA_FLAGS", ""));
    if (given.find()) {
      toolkits.add(Path.of(given.group(given.group(1) == null ? 3 : 2)));
    }
    pythonPath.forEach(packages -> toolkits.addAll(children(packages.resolve("nvidia"), "")));
    toolkits.addAll(paths(environment, "CONDA_PREFIX"));
    toolkits.addAll(paths(environment, "CUDA_HOME"));
    toolkits.addAll(children(root.resolve("usr/local"), "cuda-12"));
    Stream.of("usr/local/cuda", "opt/cuda", "usr/lib/cuda")
        .map(root::resolve)
        .forEach(toolkits::add);
    List<Path> libraries = new ArrayList<>(paths(environment, "LD_LIBRARY_PATH"));
    for (Path toolkit : toolkits) {
      libraries.addAll(List.of(toolkit.resolve("lib"), toolkit.resolve("lib64")));
    }
    return new CudaFolders(libraries, toolkits, paths(environment, "PATH"));
  }

  private static List<Path> paths(Map<String, String> environment, String variable) {
    return paths(Arrays.stream(environment.getOrDefault(variable, "").split(":")));
  }

  private static List<Path> paths(Stream<String> texts) {
    return texts.filter(text -> !text.isEmpty()).map(Path::of).toList();
  }

  /** Lists a folder in descending order, which puts newer versions first. */
  private static List<Path> children(Path folder, String prefix) {
    File[] files = folder.toFile().listFiles((parent, name) -> name.startsWith(prefix));
    return files == null
        ? List.of()
        : Arrays.stream(files).map(File::toPath).sorted(Comparator.reverseOrder()).toList();
  }

  /** Asks a Python for the folders of its packages; empty if it is missing or hangs. */
  static List<Path> pythonPath(String python) {
    return paths(output(python, "-c", "import sys; print(*sys.path, sep='\\n')").stream());
  }

  /** Returns the lines that a command prints; none if it is missing or hangs. */
  static List<String> output(String... command) {
    try {
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
      if (process.waitFor(20, TimeUnit.SECONDS)) {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
          return output.lines().toList();
        }
      }
      process.destroyForcibly();
    } catch (IOException e) {
      // the command is missing
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return List.of();
  }
}
