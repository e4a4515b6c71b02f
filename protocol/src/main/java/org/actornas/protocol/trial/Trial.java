package org.actornas.protocol.trial;

import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.work.Report;

/**
 * An evaluated architecture: one line of a run's history.
 *
 * @param result the reward and the named numbers, and how the evaluation ended. With shared
 *     weights, the reward of a controller step includes the entropy term
 */
public record Trial(Position position, Architecture architecture, Report result, Origin origin) {
  /**
   * The point of the search at which an architecture was evaluated.
   *
   * @param stage how the architecture was evaluated. {@link Phase#CONTROLLER}: on one validation
   *     minibatch. {@link Phase#DERIVATION}: on the whole validation split. {@link
   *     Phase#RETRAINING}: on the whole validation split, after training from scratch. {@link
   *     Phase#FINALS}: during the training of a model; only the winner's last trial is complete
   * @param epoch the number of the epoch, from 1
   * @param step the number of the controller step in the whole search, from 0. After the last
   *     epoch, it is the number of the candidate, from 0
   * @param confirms whether the trial repeats an architecture that was chosen for its earlier
   *     result
   */
  public record Position(Phase stage, int epoch, long step, boolean confirms) {
    public Position(Phase stage, int epoch, long step) {
      this(stage, epoch, step, false);
    }
  }

  /**
   * The policy, the worker and the weights that led to a result.
   *
   * @param entropy the entropy of the policy when it sampled the architecture, in nats
   * @param worker the worker that evaluated the architecture
   * @param policyVersion the version of the policy that sampled the architecture
   * @param weightsVersion the version of the shared weights
   * @param replacement whether the search has chosen the architecture, because the strategy
   *     repeated itself
   */
  public record Origin(
      double entropy, String worker, long policyVersion, long weightsVersion, boolean replacement) {
    /** Stands for the worker of a result that the user has given. */
    public static final String GIVEN = "start-with";

    /** Stands for the worker of a final candidate that has the result of its trial. */
    public static final String TRIAL = "its-trial";

    public Origin(double entropy, String worker, long policyVersion, long weightsVersion) {
      this(entropy, worker, policyVersion, weightsVersion, false);
    }
  }

  /** Whether the user has given the result, so that the search's program has not run for it. */
  public boolean isGiven() {
    return origin.worker().equals(Origin.GIVEN);
  }

  /** Whether the search's program has given a result. A given one says nothing about it. */
  public boolean hasOwnResult() {
    return !result().hasFailed() && !isGiven();
  }

  public Phase stage() {
    return position.stage();
  }

  public int epoch() {
    return position.epoch();
  }

  public long step() {
    return position.step();
  }

  public boolean confirms() {
    return position.confirms();
  }

  public Trial asConfirmation() {
    return new Trial(new Position(stage(), epoch(), step(), true), architecture, result, origin);
  }

  public double reward() {
    return result.reward();
  }

  /** Returns a copy whose architecture has only its first decisions. */
  public Trial shortened(int decisions) {
    return with(architecture.first(decisions));
  }

  /** Returns a copy with another architecture. */
  public Trial with(Architecture other) {
    return new Trial(position, other, result, origin);
  }

  /** Returns a copy with another result. */
  public Trial with(Report other) {
    return new Trial(position, architecture, other, origin);
  }

  /** A controller step's trial of which only the result is known. */
  public static Trial of(long step, Architecture architecture, Report result) {
    return new Trial(
        new Position(Phase.CONTROLLER, 1, step),
        architecture,
        result,
        new Origin(Double.NaN, "", 0, 0));
  }
}
