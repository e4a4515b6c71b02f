package org.actornas.runs.plan;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.actornas.protocol.log.Labelled;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/**
 * What ends a search besides its epochs. When one part is reached, no further trial starts, and the
 * running ones finish. With shared weights, the epoch ends and the finals follow, within the time.
 *
 * @param evaluations the number of trials; 0 for any number. The repeats of a step count as one
 * @param time summed over all processes that have led the search; 0 for any time
 * @param target the value of the main objective that is good enough
 * @param replacesEpochs whether the search has as many epochs as the budget needs
 * @param patience the number of trials in a row without an improvement; 0 for any number
 * @param confirmations the number of last trials that repeat the best architectures
 */
public record Budget(
    int evaluations,
    Duration time,
    OptionalDouble target,
    boolean replacesEpochs,
    int patience,
    int confirmations) {

  public static final Budget NONE = new Budget(0, Duration.ZERO, OptionalDouble.empty(), false);

  public Budget(int evaluations, Duration time, OptionalDouble target, boolean replacesEpochs) {
    this(evaluations, time, target, replacesEpochs, 0, 0);
  }

  /** A part of a budget. Its label is the name of its key and of its option. */
  public enum Part implements Labelled {
    EVALUATIONS,
    TIME,
    TARGET,
    PATIENCE
  }

  /** The time for a search whose text must be read first. It keeps at least half. */
  public static Duration timeAfterReading(Duration whole, Duration reading) {
    return Collections.max(List.of(whole.minus(reading), whole.dividedBy(2)));
  }

  /** The parts that are set. */
  public List<Part> parts() {
    return Stream.of(Part.values()).filter(this::has).toList();
  }

  public boolean has(Part part) {
    return switch (part) {
      case EVALUATIONS -> evaluations > 0;
      case TIME -> !time.isZero();
      case TARGET -> target.isPresent();
      case PATIENCE -> patience > 0;
    };
  }

  /** Returns the part that a search has reached. Every search gets at least one trial. */
  public Optional<Part> reached(
      long trials, Duration spent, Optional<Trial> best, Objectives objectives) {
    if (best.filter(trial -> meetsTarget(trial.result(), objectives)).isPresent()) {
      return Optional.of(Part.TARGET);
    } else if (has(Part.EVALUATIONS) && trials >= evaluations) {
      return Optional.of(Part.EVALUATIONS);
    }
    return has(Part.TIME) && trials > 0 && spent.compareTo(time) >= 0
        ? Optional.of(Part.TIME)
        : Optional.empty();
  }

  public boolean meetsTarget(Report report, Objectives objectives) {
    if (target.isEmpty() || !objectives.accepts(report)) {
      return false;
    }
    Objective main = objectives.main();
    double loss = report.number("loss");
    return (main.measuresReward() && loss == -report.reward())
        ? loss <= target.getAsDouble()
        : main.cost(main.of(report)) <= main.cost(target.getAsDouble());
  }

  /** The value of a part that is set, as people see it. */
  public String text(Part part) {
    return switch (part) {
      case EVALUATIONS -> Integer.toString(evaluations);
      case TIME -> time.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
      case TARGET -> Double.toString(target.orElseThrow());
      case PATIENCE -> Integer.toString(patience);
    };
  }
}
