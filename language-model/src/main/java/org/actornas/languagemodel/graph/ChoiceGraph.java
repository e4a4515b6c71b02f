package org.actornas.languagemodel.graph;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.actornas.languagemodel.cell.ArchitectureInput;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/**
 * Scores a cell on a minibatch, and computes how the loss depends on each of the cell's decisions.
 */
public final class ChoiceGraph {
  private final int hidden;
  private final List<Replica> replicas = new ArrayList<>();

  /** The part of the graph that computes the mean loss of one {@link Shard}, and its gradients. */
  private record Replica(TextInput text, Operand<TFloat32> loss, Operand<TFloat32> gradients) {}

  /**
   * The score of a cell.
   *
   * @param loss the mean loss per token, in nats
   * @param gradients the gradients for all choices of decision 0, then for all choices of decision
   *     1, and so on; see {@code ChoiceGradients}
   */
  public record Scored(double loss, List<Double> gradients) {}

  /**
   * @param edges the matrices of all edges, [N (N-1) / 2, H, C]
   */
  public ChoiceGraph(
      GraphScope scope,
      WeightsShape shape,
      float maxHiddenNorm,
      CellWeights weights,
      Operand<TFloat32> edges,
      ArchitectureInput architecture) {
    this.hidden = shape.state();
    LanguageModel model = new LanguageModel(scope, shape, maxHiddenNorm, weights, architecture);
    Operand<TFloating> factors = scope.factor(edges);
    for (int i = 0; i < scope.shardsFor(shape.normalization()); i++) {
      TextInput text = TextInput.create(scope, shape);
      Prediction prediction = model.predict(text);
      SoftmaxLoss.WithGradients softmax = prediction.softmax().meanWithGradients(1);
      replicas.add(
          new Replica(
              text, softmax.mean(), prediction.choiceGradients(softmax.dOutputs(), factors)));
    }
  }

  /**
   * Scores a cell.
   *
   * @param run the session run; the caller must feed the cell to it first
   * @param state the hidden state before the minibatch, [B, H] row-major
   */
  public Scored evaluate(Feeds run, RecurrentCell cell, Minibatch minibatch, float[] state) {
    TextInput.check(minibatch, state, hidden);
    List<Shard> shards = Shard.divide(minibatch.batch(), replicas.size());
    for (int i = 0; i < shards.size(); i++) {
      Replica replica = replicas.get(i);
      replica.text().feed(run, shards.get(i), minibatch, state, Parts.NONE);
      run.fetch(replica.loss()).fetch(replica.gradients());
    }
    try (Result result = run.run()) {
      double loss = 0;
      double[] byEdge = new double[Math.toIntExact(result.get(1).size())];
      for (int i = 0; i < shards.size(); i++) {
        double fraction = shards.get(i).fraction();
        float[] ofShard = Feeds.array(result, 2 * i + 1);
        loss += fraction * Feeds.scalar(result, 2 * i);
        Arrays.setAll(byEdge, j -> byEdge[j] + fraction * ofShard[j]);
      }
      return new Scored(loss, ofDecisions(cell, byEdge));
    }
  }

  /**
   * Returns the gradient for each choice of each decision, with the cell's other decisions held
   * fixed.
   *
   * @param byEdge the result of {@code ChoiceGradients#of}, row-major
   */
  private static List<Double> ofDecisions(RecurrentCell cell, double[] byEdge) {
    List<Double> gradients = new ArrayList<>();
    for (int node = 0; node < cell.nodes(); node++) {
      for (int parent = 0; parent < node; parent++) {
        int row = 1 + CellBlocks.edgeId(parent, node);
        gradients.add(byEdge[row * Activation.COUNT + cell.activation(node).decision()]);
      }
      int row = node == 0 ? 0 : 1 + CellBlocks.edgeId(cell.parent(node), node);
      for (int activation = 0; activation < Activation.COUNT; activation++) {
        gradients.add(byEdge[row * Activation.COUNT + activation]);
      }
    }
    return gradients;
  }
}
