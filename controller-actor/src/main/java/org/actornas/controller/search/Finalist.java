package org.actornas.controller.search;

import java.util.List;
import java.util.Optional;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.Variant;

/**
 * A model in the finals, or a candidate before its retraining.
 *
 * @param trial its latest result; at first, that of the candidate under the shared weights
 * @param yardstick whether this is the problem's standard model. Then only the trial's epoch and
 *     result apply
 * @param restarts how often it has diverged
 * @param done the minibatches since its last start
 * @param variant empty if it has the settings of the configuration
 */
public record Finalist(
    Trial trial, boolean yardstick, int restarts, long done, Optional<Variant> variant) {
  static Finalist entering(Trial candidate, boolean yardstick, Optional<Variant> variant) {
    return new Finalist(
        variant.map(one -> candidate.shortened(one.decisions())).orElse(candidate),
        yardstick,
        0,
        0,
        variant);
  }

  Finalist trained(Trial result, long minibatches) {
    return new Finalist(result, yardstick, restarts, minibatches, variant);
  }

  Finalist restarted(Trial result) {
    return new Finalist(result, yardstick, restarts + 1, 0, variant);
  }

  /** Whether both are the same model, at any point of its training. */
  boolean is(Finalist other) {
    return number() == other.number() && variant.equals(other.variant);
  }

  List<Report.NamedNumber> settings() {
    return variant.map(Variant::settings).orElse(List.of());
  }

  /** The number of the candidate; -1 for the yardstick. */
  long number() {
    return yardstick ? -1 : trial.step();
  }

  /** The beginning of the names of all its trainings. */
  String prefix() {
    return Work.TrainFromScratch.PREFIX
        + trial.epoch()
        + "-"
        + (number() + 1)
        + "-"
        + variant.map(one -> one.number() + "-").orElse("");
  }

  /** The name of its latest saved state. */
  public String state() {
    return Work.TrainFromScratch.state(prefix() + restarts, done);
  }

  /**
   * Whether the finals go on without it if the workers keep failing at it. Otherwise the search
   * fails, so that it can be resumed with the training that is done.
   */
  boolean isDispensable() {
    return yardstick || done == 0;
  }

  boolean hasGivenUp() {
    return restarts > Work.TrainFromScratch.MAX_RESTARTS || trial.result().hasFailed();
  }

  Work.TrainFromScratch work(long until, long total) {
    return new Work.TrainFromScratch(
        List.of(trial.architecture()),
        prefix() + restarts,
        yardstick,
        restarts,
        done,
        until,
        total,
        settings());
  }
}
