package org.actornas.protocol.work;

import java.util.List;

/**
 * How the evaluation by a program or a Java method went.
 *
 * @param startMillis when it began, since 1970 by the worker's clock
 * @param curve the main objective at some of the reported steps, in their order
 * @param code the version of the user's code; empty if it is unknown
 */
public record Course(
    long startMillis, double seconds, List<Point> curve, String code, Remarks remarks) {
  public Course {
    curve = List.copyOf(curve);
  }

  public Course(long startMillis, double seconds, List<Point> curve, String code) {
    this(startMillis, seconds, curve, code, Remarks.NONE);
  }

  public Course with(Remarks other) {
    return new Course(startMillis, seconds, curve, code, other);
  }

  public record Point(double step, double value) {}

  /** The course of a trial that is not timed, because it is one part of a task. */
  public static Course untimed(String code) {
    return new Course(0, 0, List.of(), code);
  }
}
