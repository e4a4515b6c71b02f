package org.actornas.protocol.work;

import java.time.Duration;

/**
 * Why a trial failed, for the causes on which code acts. The sentence in its report is for users.
 */
public sealed interface FailureCause {
  /** The last attempt ran longer than its limit. */
  record TimedOut(Duration limit) implements FailureCause {}

  /** The program worked, but an objective or constraint is infinite or NaN for these choices. */
  record Invalid() implements FailureCause {}

  /** The program ended normally, but gave no number that can be used. */
  record NoResult() implements FailureCause {}

  /** The trial shows that the search would give a wrong result, so the search ends. */
  record Rejected() implements FailureCause {}
}
