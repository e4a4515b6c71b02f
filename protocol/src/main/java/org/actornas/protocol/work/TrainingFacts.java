package org.actornas.protocol.work;

import java.util.List;

/**
 * What a report of a finalist says about its training. Users see none of it among the numbers.
 *
 * @param kept the minibatches of the best weights, which the report is about; -1 for the last ones
 * @param overfits whether more training promises no better weights
 * @param slowness the time of a step, as a multiple of one fixed architecture's on the same worker
 * @param hasLearned false if the program says that the model is still close to chance
 */
public record TrainingFacts(long kept, boolean overfits, double slowness, boolean hasLearned) {
  static final TrainingFacts UNKNOWN = new TrainingFacts(-1, false, 1, true);

  // A program's answer has these facts as numbers.
  private static final String KEPT = "nas.kept_minibatches";
  private static final String OVERFITS = "nas.overfits";
  private static final String SLOWNESS = "nas.slowness";
  private static final String LEARNED = "nas.learned";
  static final List<String> NAMES = List.of(KEPT, OVERFITS, SLOWNESS, LEARNED);

  static TrainingFacts among(Report report) {
    return new TrainingFacts(
        report.number(KEPT) >= 0 ? (long) report.number(KEPT) : -1,
        report.number(OVERFITS) == 1,
        report.number(SLOWNESS) > 0 ? report.number(SLOWNESS) : 1,
        report.number(LEARNED) != 0);
  }

  public TrainingFacts keeping(long minibatches, boolean isOverfitted) {
    return new TrainingFacts(minibatches, isOverfitted, slowness, hasLearned);
  }
}
