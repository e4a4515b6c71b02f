package org.actornas.controller.scaling;

import java.util.function.Supplier;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.trial.NumberText;
import org.actornas.protocol.work.DataParallel;
import org.slf4j.Logger;

/** Logs how a search uses its workers. */
public record ScalingLog(Supplier<Logger> logger) {
  private void log(LogEvent event, Object... values) {
    event.log(logger.get(), values);
  }

  void leasesResized(int epoch, int minibatches) {
    log(LogEvent.LEASES_RESIZED, epoch, minibatches);
  }

  void teamsResized(int workers) {
    log(LogEvent.TEAMS_RESIZED, workers);
  }

  void averagingChanged(int period) {
    log(
        LogEvent.AVERAGING_CHANGED,
        period == DataParallel.EVERY_STEP ? "gradients" : "weights",
        period);
  }

  void workerSlow(String worker, double slowness, boolean sitsOut) {
    log(
        LogEvent.WORKER_SLOW,
        worker,
        Math.rint(10 * slowness) / 10,
        sitsOut
            ? "it sits out, and is tried again later"
            : "the others wait for it, so that the search can be repeated");
  }

  void epochLimited(int epoch, Limit limit) {
    log(
        LogEvent.EPOCH_LIMITED,
        epoch,
        limit.cause().label(),
        NumberText.roundedToFourDigits(limit.computing()));
  }
}
