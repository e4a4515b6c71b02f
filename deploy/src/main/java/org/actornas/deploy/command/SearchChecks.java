package org.actornas.deploy.command;

import java.util.Optional;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.deploy.run.ConfiguredCorpus;
import org.actornas.deploy.run.RunDirectory;
import org.actornas.deploy.run.SearchFailedException;
import org.actornas.deploy.run.SearchProgram;
import org.actornas.deploy.run.WarmStart;
import org.actornas.worker.corpus.Corpus;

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

  /** Checks a search that continues in its folder. Returns its corpus, if it has one. */
  static Optional<Corpus> ofResumed(SearchConfig settings, DeviceCheck devices)
      throws SearchFailedException {
    SearchProgram.require(settings);
    Optional<Corpus> corpus = ConfiguredCorpus.loadForSearch(settings);
    devices.require(settings);
    return corpus;
  }

  /** Checks a search that has no folder yet. Returns its corpus, if it has one. */
  static Optional<Corpus> ofNew(SearchConfig settings, DeviceCheck devices)
      throws SearchFailedException {
    Optional<Corpus> corpus = ofResumed(settings, devices);
    WarmStart.require(settings);
    RunDirectory.requireCreatable(settings.run());
    return corpus;
  }
}
