package org.actornas.search.problem;

import java.util.function.IntConsumer;
import org.actornas.protocol.log.LogEvent;
import org.actornas.search.logging.RunLogging;
import org.actornas.tensorflow.ProcessEnd;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halts the process when it runs out of memory. Skips cleanup, which would itself need memory.
 * Other workers take over the process's tasks, or the search is resumed from its last checkpoint.
 */
public final class OutOfMemoryEnd implements ProcessEnd {
  /**
   * The exit code of a killed process. A supervisor sees the same code when the kernel or the JVM
   * kills a process for lack of memory.
   */
  public static final int EXIT_CODE = 137;

  private static final Logger LOG = LoggerFactory.getLogger(OutOfMemoryEnd.class);

  private final Runnable writeLog;
  private final IntConsumer halt;

  /**
   * @param writeLog a function that writes pending log lines; must not throw
   * @param halt a function that ends the process at once with an exit code
   */
  OutOfMemoryEnd(Runnable writeLog, IntConsumer halt) {
    this.writeLog = writeLog;
    this.halt = halt;
  }

  /** Returns an instance that halts this JVM. */
  public static OutOfMemoryEnd ofThisProcess() {
    return new OutOfMemoryEnd(RunLogging::writeOut, Runtime.getRuntime()::halt);
  }

  @Override
  public void outOfMemory(String resource, Throwable failure) {
    try {
      LogEvent.MEMORY_EXHAUSTED.log(LOG, failure, resource, failure.toString(), EXIT_CODE);
      writeLog.run();
    } finally {
      // halts even if logging runs out of memory
      halt.accept(EXIT_CODE);
    }
  }
}
