package org.actornas.languagemodel.model;

import java.util.function.Function;
import org.actornas.languagemodel.cell.GraphScope;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.darts.MixedCell;
import org.actornas.languagemodel.graph.LanguageModel;
import org.actornas.languagemodel.graph.MixtureGradients;
import org.actornas.languagemodel.graph.TrainingGraph;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.protocol.random.CounterRandom;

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
