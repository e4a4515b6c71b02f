package org.actornas.recurrent.model;

import java.util.function.Function;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.recurrent.cell.CellWeights;
import org.actornas.recurrent.cell.GraphScope;
import org.actornas.recurrent.cell.LanguageModel;
import org.actornas.recurrent.cell.MixedCell;
import org.actornas.recurrent.cell.MixtureGradients;
import org.actornas.recurrent.cell.TrainingGraph;
import org.actornas.recurrent.cell.WeightsShape;

/** The graphs that train and differentiate a {@link MixedCell} with the shared weights. */
record MixtureGraphs(MixedCell cell, TrainingGraph training, MixtureGradients gradients) {
  static MixtureGraphs build(
      GraphScope scope, ModelSettings settings, ModelWeights weights, CounterRandom random) {
    WeightsShape shape = settings.shape();
    MixedCell cell = MixedCell.create(scope.tf(), shape.nodes());
    Function<CellWeights, LanguageModel> model =
        values ->
            new LanguageModel(
                scope, shape, settings.regularization().maxHiddenNorm(), values, cell);
    return new MixtureGraphs(
        cell,
        new TrainingGraph(
            scope,
            shape,
            settings.batch(),
            settings.regularization(),
            weights.ofMixture(scope.tf()),
            model,
            random),
        new MixtureGradients(
            scope, shape, model.apply(weights.ofMixture(scope.tf()).weights()), cell));
  }
}
