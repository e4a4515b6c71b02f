package org.actornas.languagemodel.graph;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.darts.MixedCell;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.types.TFloat32;

/** Scores a {@link MixedCell} on a minibatch, and computes the gradient of its weights. */
public final class MixtureGradients {
  private final MixedCell mixed;
  private final int state;
  private final List<TextInput> texts = new ArrayList<>();
  private final List<ShardGradients> gradients = new ArrayList<>();

  public MixtureGradients(
      GraphScope scope, WeightsShape shape, LanguageModel model, MixedCell mixed) {
    this.mixed = mixed;
    this.state = shape.state();
    for (int i = 0; i < scope.shardsFor(shape.normalization()); i++) {
      texts.add(TextInput.create(scope, shape));
      gradients.add(model.predict(texts.get(i)).gradients(Penalties.NONE, 1));
    }
  }

  /** Scores a mixture from a zero state. The arguments are those of {@link MixedCell#feed}. */
  public ChoiceGraph.Scored evaluate(
      Feeds run, List<Double> mixture, RecurrentCell like, Minibatch minibatch) {
    List<Shard> shards = Shard.divide(minibatch.batch(), texts.size());
    float[] zeros = new float[minibatch.batch() * state];
    for (int i = 0; i < shards.size(); i++) {
      texts.get(i).feed(run, shards.get(i), minibatch, zeros, Parts.NONE);
      Map<String, Operand<TFloat32>> further = gradients.get(i).further();
      run.fetch(gradients.get(i).loss())
          .fetch(Objects.requireNonNull(further.get(MixedCell.WEIGHTS)))
          .fetch(Objects.requireNonNull(further.get(MixedCell.SHARES)));
    }
    try (Result result = mixed.feed(run, mixture, like).run()) {
      double[] dWeights = mean(result, shards, 1, mixture.size());
      mixed.addThroughShares(dWeights, mean(result, shards, 2, mixed.nodes()), mixture, like);
      double loss =
          IntStream.range(0, shards.size())
              .mapToDouble(i -> shards.get(i).fraction() * Feeds.scalar(result, 3 * i))
              .sum();
      return new ChoiceGraph.Scored(loss, Arrays.stream(dWeights).boxed().toList());
    }
  }

  /** Averages one of the three tensors that were fetched for each shard. */
  private static double[] mean(Result result, List<Shard> shards, int tensor, int size) {
    double[] mean = new double[size];
    for (int i = 0; i < shards.size(); i++) {
      float[] own = Feeds.array(result, 3 * i + tensor);
      double fraction = shards.get(i).fraction();
      Arrays.setAll(mean, j -> mean[j] + fraction * own[j]);
    }
    return mean;
  }
}
