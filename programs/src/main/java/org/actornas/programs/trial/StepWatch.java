package org.actornas.programs.trial;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Report;

/**
 * Finds out whether early stopping is on although no program reaches a step at which it could be
 * stopped. It also knows the last step. The workers of a process share one instance, so that the
 * user is told once.
 */
public final class StepWatch {
  private static final int MOST_NAMES = 10;
  private static final Pattern COUNTER =
      Pattern.compile("(?i).*(step|epoch|iter|round|generation|episode).*");

  private final long firstRung;
  private final Scoring scoring;
  private final Set<String> names = new LinkedHashSet<>();
  private final Set<String> warnings = new HashSet<>();
  private final Optional<DecisionReads> reads;
  private long highest = Long.MIN_VALUE;
  private long lastStep = Long.MIN_VALUE;
  private boolean isSettled;

  /**
   * @param firstRung the first step at which a bad architecture can be stopped early; 0 disables
   *     early stopping
   */
  public StepWatch(long firstRung, Scoring scoring) {
    this(firstRung, scoring, Optional.empty());
  }

  /**
   * @param reads empty if the search need not check that each decision is read
   */
  public StepWatch(long firstRung, Scoring scoring, Optional<DecisionReads> reads) {
    this.reads = reads;
    this.scoring = scoring;
    this.firstRung = firstRung;
    this.isSettled = firstRung == 0;
  }

  Objective objective() {
    return scoring.objectives().main();
  }

  Scoring scoring() {
    return scoring;
  }

  Optional<DecisionReads> reads() {
    return reads;
  }

  long firstRung() {
    return firstRung;
  }

  public synchronized boolean isNew(String warning) {
    return warnings.add(warning);
  }

  /**
   * Notes a step of a trial. Its first one alone may be its last, at which a stop saves nothing.
   */
  synchronized void reached(long step, boolean isFirst) {
    highest = Math.max(highest, step);
    isSettled |= step == firstRung || (step > firstRung && !isFirst);
  }

  /** Whether no program had gone beyond this step when the latest one succeeded. */
  synchronized boolean isLast(long step) {
    return step == lastStep;
  }

  /** Notes the names of the numbers in a result, one of which may count the steps. */
  synchronized void printed(Report result) {
    for (Report.NamedNumber number : result.numbers()) {
      if (names.size() < MOST_NAMES && COUNTER.matcher(number.name()).matches()) {
        names.add(number.name());
      }
    }
  }

  /**
   * Returns a warning after the first successful evaluation, if nothing could be stopped so far.
   */
  synchronized Optional<String> succeeded(Report result) {
    lastStep = highest;
    if (isSettled) {
      return Optional.empty();
    }
    isSettled = true;
    printed(result);
    if (highest > firstRung) {
      return Optional.of(
          "early stopping is on, but \"%s\" came only at the last step, %d, so nothing is stopped. Report it at each step"
              .formatted(scoring.mainName(result.numbersByName()), highest));
    }
    if (highest != Long.MIN_VALUE) {
      return Optional.of(
          "early stopping begins at step %d, but the program ended at step %d, so nothing is stopped. Lower evaluation.compare-from-step"
              .formatted(firstRung, highest));
    }
    List<String> quoted = names.stream().map(name -> '"' + name + '"').toList();
    String found =
        names.contains(scoring.stepName())
            ? " Its \"%s\" is on stderr.".formatted(scoring.stepName())
            : names.isEmpty() ? "" : " It has %s instead.".formatted(String.join(", ", quoted));
    return Optional.of(
        "early stopping is on, but no result of the program has a number \"%1$s\", so nothing is stopped.%2$s Print lines like {\"%1$s\": 1, \"%3$s\": 0.5} on stdout, or set evaluation.step-name or evaluation.step-pattern. A Python function must call actornas.report with these numbers"
            .formatted(scoring.stepName(), found, scoring.mainName(Map.of())));
  }
}
