package org.actornas.programs.process;

import java.util.Map;

/** Explains the exit code of a program. */
public final class ProgramExit {
  /** If a signal ends a program, the exit code is 128 plus the number of the signal. */
  private static final int SIGNAL = 128;

  private static final int LAST_SIGNAL = 64;

  private static final Map<Integer, String> SIGNALS =
      Map.ofEntries(
          Map.entry(1, "SIGHUP"),
          Map.entry(2, "SIGINT"),
          Map.entry(3, "SIGQUIT"),
          Map.entry(4, "SIGILL"),
          Map.entry(6, "SIGABRT"),
          Map.entry(7, "SIGBUS"),
          Map.entry(8, "SIGFPE"),
          Map.entry(9, "SIGKILL, perhaps because memory ran out"),
          Map.entry(11, "SIGSEGV"),
          Map.entry(13, "SIGPIPE"),
          Map.entry(15, "SIGTERM"),
          Map.entry(24, "SIGXCPU"),
          Map.entry(25, "SIGXFSZ"));

  private ProgramExit() {}

  public static String explain(int code) {
    int signal = code - SIGNAL;
    if (signal < 1 || signal > LAST_SIGNAL) {
      return code == 0 ? "The program ended" : "The program failed with exit code " + code;
    }
    return "The program was killed by "
        + SIGNALS.getOrDefault(signal, "signal " + signal)
        + " (exit code "
        + code
        + ")";
  }
}
