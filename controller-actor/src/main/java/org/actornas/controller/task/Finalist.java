package org.actornas.controller.task;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.TrainingFacts;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.Variant;

/**
 * A model in the finals, or a candidate before its retraining.
 *
 * @param trial its latest result; at first, that of the candidate under the shared weights
 * @param yardstick whether the result is compared with it. The problem's standard model ignores the
 *     trial's architecture
 * @param restarts how often it has diverged
 * @param done the minibatches since its last start
 * @param variant empty if it has the settings of the configuration
 * @param bracket its place along the front, from 0. It competes only there
 * @param leader the best value in its bracket after the last round in which it took part
 * @param secondsPerStep NaN unless it has just been {@link #timed}
 */
public record Finalist(
    Trial trial,
    boolean yardstick,
    int restarts,
    long done,
    Optional<Variant> variant,
    int bracket,
    OptionalDouble leader,
    double secondsPerStep) {

  public static Finalist entering(Trial candidate, boolean yardstick, Optional<Variant> variant) {
    return new Finalist(
        variant.map(one -> candidate.shortened(one.decisions())).orElse(candidate),
        yardstick,
        0,
        0,
        variant,
        0,
        OptionalDouble.empty(),
        Double.NaN);
  }

  public Finalist in(int place) {
    return new Finalist(trial, yardstick, restarts, done, variant, place, leader, secondsPerStep);
  }

  public Finalist as(Optional<Variant> other) {
    return new Finalist(trial, yardstick, restarts, done, other, bracket, leader, secondsPerStep);
  }

  public Finalist ledBy(double value) {
    return new Finalist(
        trial,
        yardstick,
        restarts,
        done,
        variant,
        bracket,
        OptionalDouble.of(value),
        secondsPerStep);
  }

  public Finalist trained(Trial result, long minibatches) {
    return new Finalist(
        result, yardstick, restarts, minibatches, variant, bracket, leader, Double.NaN);
  }

  public Finalist restarted(Trial result) {
    return new Finalist(
        result, yardstick, restarts + 1, 0, variant, bracket, leader, secondsPerStep);
  }

  /** Returns a model that has shown its speed, and begins anew. */
  public Finalist timed(double seconds) {
    Trial begun = trial.with(Report.of(trial.reward(), trial.result().numbers()));
    return new Finalist(begun, yardstick, restarts, 0, variant, bracket, leader, seconds);
  }

  /** What its latest lease has shown. */
  public TrainingFacts facts() {
    return trial.result().training();
  }

  /** Whether both are the same model, at any point of its training. */
  public boolean is(Finalist other) {
    return number() == other.number() && variant.equals(other.variant);
  }

  public List<Report.NamedNumber> settings() {
    return variant.map(Variant::settings).orElse(List.of());
  }

  /** The number of the candidate; -1 for the yardstick. */
  public long number() {
    return yardstick ? -1 : trial.step();
  }

  /** A name that no other model of the finals has, such as 12, 12.3 or yardstick. */
  public String name() {
    return (yardstick ? "yardstick" : Long.toString(number()))
        + variant.filter(one -> one.number() > 0).map(one -> "." + one.number()).orElse("");
  }

  /** The beginning of the names of all its trainings. */
  public String prefix() {
    return Work.TrainModel.PREFIX
        + trial.epoch()
        + "-"
        + (number() + 1)
        + "-"
        + variant.map(one -> one.number() + "-").orElse("");
  }

  /** The name of its training since the last restart. */
  public String training() {
    return prefix() + restarts;
  }

  /** The name of its latest saved state. */
  public String state() {
    return Work.TrainModel.state(training(), done);
  }

  /**
   * Whether the finals go on without it if the workers keep failing at it. Otherwise the search
   * fails, so that it can be resumed with the training that is done.
   */
  public boolean isDispensable() {
    return yardstick || done == 0;
  }

  public boolean hasGivenUp() {
    return restarts > Work.TrainModel.MAX_RESTARTS || trial.result().hasFailed();
  }

  public Work.TrainModel work(long until, long total) {
    return new Work.TrainModel(
        List.of(trial.architecture()),
        training(),
        yardstick,
        restarts,
        done,
        until,
        total,
        settings());
  }

  /** Groups models by their brackets, in the order of the front. */
  public static Collection<List<Finalist>> byBracket(Stream<Finalist> finalists) {
    return finalists
        .collect(Collectors.groupingBy(Finalist::bracket, TreeMap::new, Collectors.toList()))
        .values();
  }
}
