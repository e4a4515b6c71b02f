package org.actornas.programs.process;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A shell that ends the running program if this process is killed. The shell reads a pipe, which
 * the operating system closes when this process ends for any reason.
 */
public final class Watchdog implements AutoCloseable {
  /** Each line names the running program and its mark. An empty line says that it has ended. */
  public static final List<String> COMMAND =
      List.of(
          "/bin/sh",
          "-c",
          """
          PATH=$PATH:/usr/bin:/bin program=
          while read -r next_program next_mark; do program=$next_program mark=$next_mark; done
          [ -n "$program" ] || exit 0
          kill -s TERM -- "-$program" || kill -s TERM "$program"
          sleep %d
          kill -s KILL -- "-$program" || kill -s KILL "$program"
          for file in $(grep -lzxF "$mark" /proc/[0-9]*/environ); do
            file=${file#/proc/}
            kill -s KILL "${file%%/environ}"
          done
          """
              .formatted(ProcessFamily.GRACE.toSeconds()),
          "nas-watchdog");

  private final List<String> command;
  private @Nullable Process shell;

  /**
   * @param command {@link #COMMAND}, resolved so that the shell has a session of its own
   */
  Watchdog(List<String> command) {
    this.command = command;
  }

  /** Starts the shell unless it is running. */
  void start() throws IOException {
    if (shell == null || !shell.isAlive()) {
      shell =
          new ProcessBuilder(command)
              .directory(new File("/"))
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
    }
  }

  void watch(Process program, ProcessFamily family) {
    tell(program.pid() + " " + family.mark());
  }

  /** Says that the program and its processes have ended. */
  void release() {
    tell("");
  }

  private void tell(String line) {
    if (shell != null) {
      try {
        OutputStream pipe = shell.getOutputStream();
        pipe.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        pipe.flush();
      } catch (IOException e) {
        // Somebody has killed the shell. The next program gets a new one.
      }
    }
  }

  @Override
  public void close() {
    if (shell != null) {
      shell.destroyForcibly();
      shell = null;
    }
  }
}
