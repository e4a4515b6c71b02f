package org.actornas.protocol.work;

import java.time.Duration;
import java.util.List;

/**
 * A task handed to one worker for a limited time. If the worker does not renew the lease in time,
 * the task is leased again, with a higher attempt number.
 *
 * @param id the identifier of the task and the attempt
 * @param timeout how long the lease lasts after it was granted or last renewed
 * @param policyVersion the number of updates that the policy had applied when it sampled the
 *     architectures
 * @param weightsVersion the minimum number of pushes that the store must have applied. A store with
 *     fewer pushes is outdated, and the worker gives the lease back
 */
public record Lease(
    LeaseId id, Duration timeout, Work work, long policyVersion, long weightsVersion) {
  /**
   * The most bytes that a lease can use for its architectures. A lease has at most 256 KiB, of
   * which 4 KiB are reserved for the rest of the lease.
   */
  public static final long MAX_BYTES = (256L << 10) - 4096;

  /** Returns this lease with a {@linkplain Work#mixing mixture}. */
  public Lease mixing(List<Double> weights) {
    return new Lease(id, timeout, work.mixing(weights), policyVersion, weightsVersion);
  }

  public long taskId() {
    return id.taskId();
  }

  /**
   * Identifies a lease.
   *
   * @param taskId the number of the task, unique in a search
   * @param attempt the attempt number, which is 1 for the task's first lease
   * @param term the leadership term of the controller that granted the lease. Controllers of later
   *     terms reject the result of the lease
   */
  public record LeaseId(long taskId, int attempt, long term) {
    @Override
    public String toString() {
      return taskId + "/" + attempt;
    }
  }
}
