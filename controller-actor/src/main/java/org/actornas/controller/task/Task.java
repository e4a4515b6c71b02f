package org.actornas.controller.task;

import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.work.Work;

/** A unit of work that must be completed once. It may be leased several times. */
public sealed interface Task {

  /** The task ID. Tasks are numbered from 0 in the order in which they are planned. */
  long id();

  /** The cells to train or evaluate, in order. */
  List<Architecture> architectures();

  /** The version of the policy that sampled the cells. */
  long policyVersion();

  /** The name of this kind of task, as shown in logs. */
  String kind();

  /**
   * Trains the shared weights on consecutive minibatches, each with its own cell.
   *
   * @param epoch the epoch that the task belongs to
   * @param learningRate the learning rate of SGD
   * @param firstStep the number of minibatches that the search planned before this task
   */
  record Training(
      long id,
      List<Architecture> architectures,
      long policyVersion,
      int epoch,
      float learningRate,
      long firstStep)
      implements Task {
    public Training {
      architectures = List.copyOf(architectures);
    }

    @Override
    public String kind() {
      return Work.TrainShared.KIND;
    }
  }

  /**
   * Evaluates the cells of a controller step on one validation minibatch.
   *
   * @param step the number of the controller step in the whole search, from 0. It determines the
   *     minibatch
   */
  record Evaluation(long id, List<Architecture> architectures, long policyVersion, long step)
      implements Task {
    public Evaluation {
      architectures = List.copyOf(architectures);
    }

    @Override
    public String kind() {
      return Work.Evaluate.KIND;
    }

    public Work.Evaluate work() {
      return new Work.Evaluate(architectures, step);
    }
  }

  /** Finds the best of the given candidates on the whole validation split. */
  record Scoring(long id, List<Architecture> architectures, long policyVersion) implements Task {
    public Scoring {
      architectures = List.copyOf(architectures);
    }

    @Override
    public String kind() {
      return Work.Score.KIND;
    }
  }

  /**
   * Trains a model further, with weights of its own.
   *
   * @param until its minibatches after this task
   * @param total the minibatches of its whole training; 0 in the retraining, whose length only the
   *     problem knows
   */
  record ModelTraining(long id, Finalist finalist, long until, long total) implements Task {
    @Override
    public List<Architecture> architectures() {
      return List.of(finalist.trial().architecture());
    }

    @Override
    public long policyVersion() {
      return finalist.trial().origin().policyVersion();
    }

    @Override
    public String kind() {
      return work().kind();
    }

    /** Returns the part of this task that a lease has done which left some minibatches. */
    public ModelTraining without(long minibatches) {
      return new ModelTraining(id, finalist, until - minibatches, total);
    }

    public Phase stage() {
      return total == 0 ? Phase.RETRAINING : Phase.FINALS;
    }

    public Work.TrainModel work() {
      return stage() == Phase.RETRAINING
          ? Work.TrainModel.retraining(architectures())
          : finalist.work(until, total);
    }
  }
}
