package org.actornas.api;

/** An event in a search. Later versions may add event types. */
public sealed interface Event {

  /** An architecture was evaluated. */
  record Evaluated(Choices choices, Evaluation evaluation) implements Event {}

  /**
   * All attempts to evaluate an architecture have failed.
   *
   * @param reason why the last attempt failed
   */
  record Failed(Choices choices, String reason) implements Event {}

  /**
   * An epoch has ended.
   *
   * @param epoch the number of the epoch, from 1
   * @param meanReward the mean reward of this epoch
   * @param bestReward the highest reward of the search so far
   */
  record EpochEnded(int epoch, double meanReward, double bestReward) implements Event {}

  /** The search has ended. This is the last event. */
  record Ended(SearchResult result) implements Event {}
}
