package org.actornas.protocol.work;

import java.util.List;

/**
 * How the evaluation by a program or a Java method went.
 *
 * @param startMillis when it began, since 1970 by the worker's clock
 * @param curve the main objective at some of the reported steps, in their order
 */
public record Course(long startMillis, double seconds, List<Point> curve) {

  public Course {
    curve = List.copyOf(curve);
  }

  public record Point(double step, double value) {}
}
