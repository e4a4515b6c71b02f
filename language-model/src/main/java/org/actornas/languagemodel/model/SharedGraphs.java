package org.actornas.languagemodel.model;

import java.util.function.Function;
import org.actornas.languagemodel.cell.GraphScope;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.cell.Wiring;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.graph.CellVariables;
import org.actornas.languagemodel.graph.EvaluationGraph;
import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.graph.TrainingGraph;
import org.actornas.languagemodel.graph.TrainingStep;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.op.Ops;

/**
 * The graphs for those architectures of shared weights that have one kind of recurrence.
 *
 * @param state the number of values that a stream carries in these graphs
 * @param carried the number of values that all architectures pass to each other
 */
public record SharedGraphs(
    TrainingGraph training, EvaluationGraph evaluation, int state, int carried) {
  /**
   * Adds both graphs to a scope.
   *
   * @param shape that of these graphs, which may be a part of the shared weights
   */
  public static SharedGraphs build(
      GraphScope scope,
      ModelSettings settings,
      WeightsShape shape,
      Wiring wiring,
      Function<Ops, CellVariables> variables,
      CounterRandom random) {
    GraphScope training = scope.named("training");
    GraphScope evaluation = scope.named("evaluation");
    Regularization regularization = settings.regularization();
    return new SharedGraphs(
        new TrainingGraph(
            training,
            shape,
            settings.batch(),
            regularization,
            variables.apply(training.tf()),
            wiring,
            random),
        new EvaluationGraph(
            evaluation,
            shape,
            regularization.maxHiddenNorm(),
            variables.apply(evaluation.tf()).weights(),
            wiring),
        shape.state(),
        settings.shape().sharedState());
  }

  public TrainingStep train(
      Feeds run, Minibatch minibatch, float[] carry, Parts used, float rate, long counter) {
    TrainingStep step =
        training.train(run, minibatch, resized(carry, carried, state), used, rate, counter);
    return new TrainingStep(
        step.loss(), step.gradientNorm(), step.applied(), resized(step.carry(), state, carried));
  }

  public MinibatchScore evaluate(Feeds run, Minibatch minibatch, float[] carry, Parts used) {
    MinibatchScore score =
        evaluation.evaluate(run, minibatch, resized(carry, carried, state), used);
    return new MinibatchScore(
        score.totalLoss(), score.tokens(), resized(score.carry(), state, carried));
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
}
