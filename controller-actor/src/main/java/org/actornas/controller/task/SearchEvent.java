package org.actornas.controller.task;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.runs.results.PolicyUpdate;

/** An event of a search. Events change the {@code SearchSchedule}. */
public sealed interface SearchEvent {

  /** The policy has sampled the cells for an epoch of shared training. */
  record TrainingSampled(List<Architecture> architectures, int minibatchesPerLease)
      implements SearchEvent {
    public TrainingSampled {
      architectures = List.copyOf(architectures);
    }
  }

  /** A task of shared training is done. */
  record TrainingDone(long taskId, String worker, Outcome.Trained outcome) implements SearchEvent {}

  /**
   * The policy has sampled the cells of one or more controller steps.
   *
   * @param policyVersion the version of the policy that sampled the cells
   * @param entropies the entropy of each cell, in nats
   * @param logProbabilities the log probability of each cell under that policy, in nats
   */
  record StepSampled(
      long policyVersion,
      List<Architecture> architectures,
      List<Double> entropies,
      List<Double> logProbabilities,
      List<Architecture> replacements)
      implements SearchEvent {
    public StepSampled {
      architectures = List.copyOf(architectures);
      entropies = List.copyOf(entropies);
      logProbabilities = List.copyOf(logProbabilities);
    }

    /** Lists each cell several times in a row. */
    public StepSampled repeated(int times) {
      return new StepSampled(
          policyVersion,
          repeated(architectures, times),
          repeated(entropies, times),
          repeated(logProbabilities, times),
          replacements);
    }

    private static <T> List<T> repeated(List<T> elements, int times) {
      return elements.stream().flatMap(one -> Collections.nCopies(times, one).stream()).toList();
    }

    /** Divides the cells among steps of this size. */
    public List<StepSampled> split(int size) {
      List<StepSampled> steps = new ArrayList<>();
      for (int from = 0; from < architectures.size(); from += size) {
        int to = Math.min(from + size, architectures.size());
        steps.add(
            new StepSampled(
                policyVersion,
                architectures.subList(from, to),
                entropies.subList(from, to),
                logProbabilities.subList(from, to),
                replacements));
      }
      return steps;
    }
  }

  /** The cells of a controller step have been evaluated. */
  record RewardAccepted(long taskId, String worker, Outcome.Evaluated outcome)
      implements SearchEvent {}

  /**
   * The policy has applied or dropped the next update.
   *
   * @param importanceWeight the mean importance weight of the cells; 1 if the policy has not
   *     changed since it sampled them
   * @param steps the number of controller steps that the update has learned from
   */
  record PolicyUpdated(PolicyUpdate update, double importanceWeight, int steps)
      implements SearchEvent {}

  /**
   * The memory buffer has stored the architectures sampled at the end of an epoch.
   *
   * @param sampled how many were sampled for the buffer
   * @param size the number of entries in the buffer now
   */
  record MemoryStored(int sampled, int size) implements SearchEvent {}

  /** The epoch has been recorded. */
  record EpochEnded() implements SearchEvent {}

  /** The policy has sampled the final candidates. */
  record CandidatesSampled(
      long policyVersion, List<Architecture> architectures, List<Double> entropies)
      implements SearchEvent {
    public CandidatesSampled {
      architectures = List.copyOf(architectures);
      entropies = List.copyOf(entropies);
    }
  }

  /** The candidates of a task have been scored on the validation split. */
  record CandidatesScored(long taskId, String worker, Outcome.Evaluated outcome)
      implements SearchEvent {}

  /** A lease of the retraining or of the finals is done. */
  record ModelTrained(Task.ModelTraining task, String worker, Report report)
      implements SearchEvent {
    public Trial trial() {
      Trial earlier = task.finalist().trial();
      return new Trial(
          new Trial.Position(task.stage(), earlier.epoch(), earlier.step()),
          earlier.architecture(),
          report,
          new Trial.Origin(earlier.origin().entropy(), worker, task.policyVersion(), 0));
    }
  }

  /** Returns the event for the accepted result of a task. */
  static SearchEvent ofResult(Task task, String worker, Outcome outcome) {
    if (outcome instanceof Outcome.Trained trained) {
      return new TrainingDone(task.id(), worker, trained);
    }
    Outcome.Evaluated evaluated = (Outcome.Evaluated) outcome;
    if (task instanceof Task.ModelTraining leg) {
      return new ModelTrained(
          leg.without(evaluated.untrained()), worker, evaluated.reports().get(0));
    } else if (task instanceof Task.Scoring) {
      return new CandidatesScored(task.id(), worker, evaluated);
    }
    return new RewardAccepted(task.id(), worker, evaluated);
  }
}
