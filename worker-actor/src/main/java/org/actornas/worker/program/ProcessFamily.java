package org.actornas.worker.program;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The processes that a program has started, directly or indirectly. Once a process is orphaned, the
 * operating system no longer lists it as a descendant of the program. This class finds orphans by
 * searching {@code /proc} for the program's session id or for a marker in their environment.
 */
final class ProcessFamily {
  private static final Duration PAUSE = Duration.ofMillis(10);
  private static final int MAX_ROUNDS = 200;

  /**
   * The environment variable that marks the processes of a program. Its value has two numbers: the
   * worker's process id and the program's sequence number.
   */
  private static final String MARK = "NAS_MARK";

  private static final Pattern VARIABLE = Pattern.compile(MARK + "=(\\d{1,9}) .*");

  private static final AtomicLong STARTED = new AtomicLong();

  private final String mark;

  private ProcessFamily(String mark) {
    this.mark = mark;
  }

  /**
   * Creates the family of a program that is about to start.
   *
   * @param environment the environment of the program. This method adds the marker variable to it
   */
  static ProcessFamily create(Map<String, String> environment) {
    String value = ProcessHandle.current().pid() + " " + STARTED.incrementAndGet();
    environment.put(MARK, value);
    return new ProcessFamily(MARK + "=" + value);
  }

  /** Kills programs left behind by crashed workers. */
  static void killOrphans() {
    killAll(
        process ->
            environment(process).stream().anyMatch(ProcessFamily::isMarkOfCrashed)
                && seesOurProcesses(process));
  }

  private static boolean isMarkOfCrashed(String variable) {
    Matcher mark = VARIABLE.matcher(variable);
    return mark.matches() && ProcessHandle.of(Long.parseLong(mark.group(1))).isEmpty();
  }

  /**
   * Whether a process is in the same container as this JVM. Process ids are valid only within a
   * container.
   */
  private static boolean seesOurProcesses(ProcessHandle process) {
    try {
      return namespace(Long.toString(process.pid())).equals(namespace("self"));
    } catch (IOException e) {
      return false; // The process has ended, or it belongs to another user.
    }
  }

  private static Path namespace(String process) throws IOException {
    return Files.readSymbolicLink(Path.of("/proc", process, "ns", "pid"));
  }

  /** Kills the program and all processes that it has started. Waits until they have ended. */
  void kill(Process program) {
    List<ProcessHandle> descendants = program.descendants().toList();
    // Kill through the handle: Process.destroyForcibly closes the streams and loses unread output.
    program.toHandle().destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
    killAll(process -> belongs(process, program.pid()));
  }

  /**
   * Kills all processes that match. Then looks for more, because a process can start another one
   * just before it is killed.
   */
  private static void killAll(Predicate<ProcessHandle> belongs) {
    for (int round = 0; round < MAX_ROUNDS; round++) {
      List<ProcessHandle> found =
          ProcessHandle.allProcesses()
              .filter(process -> !process.equals(ProcessHandle.current()))
              .filter(belongs)
              .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
              .toList();
      if (found.isEmpty()) {
        return;
      }
      found.forEach(ProcessHandle::destroyForcibly);
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private boolean belongs(ProcessHandle process, long session) {
    Path folder = Path.of("/proc", Long.toString(process.pid()));
    try {
      // "pid (name) state parent group session ...", where the name may contain anything
      String stat = Files.readString(folder.resolve("stat"), StandardCharsets.ISO_8859_1);
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", 5);
      if (fields[0].equals("Z")) {
        return false;
      }
      return fields[3].equals(Long.toString(session)) || environment(process).contains(mark);
    } catch (IOException e) {
      return false; // The process has ended, or it belongs to another user.
    }
  }

  /** The environment of a process; empty if it has ended, or belongs to another user. */
  private static List<String> environment(ProcessHandle process) {
    try {
      byte[] bytes = Files.readAllBytes(Path.of("/proc", Long.toString(process.pid()), "environ"));
      return List.of(new String(bytes, StandardCharsets.UTF_8).split("\0"));
    } catch (IOException e) {
      return List.of();
    }
  }
}
