package org.actornas.deploy.command;

import org.actornas.cluster.client.ClusterException;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.UnreadableRunException;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.evidence.IncomparableRunsException;
import org.actornas.search.problem.OutOfMemoryEnd;
import org.actornas.tensorflow.NativeCache;

/** The exit codes of the process. Scripts rely on them. */
public enum ExitCode {
  /** The command succeeded. */
  OK(0),
  /** An unexpected error. The details are written to a file. */
  UNEXPECTED(1),
  /** The command line is wrong. */
  USAGE(2),
  /** The configuration is wrong, or does not fit this machine. */
  CONFIGURATION(3),
  /** The corpus is missing or unusable. */
  CORPUS(4),
  /** The search, or the training from scratch, failed. */
  SEARCH_FAILED(5),
  /** {@code nas doctor} or {@code nas shrink} found that this machine cannot run a search. */
  UNFIT_MACHINE(6),
  /** A file of a run is missing or damaged. */
  UNREADABLE_RUN(7),
  /** {@code nas export}: the format cannot express the cell. */
  UNREPRESENTABLE(8),
  /** {@code nas node}: the cluster removed this core node; start it again. */
  NODE_REMOVED(9),
  /** No node of a cluster answers. */
  CLUSTER_UNREACHABLE(10),
  /** The cluster rejected the request. */
  CLUSTER_REJECTED(11),
  /** {@code nas submit --wait}: a user stopped the search. */
  SEARCH_STOPPED(12),
  /**
   * The search has ended, but no result meets its constraints, or the model of {@code nas shrink}
   * is ruined. The run has the closest one.
   */
  CONSTRAINTS_MISSED(13),
  /** The core node has another version than this command. */
  OTHER_VERSION(14),
  /** The terminal was closed (SIGHUP). The command saved its state before it ended. */
  HUNG_UP(129),
  /** The user pressed Ctrl-C (SIGINT). The command saved its state before it ended. */
  INTERRUPTED(130),
  /**
   * The process ran out of memory. A process killed by the kernel's OOM killer has the same code.
   */
  OUT_OF_MEMORY(OutOfMemoryEnd.EXIT_CODE),
  /** The process received SIGTERM. The command saved its state before it ended. */
  TERMINATED(143);

  private final int code;

  ExitCode(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  static ExitCode of(Exception failure) {
    return switch (failure) {
      case CommandException ended -> ended.exitCode();
      case IncomparableRunsException _ -> USAGE;
      case UnreadableRunException _ -> UNREADABLE_RUN;
      case InvalidConfigException _, NativeCache.UnusableCacheException _ -> CONFIGURATION;
      case ClusterException cluster ->
          switch (cluster.reason()) {
            case UNREACHABLE -> CLUSTER_UNREACHABLE;
            case REJECTED -> CLUSTER_REJECTED;
            case OTHER_VERSION -> OTHER_VERSION;
          };
      case SearchFailedException search ->
          switch (search.reason()) {
            case CONFIGURATION, COMPLETE -> CONFIGURATION;
            case FIXED_SETTING -> USAGE;
            case CORPUS -> CORPUS;
            case FILES -> UNREADABLE_RUN;
            case SEARCH -> SEARCH_FAILED;
          };
      default -> UNEXPECTED;
    };
  }
}
