package org.actornas.runs.plan;

/**
 * What a problem tells the stage that trains its result. The kind of the rules chooses its
 * schedule.
 */
public sealed interface FinalStageRules permits Variants, WinnerRules {
  /** About how many minibatches of shared training take as long as one of this stage. */
  double cost();

  /** About how many minibatches take as long as a model's last tests; 0 if that is unknown. */
  double closing();

  /** How many models one candidate can give. */
  int variantCount();

  /** The minibatches after which more time is of no use to a model. */
  long longest();

  /** The most workers that train one model together, unless the user gives a number. */
  int mostWorkers();
}
