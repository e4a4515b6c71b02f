package org.actornas.protocol.work;

/**
 * What a program may add to the numbers of a finalist for its comparison with others.
 *
 * @param slowness the time of its step, as a multiple of one fixed architecture's on the same
 *     worker
 * @param noise the difference in the objective that the validation data cannot tell from chance
 */
public record ComparisonHints(double slowness, double noise) {
  static final String SLOWNESS = "nas.slowness";
  static final String NOISE = "nas.noise";

  public static ComparisonHints in(Report report) {
    double slowness = report.number(SLOWNESS);
    double noise = report.number(NOISE);
    return new ComparisonHints(slowness > 0 ? slowness : 1, noise > 0 ? noise : 0);
  }
}
