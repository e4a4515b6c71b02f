package org.actornas.controller.search;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;

/**
 * The settings of a controller.
 *
 * @param search the schedule
 * @param usesMemory whether the strategy fills and reads the memory buffer
 * @param rewardEntropyWeight the weight of a cell's entropy in its reward
 * @param leases the timeouts and limits for leasing tasks to workers
 * @param checkpoints when the search is saved
 * @param distinct empty if the search evaluates whatever the strategy proposes, even again
 */
public record ControllerSettings(
    SearchSettings search,
    boolean usesMemory,
    float rewardEntropyWeight,
    Subject subject,
    LeaseDesk.Rules leases,
    Checkpoints checkpoints,
    Optional<Distinct> distinct) {

  /**
   * The settings of a search that tries each architecture in one step only.
   *
   * @param repeats how often this step evaluates the architecture
   * @param random the run's generator
   * @param isOutdated whether the settings have changed so that a failure may not occur again
   */
  public record Distinct(
      SearchSpace space, int repeats, CounterRandom random, Predicate<Report> isOutdated) {}

  /**
   * What the controller knows of the problem.
   *
   * @param starts the supernet's new cursor for each id. Only shared training asks for one
   * @param guessing the value of the objective that mere guessing reaches; empty if it is unknown
   * @param hasUsersModel whether the shared weights are those of a user's model. Its rewards have
   *     no known scale, and the user can mend its failures
   */
  public record Subject(
      Objectives objectives,
      IntFunction<StreamCursor> starts,
      OptionalDouble guessing,
      Optional<FinalsPlan> finals,
      List<StartingPoint> startWith,
      boolean hasUsersModel,
      FinalsRules finalsRules) {}

  /**
   * How the finals are held.
   *
   * @param limits shape the finals if a budget of time replaces their plan
   * @param yardstick the user's own architecture, if the problem has no standard model
   */
  public record FinalsRules(
      FinalsPlan.Limits limits, Variants variants, Optional<StartingPoint> yardstick) {
    public FinalsRules(FinalsPlan.Limits limits, Variants variants) {
      this(limits, variants, Optional.empty());
    }
  }

  /**
   * When a search is saved.
   *
   * @param interval the time between checkpoints. A checkpoint is also saved after each epoch
   * @param maxAge how old the last checkpoint may become while new ones fail. Beyond this age,
   *     leasing stops
   */
  public record Checkpoints(Duration interval, Duration maxAge) {}

  /** Creates the state of a new search. */
  public SearchState newSearch() {
    return new SearchState(search, usesMemory, rewardEntropyWeight, subject, distinct);
  }

  /** How often the controller checks leases and checkpoints. */
  public Duration tick() {
    Duration shorter =
        leases.leaseTimeout().compareTo(checkpoints.interval()) < 0
            ? leases.leaseTimeout()
            : checkpoints.interval();
    return shorter.dividedBy(4).plusMillis(1);
  }
}
