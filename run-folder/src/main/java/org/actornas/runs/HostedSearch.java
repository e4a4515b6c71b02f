package org.actornas.runs;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import org.actornas.checkpoint.Sha256;
import org.actornas.protocol.cluster.SearchStage;

/**
 * The state of a search on a cluster, as {@link SearchBook} saves it.
 *
 * @param version the version of the file's format, {@value #VERSION}
 * @param run the name of the search
 * @param stage the stage of the search. Until the search ends, this is {@link SearchStage#RUNNING},
 *     {@link SearchStage#PAUSED} or, only in the file, {@link SearchStage#QUEUED}
 * @param priority the queue priority. Searches with a higher priority run first
 * @param weight the search's relative share of the devices. A search with weight 2 gets twice as
 *     many devices as one with weight 1
 * @param accepted the time of the submission, UTC, ISO 8601
 * @param config the submitted HOCON
 * @param stop why the user stopped the search; empty if not stopped
 * @param message a summary of the result; empty until the search ends
 * @param submitter the user and the address that have submitted the search; empty if unknown
 */
public record HostedSearch(
    int version,
    String run,
    SearchStage stage,
    int priority,
    int weight,
    String accepted,
    String config,
    String stop,
    String message,
    String submitter) {
  public static final int VERSION = 3;

  /**
   * The queue order: highest priority first, then earliest submission. Paused searches come last.
   */
  public static final Comparator<HostedSearch> TURN =
      Comparator.comparing((HostedSearch search) -> search.stage() == SearchStage.PAUSED)
          .thenComparing(HostedSearch::priority, Comparator.reverseOrder())
          .thenComparing(HostedSearch::accepted)
          .thenComparing(HostedSearch::run);

  /** Returns a new search with weight 1. */
  public static HostedSearch accepted(String run, int priority, String accepted, String config) {
    return new HostedSearch(
        VERSION, run, SearchStage.RUNNING, priority, 1, accepted, config, "", "", "");
  }

  /** A file name that tells this run from a deleted one of the same name. */
  public String identity() {
    return run + "-" + Sha256.brief(accepted.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the name of the run with an {@link #identity}. */
  public static String runOf(String identity) {
    return identity.replaceFirst("-[^-]*$", "");
  }

  public HostedSearch submittedBy(String user) {
    return new HostedSearch(
        version, run, stage, priority, weight, accepted, config, stop, message, user);
  }

  public HostedSearch at(SearchStage next) {
    return new HostedSearch(
        version, run, next, priority, weight, accepted, config, stop, message, submitter);
  }

  public HostedSearch withPriority(int next) {
    return new HostedSearch(
        version, run, stage, next, weight, accepted, config, stop, message, submitter);
  }

  public HostedSearch withWeight(int next) {
    return new HostedSearch(
        version, run, stage, priority, next, accepted, config, stop, message, submitter);
  }

  public HostedSearch stopping(String reason) {
    return new HostedSearch(
        version, run, stage, priority, weight, accepted, config, reason, message, submitter);
  }

  public HostedSearch over(SearchStage how, String result) {
    return new HostedSearch(
        version, run, how, priority, weight, accepted, config, stop, result, submitter);
  }

  /** Reopens an ended search. It keeps its priority, its weight and its place in the queue. */
  public HostedSearch reopened() {
    return new HostedSearch(
        version, run, SearchStage.RUNNING, priority, weight, accepted, config, "", "", submitter);
  }

  /** What the host is currently doing with the search. */
  public enum Hosting {
    /** The search waits for its turn. */
    QUEUED,
    /** The leader reads the search's files and its corpus. */
    READING,
    /** The controller runs. */
    WORKING,
    /** The search is over, and its final state is being saved. */
    ENDING,
    /** A failure interrupted the search. The host will start it again. */
    WAITING
  }

  /** Returns the stage that users see. */
  public SearchStage shown(Hosting now) {
    if (!stage.isOpen()) {
      return stage;
    }
    return switch (now) {
      case QUEUED -> stage == SearchStage.PAUSED ? stage : SearchStage.QUEUED;
      case READING -> SearchStage.STARTING;
      case WORKING, ENDING -> stage;
      case WAITING -> SearchStage.BROKEN;
    };
  }

  /**
   * Returns the message that users see.
   *
   * @param trouble why the last attempt to lead the search failed; empty if it did not fail
   */
  public String statusText(Hosting now, String trouble) {
    if (!stage.isOpen()) {
      return message;
    }
    if (!trouble.isEmpty() && (now == Hosting.READING || now == Hosting.WAITING)) {
      return trouble.replaceFirst("\\.$", "")
          + ". Once this is repaired, the search goes on by itself; nas stop ends it instead";
    }
    if (now == Hosting.ENDING) {
      return "its last files are being written";
    }
    return stop.isEmpty() ? "" : stop + ". It ends when its final state is saved";
  }
}
