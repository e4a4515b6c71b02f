package org.actornas.programs.process;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The processes that a program has started, directly or indirectly. Once a process is orphaned, the
 * operating system no longer lists it as a descendant of the program. This class finds orphans by
 * searching {@code /proc} for the program's session id or for a marker in their environment.
 * Without {@code /proc}, it asks {@code ps} for the program's process group.
 */
public final class ProcessFamily {
  /** How long a program may clean up between SIGTERM and SIGKILL. */
  static final Duration GRACE = Duration.ofSeconds(5);

  /** A time in which no machine uses up all process ids and starts again with low ones. */
  static final Duration BRIEF = Duration.ofMillis(50);

  private static final int FEW_IDS = 64;
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final int MAX_ROUNDS = 100;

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
  public static ProcessFamily create(Map<String, String> environment) {
    String value = ProcessHandle.current().pid() + " " + STARTED.incrementAndGet();
    environment.put(MARK, value);
    return new ProcessFamily(MARK + "=" + value);
  }

  /** The variable that marks these processes, with its value. */
  public String mark() {
    return mark;
  }

  /** Kills programs that were left behind by a crashed worker and its {@link Watchdog}. */
  static void killOrphans() {
    killAll(
        () ->
            ProcessHandle.allProcesses()
                .filter(process -> !process.equals(ProcessHandle.current()))
                .filter(
                    process ->
                        environment(process.pid()).stream()
                            .anyMatch(ProcessFamily::isMarkOfCrashed))
                .filter(ProcessFamily::seesOurProcesses)
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .toList());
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

  /**
   * Ends the program and all processes that it has started: first with SIGTERM, and after {@link
   * #GRACE} with SIGKILL. Waits until they have ended.
   *
   * @param progress is called while this method waits
   */
  synchronized void end(Process program, Runnable progress) {
    // Signal through handles: Process.destroy closes the streams and loses unread output.
    List<ProcessHandle> running = members(program);
    if (running.isEmpty()) {
      return;
    }
    running.forEach(ProcessHandle::destroy);
    for (long round = 0; round < GRACE.dividedBy(PAUSE); round++) {
      pause();
      progress.run();
      // a handler of the signal may have started more processes
      if (running.stream().noneMatch(ProcessFamily::runs)) {
        running = members(program);
        if (running.isEmpty()) {
          return;
        }
      }
    }
    running.forEach(ProcessHandle::destroyForcibly);
    killAll(() -> members(program));
  }

  /**
   * Whether a program that has ended within {@link #BRIEF} has certainly left no process. Linux
   * assigns ids in order, so this method reads only those since the program's. Reading all
   * processes takes longer than such a program.
   */
  public boolean hasEndedWith(Process program) {
    long checked = program.pid();
    // a process can start another one and end before it is read
    for (long last = lastId(); last != checked; last = lastId()) {
      if (last < checked || last > program.pid() + FEW_IDS) {
        return false;
      }
      while (checked < last) {
        checked++;
        if (Stat.of(checked)
            .filter(stat -> stat.session() == program.pid() || isMarked(stat, program))
            .isPresent()) {
          return false;
        }
      }
    }
    return true;
  }

  /** A process seems to have no variables while it loads a program, so such a one is read twice. */
  private boolean isMarked(Stat stat, Process program) {
    List<String> variables = environment(stat.pid());
    boolean mayBeLoading =
        variables.equals(List.of(""))
            && !stat.isZombie()
            && stat.pid() > program.pid()
            && new File("/proc/" + stat.pid() + "/exe")
                .exists(); // neither the kernel's nor another user's
    if (mayBeLoading) {
      pause();
    }
    return (mayBeLoading ? environment(stat.pid()) : variables).contains(mark);
  }

  /** The process id that was assigned last; 0 if the system does not tell. */
  private static long lastId() {
    String id = read("/proc/sys/kernel/ns_last_pid").strip();
    return id.isEmpty() ? 0 : Long.parseLong(id);
  }

  /** Looks for more after each kill, because a process can start another one just before it. */
  private static void killAll(Supplier<List<ProcessHandle>> running) {
    for (int round = 0; round < MAX_ROUNDS; round++) {
      List<ProcessHandle> found = running.get();
      if (found.isEmpty()) {
        return;
      }
      found.forEach(ProcessHandle::destroyForcibly);
      pause();
    }
  }

  /** Waits even if the thread is interrupted, because an interrupt is what ends a program early. */
  private static void pause() {
    boolean isInterrupted = Thread.interrupted();
    LockSupport.parkNanos(PAUSE.toNanos());
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Finds the running processes in one pass through {@code /proc}. */
  private List<ProcessHandle> members(Process program) {
    String[] names = new File("/proc").list();
    Optional<Stat> own = Stat.of(ProcessHandle.current().pid());
    if (names == null || own.isEmpty()) {
      return membersWithoutProc(program);
    }
    List<Stat> younger =
        Stream.of(names)
            .filter(name -> Character.isDigit(name.charAt(0)))
            .flatMap(name -> Stat.of(Long.parseLong(name)).stream())
            .filter(stat -> !stat.isZombie() && stat.started() >= own.get().started())
            .sorted(Comparator.comparingLong(Stat::started).thenComparingLong(Stat::pid))
            .toList();
    Set<Long> family = new LinkedHashSet<>();
    for (Stat stat : younger) { // parents come before their children
      if (stat.session() == program.pid()
          || family.contains(stat.parent())
          || (stat.pid() == program.pid() && program.isAlive())
          || isMarked(stat, program)) {
        family.add(stat.pid());
      }
    }
    return family.stream().flatMap(pid -> ProcessHandle.of(pid).stream()).toList();
  }

  /** Finds the program, its process group, and the descendants of both. */
  public static List<ProcessHandle> membersWithoutProc(Process program) {
    return Stream.concat(Stream.of(program.toHandle()), group(program.pid()).stream())
        .filter(ProcessHandle::isAlive)
        .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
        .distinct()
        .toList();
  }

  /** Returns the running processes of a process group; none if {@code ps} is not installed. */
  private static List<ProcessHandle> group(long id) {
    ProcessBuilder ps =
        new ProcessBuilder("ps", "-A", "-o", "pid=", "-o", "pgid=", "-o", "stat=")
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try (InputStream table = ps.start().getInputStream()) {
      return Pattern.compile("(?m)^ *(\\d+) +" + id + " +[^Z ]")
          .matcher(new String(table.readAllBytes(), StandardCharsets.ISO_8859_1))
          .results()
          .flatMap(row -> ProcessHandle.of(Long.parseLong(row.group(1))).stream())
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private static boolean runs(ProcessHandle process) {
    return process.isAlive() && Stat.of(process.pid()).filter(Stat::isZombie).isEmpty();
  }

  /**
   * What {@code /proc/PID/stat} says about a process.
   *
   * @param started the clock tick of its start
   */
  private record Stat(long pid, boolean isZombie, long parent, long session, long started) {
    /** Returns empty if the process has ended. */
    static Optional<Stat> of(long pid) {
      // "pid (name) state parent group session ...", where the name may contain anything
      String stat = read(pid, "stat");
      String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", 21);
      return fields.length < 21
          ? Optional.empty()
          : Optional.of(
              new Stat(
                  pid,
                  fields[0].equals("Z"),
                  Long.parseLong(fields[1]),
                  Long.parseLong(fields[3]),
                  Long.parseLong(fields[19])));
    }
  }

  private static List<String> environment(long pid) {
    return List.of(read(pid, "environ").split("\0"));
  }

  /** Reads a file about a process; empty if the process has ended or belongs to another user. */
  private static String read(long pid, String name) {
    return read("/proc/" + pid + "/" + name);
  }

  private static String read(String path) {
    // unlike a channel, this stream also works on an interrupted thread
    try (InputStream file = new FileInputStream(path)) {
      return new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }
}
