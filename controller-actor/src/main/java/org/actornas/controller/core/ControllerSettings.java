package org.actornas.controller.core;

import java.time.Duration;
import java.util.Optional;
import org.actornas.controller.lease.LeaseDesk;
import org.actornas.controller.schedule.ScheduleLog;
import org.actornas.controller.schedule.SearchSchedule;
import org.actornas.controller.task.Subject;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.strategies.proposal.Distinct;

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
   * When a search is saved.
   *
   * @param interval the time between checkpoints. A checkpoint is also saved after each epoch
   * @param maxAge how old the last checkpoint may become while new ones fail. Beyond this age,
   *     leasing stops
   */
  public record Checkpoints(Duration interval, Duration maxAge) {}

  /** Creates the schedule of a new search. */
  public SearchSchedule newSchedule(ScheduleLog log) {
    return new SearchSchedule(search, usesMemory, rewardEntropyWeight, subject, distinct, log);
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
