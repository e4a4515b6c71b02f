package org.actornas.deploy.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.HexFormat;
import java.util.Random;

/**
 * Gives damaged bytes to a target. Each case depends only on its number, so a reported case can be
 * repeated.
 */
final class Fuzzing {
  /** Memory that a reader may allocate whatever the size of the input. */
  private static final long ALLOWANCE = 8L << 20;

  /** Memory that a reader may allocate for each byte of input. */
  private static final long PER_BYTE = 2_000;

  private final ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final Target target;

  Fuzzing(Target target) {
    this.target = target;
  }

  /** Reads the valid samples and then so many damaged ones. Returns how many were rejected. */
  int run(int cases) throws Exception {
    // A reader's first use loads classes, whose memory must not count for a case.
    for (Target.Sample sample : target.samples()) {
      target.reader().read(sample.kind(), sample.bytes());
    }
    int rejected = 0;
    for (int number = 0; number < cases; number++) {
      rejected += isRejected(number) ? 1 : 0;
    }
    return rejected;
  }

  private boolean isRejected(int number) {
    Random random = new Random(number);
    Target.Sample sample = any(random);
    byte[] bytes = new Mutation(random.nextLong()).of(sample.bytes(), any(random).bytes());
    long before = thread.getCurrentThreadAllocatedBytes();
    boolean rejected = false;
    try {
      target.reader().read(sample.kind(), bytes);
    } catch (Exception | AssertionError | StackOverflowError e) {
      if (!target.rejections().contains(e.getClass())) {
        fail(describe(number, sample, bytes), e);
      }
      rejected = true;
    }
    assertThat(thread.getCurrentThreadAllocatedBytes() - before)
        .as(() -> "bytes allocated by " + describe(number, sample, bytes))
        .isLessThan(ALLOWANCE + PER_BYTE * bytes.length);
    return rejected;
  }

  private Target.Sample any(Random random) {
    return target.samples().get(random.nextInt(target.samples().size()));
  }

  private String describe(int number, Target.Sample sample, byte[] bytes) {
    return "%s, case %d, kind '%s': %s"
        .formatted(target, number, sample.kind(), HexFormat.of().formatHex(bytes));
  }
}
