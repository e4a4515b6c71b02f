package org.actornas.runs.plan;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.actornas.protocol.buffer.MemorySchedule;
import org.actornas.protocol.log.Labelled;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Work;

/**
 * The schedule of a search.
 *
 * @param epochs the number of epochs. If the budget replaces them, it is an estimate
 * @param asynchrony what runs in parallel
 * @param memory when the buffer is filled and sampled
 * @param candidates the settings for the final candidates
 */
public record SearchSettings(
    int epochs,
    SharedPhase shared,
    ControllerPhase controller,
    Asynchrony asynchrony,
    MemorySchedule memory,
    Candidates candidates,
    Budget budget) {
  /** A worker evaluates this many steps between two updates, so that it seldom waits for one. */
  private static final int STEPS_PER_WORKER = 4;

  public SearchSettings {
    if (budget.replacesEpochs()) {
      epochs =
          Math.max(0, budget.evaluations() - 1)
                  / controller.steps()
                  / controller.architecturesPerStep()
              + 1;
    }
  }

  /**
   * The number of epochs after which the search ends, whatever is left of its budget. More time for
   * a finished search with shared weights always gives it one more.
   */
  public int mostEpochs() {
    return budget.replacesEpochs() || (usesSharedWeights() && budget.has(Budget.Part.TIME))
        ? Integer.MAX_VALUE
        : epochs;
  }

  /** The part of the budget that keeps a finished search from going on. Finals need some time. */
  public Optional<Budget.Part> reachedAtEnd(
      long trials, Duration spent, Optional<Trial> best, Objectives objectives) {
    return budget.reached(
        trials, usesSharedWeights() ? spent.plus(spent.dividedBy(2)) : spent, best, objectives);
  }

  /** The number of trials that both the epochs and the budget allow. */
  public long mostTrials() {
    long ofEpochs = (long) ((double) mostEpochs() * trialsPerEpoch());
    return budget.has(Budget.Part.EVALUATIONS)
        ? Math.min(ofEpochs, budget.evaluations())
        : ofEpochs;
  }

  public long trialsPerEpoch() {
    return (long) controller.steps() * controller.architecturesPerStep();
  }

  /**
   * The settings for training the shared weights.
   *
   * @param minibatches the number of minibatches per epoch, S. Each minibatch trains its own cell.
   *     The number is 0 if a program evaluates the architectures, and may be with trained weights
   * @param minibatchesPerLease the number of minibatches in one lease of shared training. An
   *     elastic round may get longer leases
   * @param learningRate the learning rate of the shared weights
   * @param pretrained whether the shared weights begin trained
   * @param trialMinibatches the training of a trial with weights of its own; 0 if it has none
   */
  public record SharedPhase(
      int minibatches,
      int minibatchesPerLease,
      LearningRate learningRate,
      boolean pretrained,
      int trialMinibatches) {
    /** A phase whose weights begin untrained. */
    public SharedPhase(int minibatches, int minibatchesPerLease, LearningRate learningRate) {
      this(minibatches, minibatchesPerLease, learningRate, false, 0);
    }
  }

  /**
   * The settings for the controller steps. Each step samples cells and evaluates them, so that the
   * policy can learn.
   *
   * @param steps the number of steps per epoch, C
   * @param architecturesPerStep the number of cells in a controller step. The policy update
   *     averages over them
   * @param rewardScale the scale of the rewards, 80 in the paper. The engine applies it
   * @param baselineDecay the decay of the moving average of the rewards, 0.95 in the paper
   * @param stepsPerUpdate the number of steps that one policy update learns from; empty to follow
   *     the number of workers
   * @param fewestUpdates the updates that an epoch then keeps, however many workers there are
   */
  public record ControllerPhase(
      int steps,
      int architecturesPerStep,
      float rewardScale,
      float baselineDecay,
      OptionalInt stepsPerUpdate,
      int fewestUpdates) {}

  /** The number of steps that one policy update learns from, with this many workers. */
  public int stepsPerUpdate(int workers) {

    int most = Math.max(1, controller.steps() / controller.fewestUpdates());
    return controller
        .stepsPerUpdate()
        .orElse(workers == 1 ? 1 : Math.min(STEPS_PER_WORKER * workers, most));
  }

  /**
   * Returns the settings for a search whose architectures are evaluated by a program. There is no
   * shared training. Each worker gets a new architecture as soon as it is idle, and the policy
   * learns from rewards in the order of arrival, however old they are.
   */
  public SearchSettings byProgram() {
    return new SearchSettings(
        epochs,
        new SharedPhase(0, shared.minibatchesPerLease(), shared.learningRate()),
        controller,
        onArrival(),
        memory,
        new Candidates(0, 1, 0),
        budget);
  }

  private Asynchrony onArrival() {
    return new Asynchrony(
        Schedule.OVERLAPPED,
        Integer.MAX_VALUE,
        Integer.MAX_VALUE,
        asynchrony.maxImportanceWeight());
  }

  /** Returns the settings for a run whose only candidate is a trained model. One step scores it. */
  public SearchSettings ofOneModel() {
    return new SearchSettings(
        1,
        new SharedPhase(0, 1, shared.learningRate(), true, 0),
        new ControllerPhase(1, 1, controller.rewardScale(), 0, OptionalInt.of(1), 1),
        new Asynchrony(Schedule.ALTERNATING, 0, 0, asynchrony.maxImportanceWeight()),
        memory,
        new Candidates(1, 1, 0),
        budget);
  }

  /**
   * Returns the settings for a user's supernet, which scores each candidate alone. Trials that
   * train are scheduled as those of a program are.
   */
  public SearchSettings bySupernet() {
    Candidates single =
        new Candidates(candidates.count(), 1, candidates.retrained(), candidates.selection());
    return new SearchSettings(
        epochs,
        shared,
        controller,
        trainsTrials() ? onArrival() : asynchrony,
        memory,
        single,
        budget);
  }

  /**
   * Whether no shared weights change between trials, so that their results never become outdated.
   */
  public boolean hasFixedWeights() {
    return usesSharedWeights() && shared.minibatches() == 0;
  }

  /** Whether the trials only measure weights that were trained before the search. */
  public boolean hasTrainedWeights() {
    return hasFixedWeights() && !trainsTrials();
  }

  /** Whether each trial of a supernet is a short training of a model of its own. */
  public boolean trainsTrials() {
    return shared.trialMinibatches() > 0;
  }

  /** Whether the search has the paper's phases, and final candidates. */
  public boolean usesSharedWeights() {
    return shared.minibatches() > 0 || shared.pretrained() || trainsTrials();
  }

  /** Where a strategy with a population takes its candidates from. */
  public enum FinalSelection implements Labelled {
    BEST,
    PROPOSALS
  }

  /**
   * The settings for the candidates, which are the cells sampled at the end of a search. The best
   * one on the whole validation split is the result.
   *
   * @param count the number of candidates. If it is 0, the result is the best architecture that the
   *     search has evaluated
   * @param raceSize the number of candidates in one task. If it is 1, each candidate is scored on
   *     the whole split
   * @param retrained how many of the candidates are then trained from scratch
   */
  public record Candidates(int count, int raceSize, int retrained, FinalSelection selection) {
    public Candidates(int count, int raceSize, int retrained) {
      this(count, raceSize, retrained, FinalSelection.BEST);
    }

    /**
     * Estimates the number of passes over the validation split needed to score all candidates. A
     * race scores two candidates completely, and the others on about a sixth of the split.
     */
    public int passes() {
      int finalists = Work.Score.FINALISTS;
      int whole =
          count / raceSize * Math.min(finalists, raceSize) + Math.min(finalists, count % raceSize);
      return whole + (count - whole) / 6;
    }

    /** Whether some candidates may get only an estimated perplexity. */
    public boolean areEstimated() {
      return Math.min(count, raceSize) > Work.Score.FINALISTS;
    }
  }

  /**
   * The learning rate of SGD.
   *
   * @param initial the rate in the first epochs
   * @param decay the factor that multiplies the rate in each epoch after {@code decayAfterEpoch}
   * @param decayAfterEpoch the last epoch with the initial rate
   */
  public record LearningRate(float initial, float decay, int decayAfterEpoch) {
    /** Returns the learning rate for an epoch. Epochs are numbered from 1. */
    public float at(int epoch) {
      return (float) (initial * Math.pow(decay, Math.max(0, epoch - decayAfterEpoch)));
    }
  }
}
