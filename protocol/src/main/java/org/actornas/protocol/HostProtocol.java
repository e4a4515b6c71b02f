package org.actornas.protocol;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.cluster.NodeDescription;
import org.actornas.protocol.cluster.NodeLoad;
import org.actornas.protocol.cluster.NodeStatus;
import org.actornas.protocol.cluster.SearchStage;

/** Messages from nodes and users to the host, which schedules the cluster's searches. */
public sealed interface HostProtocol extends WireMessage {

  /**
   * A node sends this message every few seconds to offer its devices. Answered by {@link
   * NodeProtocol.Assigned} if the node should switch to a different search, and by {@link
   * NodeProtocol.Unassigned} if it should stop working. Otherwise there is no answer.
   *
   * @param session the {@linkplain NodeProtocol.Assigned session} of the search that the node works
   *     on; empty if there is none
   * @param tokens how many tokens the node's workers have trained and evaluated since the node
   *     started
   * @param failure why the node can't work on the search; empty if it can
   * @param load the load of the node's workers; empty if no workers run or their load is not known
   *     yet
   * @param keeps the identity of the search whose trials the node keeps running; usually empty
   */
  record Enlist(
      NodeDescription node,
      String session,
      long tokens,
      String failure,
      Optional<NodeLoad> load,
      ActorRef<NodeProtocol> replyTo,
      String keeps)
      implements HostProtocol {}

  /**
   * A user submits a search. Answered by {@link Answered} when the search is persisted.
   *
   * @param run the name of the search. If it is empty, the host makes a name from the time and the
   *     strategy
   * @param config the search's configuration in HOCON format
   * @param priority the scheduling priority. Searches with a higher priority run first
   * @param weight the search's relative share of the devices, at least 1. A search with weight 2
   *     gets twice as many devices as one with weight 1
   */
  record Submit(
      String run,
      String config,
      int priority,
      int weight,
      String submitter,
      ActorRef<Answered> replyTo)
      implements HostProtocol {}

  /** A user's command for a search. Answered by {@link Answered}. */
  sealed interface SearchCommand extends HostProtocol {
    /** The name of the search. May be empty if there is exactly one search that has not ended. */
    String run();

    ActorRef<Answered> replyTo();
  }

  /** Pauses a search. */
  record Pause(String run, ActorRef<Answered> replyTo) implements SearchCommand {}

  /** Continues a paused search, or an ended search that the command names. */
  record Continue(String run, ActorRef<Answered> replyTo) implements SearchCommand {}

  /**
   * Continues an ended search with other settings.
   *
   * @param config the changes of a user's file, in HOCON
   * @param overrides the changes of the command line, in HOCON
   */
  record Amend(String run, String config, String overrides, ActorRef<Answered> replyTo)
      implements SearchCommand {}

  /**
   * Ends a search early and keeps its best result so far. The host answers without waiting for the
   * search to end.
   */
  record Stop(String run, String reason, ActorRef<Answered> replyTo) implements SearchCommand {}

  /** Changes the priority of a search. */
  record Prioritize(String run, int priority, ActorRef<Answered> replyTo)
      implements SearchCommand {}

  /** Changes the weight of a search. */
  record Weigh(String run, int weight, ActorRef<Answered> replyTo) implements SearchCommand {}

  /**
   * A user drains a node: the node finishes its leases and leaves the cluster. Answered by {@link
   * Answered} before the node has left.
   *
   * @param node the name or the address of the node
   */
  record DrainNode(String node, ActorRef<Answered> replyTo) implements HostProtocol {}

  /** A user deletes an ended search with all its files. Answered by {@link Answered}. */
  record Remove(String run, ActorRef<Answered> replyTo) implements HostProtocol {}

  /** A node asks whether it must keep its files of a run. Answered by {@link StageOfRun}. */
  record GetStage(String identity, ActorRef<StageOfRun> replyTo) implements HostProtocol {}

  /** The stage is {@link SearchStage#NONE} if the cluster no longer has the run. */
  record StageOfRun(String identity, SearchStage stage) implements WireMessage {}

  /** A node sends log lines for the folders of their runs. Answered by {@link Answered}. */
  record StoreLog(String node, List<LogLine> lines, ActorRef<Answered> replyTo)
      implements HostProtocol {}

  /** A line of a node's log, without its line end. */
  record LogLine(String run, String json) {}

  /** A user asks for the state of the cluster and its searches. Answered by {@link Overview}. */
  record GetOverview(ActorRef<Overview> replyTo) implements HostProtocol {}

  /**
   * Answer to a user's command.
   *
   * @param done whether the host accepted the command
   * @param message a description of the action taken, or the reason for the rejection
   */
  record Answered(boolean done, String message) implements WireMessage {}

  /**
   * The state of the cluster.
   *
   * @param searches the current and recent searches. Those that have not ended come first, in
   *     scheduling order. The ended ones follow, newest first
   * @param nodes the nodes of the cluster, in the order in which they joined
   */
  record Overview(List<SearchStatus> searches, List<NodeStatus> nodes) implements WireMessage {
    public Overview {
      searches = List.copyOf(searches);
      nodes = List.copyOf(nodes);
    }
  }

  /**
   * The state of a search on the cluster.
   *
   * @param message the last failure, or how the search ended; may be empty
   * @param status the controller's status; empty if it is not known
   * @param elapsedSeconds the time since the search was submitted; NaN if the search has ended
   * @param remainingSeconds the estimated time until the search ends; NaN if there is no estimate
   * @param waiting whether the search has its turn, but no node can work on it
   */
  record SearchStatus(
      String run,
      SearchStage stage,
      int priority,
      int weight,
      String message,
      Optional<ControllerProtocol.Status> status,
      double elapsedSeconds,
      double remainingSeconds,
      String submitter,
      boolean waiting) {

    /** Returns this status with a message, unless it has one. */
    public SearchStatus orSaying(String text) {
      return new SearchStatus(
          run,
          stage,
          priority,
          weight,
          message.isEmpty() ? text : message,
          status,
          elapsedSeconds,
          remainingSeconds,
          submitter,
          waiting);
    }
  }
}
