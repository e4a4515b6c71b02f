package org.actornas.benchmarks.supernet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.actornas.benchmarks.harness.BenchmarkMachine;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.actornas.benchmarks.harness.TemporaryFolder;

/** Measures the peak resident memory of each process of a search with 1 GiB of weights. */
public final class SupernetMemory {
  private static final int LAYER_MEBIBYTES = 64;

  /** Without a limit, the machine's memory decides how much garbage Java keeps. */
  private static final String HEAP = "-Xmx3500m";

  /** The peaks of a process and of its largest descendant, in MiB. */
  private record Peaks(double own, double descendant) {}

  private SupernetMemory() {}

  public static void measure(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    int layers = jobs.smoke() ? 1 : 16;
    double plain = watch(jobs, "plain", SupernetJobs.python("large.py", layers, "plain")).own();
    results.accept(row("plain PyTorch", plain, plain, layers));
    List<String> search =
        SupernetJobs.search(
            SupernetJobs.PEERS.resolve("large.conf"),
            SupernetJobs.python("large.py", layers, "nas"));
    // the run takes several GiB of the disk
    try (TemporaryFolder temporary = TemporaryFolder.create()) {
      List<String> command = new ArrayList<>(List.of("env", "NAS_JAVA_OPTS=" + HEAP));
      command.addAll(new SupernetJobs(temporary.path(), jobs.smoke()).nas("memory", search));
      Peaks ours = watch(jobs, "memory", command);
      results.accept(row("the program", ours.descendant(), plain, layers));
      results.accept(row("nas run, with store and worker, " + HEAP, ours.own(), plain, layers));
    }
  }

  private static Peaks watch(SupernetJobs jobs, String job, List<String> command)
      throws IOException, InterruptedException {
    Process process = jobs.start(job, command);
    double own = 0;
    double descendant = 0;
    while (!process.waitFor(100, TimeUnit.MILLISECONDS)) {
      own = Math.max(own, BenchmarkMachine.peakResidentMebibytes(process.toHandle()));
      descendant =
          process
              .descendants()
              .mapToDouble(BenchmarkMachine::peakResidentMebibytes)
              .reduce(descendant, Math::max);
    }
    jobs.await(job, process);
    return new Peaks(own, descendant);
  }

  private static Result row(String subject, double peak, double plain, int layers) {
    int weights = layers * LAYER_MEBIBYTES;
    return Result.of("Memory for a supernet of %d MiB".formatted(weights), subject)
        .with("peak RSS, MiB", peak)
        .with("copies of the weights", peak / weights)
        .with("ratio to plain PyTorch", peak / plain);
  }
}
