package org.actornas.benchmarks.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.TemporaryFolder;
import org.actornas.checkpoint.Disk;

/**
 * Measures how long a job takes from {@code nas submit} until two worker nodes have it, beside
 * plain copies. Each process has a folder of its own, and a heap that is smaller than the job.
 */
public final class TransferProcess {
  private static final String HEAP = "-Xmx256m";
  private static final String JOB = "job.bin";
  private static final List<String> WORKERS = List.of("a", "b");
  private static final int MOST_ROUNDS = 3;
  private static final int PORT = 27_300;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final Path folder;
  private final long bytes;
  private final List<Process> processes = new ArrayList<>();

  private TransferProcess(Path folder, long bytes) {
    this.folder = folder;
    this.bytes = bytes;
  }

  /** Measures a job of this size. */
  public static List<Result> measure(int mebibytes, int rounds) throws Exception {
    try (TemporaryFolder temporary = TemporaryFolder.create()) {
      TransferProcess cluster = new TransferProcess(temporary.path(), (long) mebibytes << 20);
      try {
        return cluster.measure(Math.min(rounds, MOST_ROUNDS));
      } finally {
        for (Process process : cluster.processes) {
          process.descendants().forEach(ProcessHandle::destroyForcibly);
          process.destroyForcibly().waitFor();
        }
      }
    }
  }

  private List<Result> measure(int rounds) throws Exception {
    writeJob();
    var unused = node("core", 0);
    unused = node("a", 4);
    Process victim = node("b", 8);
    double[] plain = new double[rounds];
    double[] calm = new double[rounds];
    double[] killed = new double[rounds];
    for (int round = 0; round < rounds; round++) {
      plain[round] = copy();
      long start = submit();
      calm[round] = secondsUntilArrival(start);
      start = submit();
      await("b has a quarter", () -> sizeOf("b", "snapshot.zip") > bytes / 4);
      victim.destroyForcibly().waitFor();
      if (sizeOf("b", "snapshot.zip") >= bytes) {
        throw new IllegalStateException("the download was over before the kill");
      }
      victim = node("b", 8);
      killed[round] = secondsUntilArrival(start);
    }
    return List.of(
        row("cp and sync, to a core's folder and from there to two others", plain, plain),
        row("nas submit", calm, plain),
        row("nas submit, with a node killed and restarted", killed, plain));
  }

  private Result row(String subject, double[] seconds, double[] plain) {
    double[] ratios = new double[seconds.length];
    Arrays.setAll(ratios, round -> seconds[round] / plain[round]);
    return Result.of("A job of %d MiB for two nodes, with %s".formatted(bytes >> 20, HEAP), subject)
        .with("seconds", seconds)
        .with("ratio to the copies", ratios);
  }

  private Path job() {
    return folder.resolve("user").resolve(JOB);
  }

  private void writeJob() throws IOException {
    Files.createDirectory(job().resolveSibling(""));
    Random random = new Random(1);
    byte[] piece = new byte[1 << 20];
    try (OutputStream out = Files.newOutputStream(job())) {
      for (long written = 0; written < bytes; written += piece.length) {
        random.nextBytes(piece);
        out.write(piece);
      }
    }
  }

  private double copy() throws Exception {
    Path copies = Files.createDirectory(folder.resolve("copies"));
    var unused = NasCommand.run("sync");
    long start = System.nanoTime();
    unused =
        NasCommand.run(
            "sh",
            "-ec",
            "cd \"$1\"; copy() { cp --reflink=never \"$1\" \"$2\"; sync \"$2\"; }; copy \"$0\" core; copy core a & copy core b; wait $!",
            job().toString(),
            copies.toString());
    double seconds = (System.nanoTime() - start) / 1e9;
    Disk.deleteAll(copies);
    return seconds;
  }

  /** Starts a node, and waits until it is a member of the cluster. */
  private Process node(String name, int offset) throws Exception {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "node", "--role=" + (offset == 0 ? "core" : "worker"), "--set=workers.count=1"));
    Stream.of(
            "name=" + name,
            "port=" + (PORT + offset),
            "http.port=" + (PORT + offset + 1),
            "weights-port=" + (PORT + offset + 2),
            "seeds=127.0.0.1:" + PORT,
            "allow-programs=true")
        .forEach(setting -> arguments.add("--set=cluster." + setting));
    Process node = start(name, arguments);
    await(name + " joins", () -> Files.readString(output(name)).contains("node-joined"));
    return node;
  }

  private Path output(String home) {
    return folder.resolve(home + ".out");
  }

  private Process start(String home, List<String> arguments) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(Stream.of(NasCommand.OWN), arguments.stream()).toList())
            .directory(Files.createDirectories(folder.resolve(home)).toFile())
            .redirectErrorStream(true)
            .redirectOutput(output(home).toFile());
    builder.environment().put("NAS_JAVA_OPTS", HEAP);
    builder.environment().put("NAS_CORE", "http://127.0.0.1:" + (PORT + 1));
    Process process = builder.start();
    processes.add(process);
    return process;
  }

  private void nas(String... arguments) throws Exception {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--token-file=" + folder.resolve("core/cluster/http-token"));
    if (start("user", all).waitFor() != 0) {
      throw new IllegalStateException(Files.readString(output("user")));
    }
  }

  /** Returns the moment before the command. */
  private long submit() throws Exception {
    long start = System.nanoTime();
    nas(
        "submit",
        "--run-id=job",
        "--strategy=random",
        "--set=search-space.decisions=[{name=x, min=1, max=1000}]",
        "--set=evaluation.kind=command",
        "--set=evaluation.command=[sleep, 600]",
        "--set=evaluation.data=[%s]".formatted(JOB));
    return start;
  }

  /** Also compares the copies with the job, and checks that deleting the run leaves none. */
  private double secondsUntilArrival(long start) throws Exception {
    await("both have the job", () -> WORKERS.stream().allMatch(node -> arrived(node).isPresent()));
    double seconds = (System.nanoTime() - start) / 1e9;
    for (String node : WORKERS) {
      if (Files.mismatch(job(), arrived(node).orElseThrow()) >= 0) {
        throw new IllegalStateException(node + " has another job");
      }
    }
    nas("stop", "job");
    nas("rm", "job", "--yes");
    await(
        "all copies are deleted",
        () ->
            Stream.of("core", "a", "b")
                .flatMap(this::files)
                .noneMatch(file -> file.toFile().length() > bytes / 8));
    return seconds;
  }

  /** The job as a node's program sees it, which is a link in the copy of the code. */
  private Optional<Path> arrived(String node) {
    return files(node).filter(file -> file.endsWith("user/" + JOB)).findAny();
  }

  private long sizeOf(String node, String name) {
    return files(node)
        .filter(file -> file.endsWith(name))
        .mapToLong(file -> file.toFile().length())
        .sum();
  }

  private Stream<Path> files(String node) {
    Path runs = folder.resolve(node).resolve("runs");
    while (Files.exists(runs)) {
      try (Stream<Path> all = Files.walk(runs)) {
        return all.toList().stream();
      } catch (IOException | UncheckedIOException e) {
        Thread.onSpinWait(); // the node has just deleted a file
      }
    }
    return Stream.empty();
  }

  private static void await(String what, Callable<Boolean> condition) throws Exception {
    long start = System.nanoTime();
    while (!condition.call()) {
      if (System.nanoTime() - start > PATIENCE.toNanos()) {
        throw new IllegalStateException("it never happened that " + what);
      }
      Thread.sleep(50);
    }
  }
}
