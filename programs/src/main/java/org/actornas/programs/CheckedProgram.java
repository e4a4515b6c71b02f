package org.actornas.programs;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.actornas.programs.command.ProgramMissingException;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.protocol.work.Report;

/**
 * Keeps a resumed search from spending its evaluations on a program that no longer works, for
 * example because its files have moved. If the first evaluation fails, this class tries an
 * architecture that succeeded before the resume. If that fails too, the failure is not a result.
 */
public final class CheckedProgram implements EvaluationMethod {
  private static final Duration MARGIN = Duration.ofSeconds(2);

  private final Program program;
  private final Supplier<Optional<String>> succeeded;
  private final AtomicBoolean works;
  private final LongSupplier nanoTime;

  /**
   * @param succeeded supplies the JSON of an architecture that has a result; empty if there is none
   * @param works whether the program is known to work. All workers share this flag
   * @param nanoTime a monotonic clock
   */
  public CheckedProgram(
      Program program,
      Supplier<Optional<String>> succeeded,
      AtomicBoolean works,
      LongSupplier nanoTime) {
    this.program = program;
    this.succeeded = succeeded;
    this.works = works;
    this.nanoTime = nanoTime;
  }

  /**
   * {@inheritDoc}
   *
   * @throws ProgramMissingException if the program no longer works
   */
  @Override
  public Report run(String name, String architectureJson, StepListener steps) {
    long started = nanoTime.getAsLong();
    Report result = program.run(name, architectureJson, steps);
    if (!result.hasFailed()) {
      works.set(true);
    } else if (!works.get() && !result.isInvalid() && result.timeout().isEmpty()) {
      // A program that lacks something fails as quickly for any architecture.
      Duration limit = Duration.ofNanos(2 * (nanoTime.getAsLong() - started)).plus(MARGIN);
      succeeded.get().ifPresent(json -> check(name, json, limit));
    }
    return result;
  }

  private void check(String name, String json, Duration limit) {
    Report result = program.runBriefly(name, json, limit);
    if (result.hasFailed() && result.timeout().isEmpty()) {
      throw new ProgramMissingException(
          "The program now fails even for an architecture that succeeded before the resume, so the failure does not count. %s Remove the cause, or resume the search in the folder that has the program's files."
              .formatted(result.failure()));
    }
    works.set(true);
  }

  @Override
  public void close() {
    program.close();
  }

  @Override
  public String code() {
    return program.code();
  }
}
