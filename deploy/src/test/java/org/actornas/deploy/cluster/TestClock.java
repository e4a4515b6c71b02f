package org.actornas.deploy.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * An adjustable wall clock for child processes. Monotonic clocks, such as {@link System#nanoTime},
 * are not affected.
 */
final class TestClock {
  private final Path offset;

  private TestClock(Path offset) {
    this.offset = offset;
  }

  /** Creates a clock set to the current time. Skips the test if faketime is not installed. */
  static TestClock in(Path folder) throws IOException, InterruptedException {
    try (SystemCommands commands = new SystemCommands()) {
      assumeTrue(
          commands.permits("faketime", "--version"),
          () -> "the clock cannot be set here: " + commands.refusal());
    }
    TestClock clock = new TestClock(folder.resolve("clock"));
    clock.setBack(Duration.ZERO);
    return clock;
  }

  void setBack(Duration time) throws IOException {
    Files.writeString(offset, "-" + time.toSeconds());
  }

  /** Returns the prefix of a command that uses this clock. */
  List<String> prefix() {
    return List.of(
        "env",
        // preloads the library directly, because the faketime command would fork
        "LD_PRELOAD=/usr/$LIB/faketime/libfaketime.so.1",
        "FAKETIME_DONT_FAKE_MONOTONIC=1",
        "FAKETIME_FORCE_MONOTONIC_FIX=0", // otherwise timed waits in the JVM return at once
        "FAKETIME_CACHE_DURATION=1",
        "FAKETIME_TIMESTAMP_FILE=" + offset);
  }
}
