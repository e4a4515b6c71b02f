package org.actornas.programs.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.tensorflow.Device;

/** The environment variables that give a program its devices and threads. */
public final class ProgramVariables {
  private static final String THREADS = "OMP_NUM_THREADS";

  private ProgramVariables() {}

  /**
   * Returns environment variables that tell a program which devices to use. CUDA hides all other
   * GPUs from the program. The {@code PATH} includes {@code nas}, so that the program can call it,
   * and the {@code PYTHONPATH} includes the package {@code actornas}.
   *
   * @param visible the GPUs that this process may use, as in {@code CUDA_VISIBLE_DEVICES}; empty
   *     for all
   */
  public static Map<String, String> environment(List<Device> devices, String visible) {
    String[] ids = visible.split(",", -1);
    String path = System.getenv().getOrDefault("PATH", "/usr/bin:/bin");
    String bin = System.getProperty("nas.bin"); // set by the start script
    return Map.of(
        "PATH",
        bin == null ? path : bin + File.pathSeparator + path,
        "PYTHONPATH",
        PythonPackage.appendedTo(System.getenv().getOrDefault("PYTHONPATH", "")),
        "NAS_DEVICE",
        devices.get(0).text(),
        "CUDA_VISIBLE_DEVICES",
        devices.stream()
            .filter(Device::isGpu)
            .map(
                gpu -> visible.isEmpty() ? Integer.toString(gpu.index()) : ids[gpu.index()].strip())
            .collect(Collectors.joining(",")));
  }

  /**
   * Returns the variable that gives a program its share of the cores. Numerical libraries would
   * otherwise start a thread for every core of the machine, even in a container that has fewer.
   *
   * @param cores the cores that this process may use
   * @param inherited the environment of this process. A value that the user has set stays
   */
  public static Map<String, String> threads(int cores, int workers, Map<String, String> inherited) {
    boolean hasAll = workers == 1 && cores >= machineCores();
    return hasAll || inherited.containsKey(THREADS)
        ? Map.of()
        : Map.of(THREADS, Integer.toString(Math.max(1, cores / workers)));
  }

  /** Counts all cores of the machine, which Java does not tell in a container; 0 if unknown. */
  private static long machineCores() {
    try (Stream<String> lines = Files.lines(Path.of("/proc/stat"))) {
      return lines.filter(line -> line.matches("cpu\\d+ .*")).count();
    } catch (IOException notLinux) {
      return 0;
    }
  }

  /** Returns the variables that make numerical libraries use the cores that a trial asks for. */
  public static Map<String, String> threadsFor(int cores) {
    return Stream.of(THREADS, "MKL_NUM_THREADS", "OPENBLAS_NUM_THREADS", "TF_NUM_INTRAOP_THREADS")
        .collect(Collectors.toMap(name -> name, name -> Integer.toString(cores)));
  }
}
