package org.actornas.runs.plan;

import org.actornas.protocol.log.Labelled;

/** The search strategies that a run may choose. */
public enum StrategyName implements Labelled {
  /** A policy network that learns by REINFORCE. */
  ENAS(AuxiliaryTask.NONE),
  /** {@link #ENAS} with a reconstruction loss on a memory buffer (Adam &amp; Lorraine, 2019). */
  ENAS_MEMORY(AuxiliaryTask.RECONSTRUCTION),
  /** {@link #ENAS} with a network that also predicts the reward, as Adam &amp; Lorraine suggest. */
  ENAS_MULTITASK(AuxiliaryTask.REWARD),
  /** Uniform sampling, as a baseline. */
  RANDOM(AuxiliaryTask.NONE),
  /** See {@code Evolution}. */
  EVOLUTION(AuxiliaryTask.NONE),
  /** See {@code DifferentialEvolution}. */
  DIFFERENTIAL_EVOLUTION(AuxiliaryTask.NONE),
  /** See {@code PredictorSearch}. */
  PREDICTOR(AuxiliaryTask.NONE),
  /** See {@code PredictorSearch}. */
  PROGRESSIVE(AuxiliaryTask.NONE),
  /** See {@code Nao}. */
  NAO(AuxiliaryTask.NONE),
  /** See {@code Darts}. */
  DARTS(AuxiliaryTask.NONE),
  /** See {@code DartsMixture}. */
  DARTS_MIXTURE(AuxiliaryTask.NONE),
  /** See {@code Pnas}. */
  PNAS(AuxiliaryTask.NONE),
  /** See {@code NaoLstm}. */
  NAO_LSTM(AuxiliaryTask.NONE),
  /** The user's own strategy: a class, or an object of the Java program that runs the search. */
  JAVA(AuxiliaryTask.NONE),
  /** The user's own strategy in a Python process. */
  PYTHON(AuxiliaryTask.NONE);

  private final AuxiliaryTask auxiliaryTask;

  StrategyName(AuxiliaryTask auxiliaryTask) {
    this.auxiliaryTask = auxiliaryTask;
  }

  /** The task that the policy network learns in addition to REINFORCE. */
  public AuxiliaryTask auxiliaryTask() {
    return auxiliaryTask;
  }

  /** Whether the user supplies the strategy. */
  public boolean isOwn() {
    return this == JAVA || this == PYTHON;
  }

  /** Whether the strategy uses the memory buffer. */
  public boolean usesMemory() {
    return auxiliaryTask == AuxiliaryTask.RECONSTRUCTION;
  }

  /** Whether the strategy needs the gradients of {@code Results}. */
  public boolean learnsFromGradients() {
    return this == DARTS || mixesCells();
  }

  /** Whether the workers compute a weighted mixture of all cells in place of a sampled one. */
  public boolean mixesCells() {
    return this == DARTS_MIXTURE;
  }

  /** Whether the strategy has a neural network of any kind. */
  public boolean hasNetwork() {
    return hasPolicy() || this == NAO || this == NAO_LSTM || this == PNAS;
  }

  /** Whether the strategy keeps results, from which it can select its final samples. */
  public boolean hasPopulation() {
    return !hasPolicy() && !learnsFromGradients() && this != RANDOM;
  }

  /** Whether the strategy has a policy network. */
  public boolean hasPolicy() {
    return this == ENAS || this == ENAS_MEMORY || this == ENAS_MULTITASK;
  }
}
