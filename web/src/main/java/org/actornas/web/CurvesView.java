package org.actornas.web;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Course;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.TrialState;

/**
 * The learning curve of a trial, and those of some other trials.
 *
 * @param total the number of trials that have a curve
 */
record CurvesView(int line, int total, List<TrialCurve> curves) {
  /** More curves would hide each other. */
  private static final int OTHERS = 60;

  /** A curve, as pairs of a step and a value of the main objective. */
  record TrialCurve(int line, long step, String state, List<List<Double>> points) {}

  /** Selects the trial at a line, and others at even distances through the search. */
  static CurvesView of(RunSnapshot record, int line) {
    List<Trial> history = record.history();
    int[] lines =
        IntStream.rangeClosed(1, history.size())
            .filter(one -> !curve(history.get(one - 1)).isEmpty())
            .toArray();
    int stride = 1 + (lines.length - 1) / OTHERS;
    // a run without objectives stores a loss as a reward
    int sign = record.shown().main().goal() == record.objectives().main().goal() ? 1 : -1;
    List<TrialCurve> curves = new ArrayList<>();
    for (int i = 0; i < lines.length; i++) {
      if (i % stride == 0 || lines[i] == line) {
        Trial trial = history.get(lines[i] - 1);
        curves.add(
            new TrialCurve(
                lines[i],
                trial.step(),
                TrialState.of(trial, record).label(),
                curve(trial).stream()
                    .map(point -> List.of(point.step(), sign * point.value()))
                    .toList()));
      }
    }
    return new CurvesView(line, lines.length, curves);
  }

  private static List<Course.Point> curve(Trial trial) {
    return trial.result().course().map(Course::curve).orElse(List.of());
  }
}
