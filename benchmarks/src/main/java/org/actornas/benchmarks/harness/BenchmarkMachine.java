package org.actornas.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.tensorflow.TensorFlow;

/** Describes the machine and this process's memory, as Linux reports them in /proc. */
public final class BenchmarkMachine {
  private BenchmarkMachine() {}

  /** Describes the hardware, software versions and system load. */
  public static Map<String, String> conditions(String commit) throws IOException {
    Map<String, String> conditions = new LinkedHashMap<>();
    conditions.put("processor", value("cpuinfo", "model name"));
    conditions.put("cores", Integer.toString(Runtime.getRuntime().availableProcessors()));
    conditions.put("memory", value("meminfo", "MemTotal"));
    conditions.put(
        "kernel", System.getProperty("os.name") + " " + System.getProperty("os.version"));
    conditions.put(
        "java",
        System.getProperty("java.vendor") + " " + System.getProperty("java.runtime.version"));
    conditions.put("tensorflow", TensorFlow.version());
    conditions.put("commit", commit);
    conditions.put("load_before", Files.readString(Path.of("/proc/loadavg")).split(" ")[0]);
    return conditions;
  }

  public static double peakResidentMebibytes() throws IOException {
    return mebibytes("self", "VmHWM");
  }

  /** Returns 0 if the process has ended. */
  public static double peakResidentMebibytes(ProcessHandle process) {
    try {
      return mebibytes(Long.toString(process.pid()), "VmHWM");
    } catch (IOException | NumberFormatException ended) {
      return 0;
    }
  }

  private static double mebibytes(String process, String key) throws IOException {
    return Long.parseLong(value(process + "/status", key).split(" ")[0]) / 1024.0;
  }

  private static String value(String file, String key) throws IOException {
    return Files.readAllLines(Path.of("/proc", file)).stream()
        .filter(line -> line.startsWith(key) && line.contains(":"))
        .map(line -> line.substring(line.indexOf(':') + 1).strip())
        .findFirst()
        .orElse("unknown");
  }
}
