package org.actornas.strategies;

import java.util.function.Function;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.StrategyName;
import org.actornas.strategies.policy.EmbeddingNetwork;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.tensorflow.SessionSettings;

/** Opens the strategies that the key {@code run.strategy} names. */
public final class Strategies {
  private Strategies() {}

  /**
   * Opens an untrained strategy.
   *
   * @param revisits whether shared weights may be trained on an architecture again
   * @param random the run's seeded generator, which determines all proposals
   * @param session the settings for the TensorFlow session of a strategy with a neural network
   */
  public static SearchStrategy open(
      StrategyName name,
      PolicySettings settings,
      SearchSpace space,
      Objectives objectives,
      boolean revisits,
      CounterRandom random,
      SessionSettings session) {
    Function<Explorer, SearchStrategy> of =
        explorer -> new PopulationStrategy(space, objectives, random, explorer);
    Function<EmbeddingNetwork.Kind, EmbeddingNetwork> network =
        kind -> EmbeddingNetwork.open(kind, space.binned(), random, session);
    return switch (name) {
      case ENAS, ENAS_MEMORY, ENAS_MULTITASK ->
          Enas.open(settings, space, random, session, name.auxiliaryTask());
      case RANDOM -> of.apply(new UniformSampling(space));
      case EVOLUTION -> of.apply(new Evolution(space));
      case DIFFERENTIAL_EVOLUTION -> of.apply(new DifferentialEvolution(space));
      case PREDICTOR -> of.apply(new PredictorSearch(space, objectives, revisits, false));
      case PROGRESSIVE -> of.apply(new PredictorSearch(space, objectives, revisits, true));
      case NAO -> of.apply(new Nao(space, network.apply(EmbeddingNetwork.Kind.DENSE)));
      case NAO_LSTM ->
          of.apply(new NaoLstm(space, objectives, network.apply(EmbeddingNetwork.Kind.LSTM)));
      case PNAS ->
          of.apply(new Pnas(space, objectives, network.apply(EmbeddingNetwork.Kind.PREDICTOR)));
      case DARTS_MIXTURE -> new DartsMixture(space, random, settings.learningRate());
      case DARTS -> new Darts(space, random, settings.learningRate());
      case JAVA, PYTHON ->
          throw new IllegalArgumentException(
              "the strategy %s is that of a user's program, which has to bring it"
                  .formatted(name.label()));
    };
  }

  /**
   * Returns a strategy that keeps a population of results, from which the explorer proposes
   * architectures.
   */
  public static SearchStrategy of(SearchSpace space, CounterRandom random, Explorer explorer) {
    return of(space, Objectives.REWARD, random, explorer);
  }

  /** Returns a strategy whose population also has the further objectives and the constraints. */
  public static SearchStrategy of(
      SearchSpace space, Objectives objectives, CounterRandom random, Explorer explorer) {
    return new PopulationStrategy(space, objectives, random, explorer);
  }
}
