package org.actornas.runs;

import org.actornas.protocol.log.Labelled;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/** How a trial has ended. */
public enum TrialState implements Labelled {
  COMPLETE,
  /** It ran to its end, but breaks a constraint. */
  INFEASIBLE,
  STOPPED,
  FAILED;

  public static TrialState of(Trial trial, RunSnapshot record) {
    if (!record.objectives().succeeded(trial)) {
      return FAILED;
    }
    if (trial.result().stopped()) {
      return STOPPED;
    }
    return record.objectives().accepts(ranked(trial, record)) ? COMPLETE : INFEASIBLE;
  }

  /** The result by which a trial is ranked: the mean of its repeats, or else its own. */
  public static Report ranked(Trial trial, RunSnapshot record) {
    return record.ranking().meanOf(trial).map(Ranking.Entry::report).orElse(trial.result());
  }
}
