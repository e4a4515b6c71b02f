package org.actornas.cluster.hosting;

import java.nio.file.Path;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LatestModel;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.problem.SentText;
import org.actornas.transfer.TlsContexts;

/**
 * Combines the configurations of submitted searches with a node's own.
 *
 * @param own this node's configuration
 * @param name the name of this node, which users see
 * @param cores the number of CPU cores of this machine
 * @param tls the certificates for transfers of weights and files
 */
public record NodeSettings(SearchConfig own, String name, int cores, Optional<TlsContexts> tls) {
  private static final String ORIGIN = "the submitted configuration";

  public HostedRuns folder() {
    return new HostedRuns(own.run().directory().toAbsolutePath().normalize());
  }

  /**
   * Returns the settings of an accepted search on this node.
   *
   * @throws SearchFailedException if the configuration is invalid
   */
  public SearchConfig of(String run, String config) throws SearchFailedException {
    return stored(config).onNode(own, run, cores);
  }

  /** Whether a search runs a user's program, which a worker node must allow. */
  public boolean needsPermission(HostedSearch search) {
    try {
      return of(search.run(), search.config()).hasCommand();
    } catch (SearchFailedException e) {
      return false; // the search's leader reports the invalid configuration
    }
  }

  /**
   * Returns the settings of a search on this core node.
   *
   * @param texts the folder in which the search's text is unpacked, if it was sent
   */
  public SearchConfig onCore(SearchConfig search, String run, Path texts) {
    SearchConfig here = search.onNode(own, run, cores);
    return SentText.readFrom(texts, here);
  }

  /** Returns the unfinished model of a run on the core node with these settings. */
  public static LatestModel latestModel(SearchConfig own, Path run)
      throws SearchFailedException, InvalidConfigException {
    SearchConfig here =
        new NodeSettings(own, "", 1, Optional.empty())
            .onCore(
                LifeCycle.stored(run).settings(),
                String.valueOf(run.getFileName()),
                RunFile.TEXT.in(run));
    return new LatestModel(run, here.problem());
  }

  /** Reads the configuration of a new search. */
  public static ResolvedConfig submitted(String config) throws SearchFailedException {
    return resolved(new ConfigSources().text(config, ORIGIN));
  }

  /** Reads the configuration of an accepted search, without the keys of a node. */
  public static SearchConfig stored(String config) throws SearchFailedException {
    return resolved(accepted(config)).settings();
  }

  private static ResolvedConfig resolved(ConfigSources sources) throws SearchFailedException {
    try {
      return sources.resolve();
    } catch (InvalidConfigException e) {
      throw new SearchFailedException(Reason.CONFIGURATION, String.valueOf(e.getMessage()), e);
    }
  }

  /** Returns the settings of the run's config.conf, which may have been amended. */
  public static String completed(String submitted, Path folder) throws SearchFailedException {
    try {
      return accepted(submitted).continuing(RunFile.CONFIG.in(folder)).searchAsWritten();
    } catch (InvalidConfigException e) {
      throw new SearchFailedException(Reason.CONFIGURATION, String.valueOf(e.getMessage()), e);
    }
  }

  private static ConfigSources accepted(String config) {
    return new ConfigSources().accepted(config, ORIGIN);
  }
}
