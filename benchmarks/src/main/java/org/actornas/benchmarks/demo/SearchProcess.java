package org.actornas.benchmarks.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.BenchmarkMachine;
import org.actornas.benchmarks.harness.ForkedJvm;
import org.actornas.benchmarks.harness.Result;
import org.hipparchus.stat.regression.SimpleRegression;
import org.jspecify.annotations.Nullable;

/**
 * Measures the time and the memory of a whole search with the nas command. Each second, the process
 * writes a line to memory.csv. The line contains the time in seconds, and then four sizes in MiB:
 * current and peak resident memory, and current and peak heap usage. Heap usage includes
 * uncollected garbage.
 */
public final class SearchProcess {
  private static final double MIB = 1 << 20;

  private SearchProcess() {}

  public static Result measure(@Nullable Integer epochs, Path directory)
      throws IOException, InterruptedException {
    List<String> nas = new ArrayList<>(List.of("run", "--preset", "demo", "--json"));
    if (epochs != null) {
      nas.addAll(List.of("--epochs", epochs.toString()));
    }
    String subject = "`nas " + String.join(" ", nas) + "`";
    nas.addAll(List.of("--out", directory.resolve("runs").toString()));
    Path memory = directory.resolve("memory.csv");
    Files.deleteIfExists(memory);
    List<String> lines =
        ForkedJvm.run(
            SearchProcess.class,
            Stream.concat(Stream.of(memory.toString()), nas.stream()).toList());
    JsonNode summary = new ObjectMapper().readTree(lines.get(lines.size() - 1));
    if (!summary.path("complete").asBoolean()) {
      throw new IllegalStateException("The search did not complete: " + summary);
    }
    double seconds = summary.path("elapsed_seconds").asDouble();
    double tokens = summary.path("tokens").asDouble();
    Result result =
        Result.of("A whole search", subject)
            .with("epochs", summary.path("epochs").asInt())
            .with("seconds", seconds);
    summary
        .path("phase_seconds")
        .properties()
        .forEach(phase -> result.with("of these, " + phase.getKey(), phase.getValue().asDouble()));
    result
        .with("tokens", tokens)
        .with("tokens a second", tokens / seconds)
        .with("mean perplexity", summary.path("mean_valid_perplexity").asDouble())
        .with("best perplexity", summary.path("best_valid_perplexity").asDouble());
    return withMemory(result, Files.readAllLines(memory));
  }

  private static Result withMemory(Result result, List<String> lines) {
    double[][] samples =
        lines.stream()
            .map(line -> Stream.of(line.split(",")).mapToDouble(Double::parseDouble).toArray())
            .toArray(double[][]::new);
    double[] last = samples[samples.length - 1];
    SimpleRegression growth = new SimpleRegression();
    Arrays.stream(samples, samples.length / 2, samples.length)
        .forEach(sample -> growth.addData(sample[0] / 60, sample[1]));
    return result
        .with("peak RSS MiB", last[2])
        .with("peak heap MiB", last[4])
        .with("growth of RSS in the second half, MiB a minute", growth.getSlope())
        .with("standard error of the growth", growth.getSlopeStdErr());
  }

  /**
   * Runs nas and records the memory of this process.
   *
   * @param arguments the file for memory samples, then the arguments of nas
   */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    Path file = Path.of(arguments[0]);
    Thread watch =
        new Thread(
            () -> {
              while (!Thread.currentThread().isInterrupted()) {
                sample(file);
                sleep();
              }
            },
            "memory-watch");
    watch.setDaemon(true);
    watch.start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> sample(file)));
    // by name, so that this module builds beside deploy
    Class.forName("org.actornas.deploy.command.Nas")
        .getMethod("main", String[].class)
        .invoke(null, (Object) Arrays.copyOfRange(arguments, 1, arguments.length));
  }

  private static void sleep() {
    try {
      Thread.sleep(1_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static synchronized void sample(Path file) {
    long peakHeap =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .map(MemoryPoolMXBean::getPeakUsage)
            .mapToLong(MemoryUsage::getUsed)
            .sum();
    try {
      String line =
          String.format(
              Locale.ROOT,
              "%.3f,%.3f,%.3f,%.3f,%.3f%n",
              ManagementFactory.getRuntimeMXBean().getUptime() / 1e3,
              BenchmarkMachine.residentMebibytes(),
              BenchmarkMachine.peakResidentMebibytes(),
              ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MIB,
              peakHeap / MIB);
      Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException("The memory of this process cannot be recorded.", e);
    }
  }
}
