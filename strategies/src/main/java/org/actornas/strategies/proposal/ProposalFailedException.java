package org.actornas.strategies.proposal;

/** The user's strategy has proposed nothing. All results are intact, so the search saves them. */
public final class ProposalFailedException extends RuntimeException {
  /**
   * @param strategy the name of the strategy
   */
  public ProposalFailedException(String strategy, String reason, Throwable cause) {
    super("the strategy %s: %s".formatted(strategy, reason), cause);
  }
}
