package org.actornas.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A snapshot of the machine's cumulative CPU time. The difference between two snapshots shows how
 * much other processes disturbed a measurement.
 *
 * @param total the time since the machine started, in ticks, summed over all processors. A tick is
 *     1/100 of a second
 * @param idle the idle ticks, excluding time stolen by a hypervisor
 * @param own the processor time of this process and of its running descendants
 */
record CpuUse(long total, long idle, Duration own) {
  private static final double TICKS_PER_SECOND = 100;

  static CpuUse now() throws IOException {
    // Format: cpu user nice system idle iowait irq softirq steal guest guest_nice.
    // The guest fields are skipped, because user and nice already include them.
    String[] words = Files.readAllLines(Path.of("/proc/stat")).get(0).split("\\s+");
    long[] ticks = Stream.of(words).skip(1).limit(8).mapToLong(Long::parseLong).toArray();
    Duration own =
        Stream.concat(Stream.of(ProcessHandle.current()), ProcessHandle.current().descendants())
            .map(process -> process.info().totalCpuDuration().orElse(Duration.ZERO))
            .reduce(Duration.ZERO, Duration::plus);
    return new CpuUse(LongStream.of(ticks).sum(), ticks[3] + ticks[4], own);
  }

  /**
   * The fraction of CPU capacity, 0 to 1, that other processes have used since an earlier snapshot.
   */
  double othersSince(CpuUse then) {
    double ownTicks = own.minus(then.own).toNanos() / 1e9 * TICKS_PER_SECOND;
    double others = (total - idle) - (then.total - then.idle) - ownTicks;
    return total == then.total ? 0 : Math.max(0, others / (total - then.total));
  }
}
