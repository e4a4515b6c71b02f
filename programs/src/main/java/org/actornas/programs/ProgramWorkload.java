package org.actornas.programs;

import java.util.function.Function;
import java.util.function.LongSupplier;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.programs.trial.ProgramEngine;
import org.actornas.programs.trial.StepWatch;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Workload;

/**
 * Lets a program or a Java method evaluate each architecture.
 *
 * @param methods opens the method of a worker. It must advance the seat's counter at least once a
 *     second during an evaluation
 * @param input returns the JSON that the method gets for an architecture
 * @param millis the wall clock
 * @param nanos a monotonic clock
 */
public record ProgramWorkload(
    Function<Seat, EvaluationMethod> methods,
    Function<Architecture, String> input,
    StepWatch steps,
    LongSupplier millis,
    LongSupplier nanos)
    implements Workload {
  @Override
  public Engine engine(Seat seat) {
    return new ProgramEngine(methods.apply(seat), input, steps, millis, nanos);
  }
}
