package org.actornas.languagemodel.graph;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.cell.Wiring;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Graph;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;

/**
 * The owner of a language model on its device: the graph, the session with all variables, and the
 * state of the lease. A user adds its variables and its graphs, and says what they are fed.
 *
 * <p>Close the model to free its native memory. Only one thread may use it at a time. On a CPU,
 * results are bit-for-bit reproducible, given the same weights, calls and thread count.
 */
public final class DeviceModel implements AutoCloseable {
  private final Graph graph;
  private final GraphScope scope;
  private final Session session;
  private final LeaseState state;
  private final int batch;
  private final Regularization regularization;
  private final CounterRandom random;

  /**
   * The equations of some architectures.
   *
   * @param name sets their operations apart. A compiled program is cached under these names
   * @param variables reads and updates their weights
   * @param model applies the weights
   */
  public record Equations(
      String name,
      WeightsShape shape,
      Function<Ops, CellVariables> variables,
      BiFunction<GraphScope, CellWeights, LanguageModel> model) {}

  /**
   * @param batch the number of streams in each minibatch of training
   * @param width the most values that a stream carries in any architecture
   * @param random the run's seeded generator, used for dropout masks
   */
  public DeviceModel(
      SessionSettings settings,
      int batch,
      int width,
      Regularization regularization,
      CounterRandom random) {
    this.batch = batch;
    this.regularization = regularization;
    this.random = random;
    this.graph = new Graph();
    try {
      this.scope = GraphScope.of(graph, settings);
      this.session = settings.open(graph);
    } catch (RuntimeException | Error e) {
      graph.close();
      throw e;
    }
    try {
      this.state = new LeaseState(scope.named("lease").tf(), session, batch, width);
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  public GraphScope scope() {
    return scope;
  }

  public Session session() {
    return session;
  }

  public LeaseState state() {
    return state;
  }

  /** Returns the equations of a cell, or of an LSTM with that cell as its layer. */
  public Equations equations(
      String name, WeightsShape shape, Wiring wiring, Function<Ops, CellVariables> variables) {
    return new Equations(
        name,
        shape,
        variables,
        (in, weights) ->
            new LanguageModel(in, shape, regularization.maxHiddenNorm(), weights, wiring));
  }

  /** Adds the step that trains some architectures. */
  public Training training(Equations equations) {
    return new Training(scope, equations);
  }

  /** Adds a step that is never compiled. */
  public Training uncompiledTraining(Equations equations) {
    return new Training(scope.uncompiled(), equations);
  }

  /** Adds the graph that scores some architectures. */
  public Scoring scoring(Equations equations) {
    return new Scoring(equations, tf -> equations.variables().apply(tf).weights(), true);
  }

  /** Adds a graph that scores one model, with any of its sets of weights. */
  public Scoring scoring(Equations equations, Function<Ops, CellWeights> weights) {
    return new Scoring(equations, weights, false);
  }

  /**
   * A graph for whole minibatches, and another one for the last minibatch of a text. That one is
   * not compiled, because its shape comes only once in a pass.
   */
  private static final class ByLength<G> {
    private final GraphScope scope;
    private final Function<GraphScope, G> builder;
    private final G whole;
    private @Nullable G cutShort;

    ByLength(GraphScope scope, Function<GraphScope, G> builder) {
      this.scope = scope;
      this.builder = builder;
      this.whole = builder.apply(scope);
    }

    G of(Minibatch minibatch) {
      if (!scope.isCompiled() || !minibatch.isCutShort()) {
        return whole;
      }
      if (cutShort == null) {
        cutShort = builder.apply(scope.uncompiled().named("last"));
      }
      return cutShort;
    }
  }

  /** The step of some architectures. The caller feeds their cell, if it is an input. */
  public final class Training {
    private final boolean searchesText;
    private final ByLength<TrainingGraph> graphs;

    private Training(GraphScope parent, Equations equations) {
      this.searchesText = !equations.shape().partWeights().isEmpty();
      this.graphs =
          new ByLength<>(
              parent.named(equations.name() + "-training"),
              in ->
                  new TrainingGraph(
                      in,
                      equations.shape(),
                      batch,
                      regularization,
                      equations.variables().apply(in.tf()),
                      weights -> equations.model().apply(in, weights),
                      random,
                      state));
    }

    /** Takes a step, and leaves its result in the {@link LeaseState}. */
    public void enqueue(StepInput input, Consumer<Feeds> further) {
      try (Feeds run = fed(further)) {
        graphs.of(input.minibatch()).enqueue(run, input);
      }
    }

    /** Takes a step, and also returns its result. */
    public TrainingStep train(StepInput input, Consumer<Feeds> further) {
      try (Feeds run = fed(further)) {
        return graphs.of(input.minibatch()).train(run, input);
      }
    }

    /**
     * Takes a step as a member of a team.
     *
     * @param averaging overwrites this worker's gradients with the team's
     */
    public TrainingStep train(
        StepInput input, Consumer<Feeds> further, Consumer<List<float[]>> averaging) {
      try (Feeds first = fed(further);
          Feeds second = fed(further)) {
        return graphs.of(input.minibatch()).train(first, second, input, averaging);
      }
    }

    /**
     * Names the minibatch of the step after the next. On a GPU, the host then finds its matches
     * while the device computes. On a CPU, the workers have all cores already.
     */
    public void announce(Supplier<Minibatch> next, Parts used) {
      if (!scope.isCpu() && searchesText) {
        Minibatch minibatch = next.get();
        graphs.of(minibatch).announce(minibatch, used);
      }
    }
  }

  /** Scores some architectures on minibatches of any size, without dropout. */
  public final class Scoring {
    private final int width;
    private final ByLength<EvaluationGraph> graphs;

    private Scoring(Equations equations, Function<Ops, CellWeights> weights, boolean areSeveral) {
      this.width = equations.shape().state();
      this.graphs =
          new ByLength<>(
              scope.named(equations.name() + "-scoring"),
              in ->
                  new EvaluationGraph(
                      in,
                      equations.shape(),
                      equations.model().apply(in, weights.apply(in.tf())),
                      areSeveral));
    }

    /**
     * Scores a minibatch. A long text can be scored in pieces. Each piece starts with the hidden
     * state at the end of the previous one.
     *
     * @param carry the hidden state before the minibatch, with a row of the lease's width for each
     *     stream
     * @param used the parts of the graph that are turned on
     */
    public MinibatchScore evaluate(
        Minibatch minibatch, float[] carry, Parts used, Consumer<Feeds> further) {
      try (Feeds run = fed(further)) {
        MinibatchScore score =
            graphs
                .of(minibatch)
                .evaluate(run, minibatch, resized(carry, state.width(), width), used);
        return new MinibatchScore(
            score.totalLoss(), score.tokens(), resized(score.carry(), width, state.width()));
      }
    }
  }

  /** Drops or adds the last values of each stream, which only some architectures have. */
  private static float[] resized(float[] values, int width, int wanted) {
    if (width == wanted) {
      return values;
    }
    float[] other = new float[values.length / width * wanted];
    for (int stream = 0; stream < values.length / width; stream++) {
      System.arraycopy(values, stream * width, other, stream * wanted, Math.min(width, wanted));
    }
    return other;
  }

  private Feeds fed(Consumer<Feeds> inputs) {
    Feeds run = new Feeds(session);
    inputs.accept(run);
    return run;
  }

  @Override
  public void close() {
    session.close();
    graph.close();
  }
}
