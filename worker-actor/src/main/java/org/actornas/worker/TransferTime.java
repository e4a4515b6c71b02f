package org.actornas.worker;

import java.time.Duration;

/**
 * Measures how long a worker waits for the store of weights. Times are nanoseconds from a monotonic
 * clock.
 */
final class TransferTime {
  private long request = -1;
  private long sent;
  private long waited;

  /** Notes a pull or a push. An earlier request that is still open no longer counts. */
  void asked(long request, long now) {
    this.request = request;
    this.sent = now;
  }

  void answered(long request, long now) {
    if (request == this.request) {
      waited += now - sent;
      this.request = -1;
    }
  }

  /** Adds the time in which the engine has moved weights to its device and back. */
  void add(Duration moving) {
    waited += moving.toNanos();
  }

  /** Returns the time since the last call. */
  Duration take() {
    Duration time = Duration.ofNanos(waited);
    waited = 0;
    return time;
  }
}
