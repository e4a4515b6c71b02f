package org.actornas.deploy.command;

import org.actornas.runs.SearchFailedException;
import org.actornas.search.RunDirectory;
import org.actornas.search.SearchProgram;
import org.actornas.search.WarmStart;
import org.actornas.search.config.SearchConfig;
import org.actornas.worker.engine.Workload;

/**
 * Checks everything that could prevent a search from starting, and writes nothing. {@code nas run}
 * and {@code nas validate} share these checks, so they accept the same searches.
 */
final class SearchChecks {
  private SearchChecks() {}

  /** Checks that this machine has the devices. This check alone needs TensorFlow. */
  interface DeviceCheck {
    void require(SearchConfig settings) throws SearchFailedException;
  }

  /** Checks a search that continues in its folder. Returns its loaded problem. */
  static Workload ofResumed(SearchConfig settings, DeviceCheck devices)
      throws SearchFailedException {
    SearchProgram.require(settings);
    Workload workload = settings.problem().load();
    devices.require(settings);
    return workload;
  }

  /** Checks a search that has no folder yet. Returns its loaded problem. */
  static Workload ofNew(SearchConfig settings, DeviceCheck devices) throws SearchFailedException {
    Workload workload = ofResumed(settings, devices);
    WarmStart.require(settings);
    RunDirectory.requireCreatable(settings.run());
    return workload;
  }
}
