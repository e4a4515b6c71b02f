package org.actornas.controller.lease;

import java.time.Duration;
import java.util.function.Supplier;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.WorkerDescription;
import org.slf4j.Logger;

/** Logs what happens to workers and their leases. */
public record LeaseLog(Supplier<Logger> logger) {
  private void log(LogEvent event, Object... values) {
    event.log(logger.get(), values);
  }

  void workerJoined(WorkerDescription worker) {
    log(LogEvent.WORKER_JOINED, worker.id(), worker.device());
  }

  void workerLeft(String worker, int leasesLost) {
    log(LogEvent.WORKER_LEFT, worker, leasesLost);
  }

  void workerRejected(String worker, String reason) {
    log(LogEvent.WORKER_REFUSED, worker, reason);
  }

  void workerSetAside(String worker, Duration pause, String reason) {
    log(LogEvent.WORKER_SET_ASIDE, worker, pause.toSeconds(), reason);
  }

  void workerRecovered(String worker) {
    log(LogEvent.WORKER_RECOVERED, worker);
  }

  void leaseGranted(Leases.NewLease leased, String worker) {
    long task = leased.id().taskId();
    int attempt = leased.id().attempt();
    log(
        LogEvent.LEASE_GRANTED,
        task,
        attempt,
        worker,
        leased.task().kind(),
        leased.task().architectures().size());
    if (attempt > 1) {
      log(LogEvent.LEASE_REISSUED, task, attempt, worker);
    }
  }

  void leaseLost(Leases.Lost lost, String reason) {
    log(LogEvent.LEASE_LOST, lost.id().taskId(), lost.id().attempt(), lost.worker(), reason);
  }

  void leaseOvertaken(Leases.Lost lost) {
    log(LogEvent.LEASE_OVERTAKEN, lost.id().taskId(), lost.id().attempt(), lost.worker());
  }

  void resultRejected(Lease.LeaseId lease, String worker, String reason) {
    log(LogEvent.RESULT_REFUSED, lease.taskId(), lease.attempt(), worker, reason);
  }
}
