package org.actornas.tensorflow;

import com.sun.jna.Platform;
import java.util.HashSet;
import java.util.Set;

/** Hides TensorFlow's informational lines, unless TF_CPP_MIN_LOG_LEVEL is 0. */
final class NativeLog {
  private static final Set<Device> COMPILED_FOR = new HashSet<>();
  private static boolean hasRunGraph;

  private NativeLog() {}

  static boolean hidesInfo() {
    return Platform.isLinux()
        && System.getenv().getOrDefault("TF_CPP_MIN_LOG_LEVEL", "2").matches("[123]");
  }

  /** Gives a Java program the default of bin/nas. Call this before TensorFlow loads. */
  static void setDefaultLevel() {
    if (hidesInfo() && System.getenv("TF_CPP_MIN_LOG_LEVEL") == null) {
      CLibrary.setVariable("TF_CPP_MIN_LOG_LEVEL", "2");
    }
  }

  /**
   * Provokes and drops the lines that TensorFlow prints at the first run of a graph, and at the
   * first program that it compiles for a device. They come from a private copy of Abseil, whose
   * level cannot be set.
   *
   * @param first the settings of the first session, which fix the threads of the process
   */
  static synchronized void skipFirstLines(SessionSettings first) {
    if (!hasRunGraph && hidesInfo()) {
      var _ = NativeCache.require(); // JNA unpacks a library
      hasRunGraph = true;
      SessionSettings cpu = new SessionSettings(Device.CPU, first.intraOpThreads(), 1);
      CLibrary.filterErrors(() -> Devices.firstRun(cpu), NativeLog::withoutInfo);
    }
    if (first.compiles() && hidesInfo() && COMPILED_FOR.add(first.device())) {
      CLibrary.filterErrors(() -> Devices.firstRun(first), NativeLog::withoutInfo);
    }
  }

  static String withoutInfo(String lines) {
    return lines.replaceAll("(?m)^(WARNING: All log messages before absl|I\\d{4} ).*\n", "");
  }
}
