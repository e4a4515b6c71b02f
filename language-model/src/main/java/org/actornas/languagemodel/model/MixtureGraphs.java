package org.actornas.languagemodel.model;

import java.util.function.BiFunction;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.darts.MixedCell;
import org.actornas.languagemodel.graph.DeviceModel;
import org.actornas.languagemodel.graph.LanguageModel;
import org.actornas.languagemodel.graph.MixtureGradients;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.GraphScope;

/** The graphs that train and differentiate a {@link MixedCell} with the shared weights. */
record MixtureGraphs(MixedCell cell, DeviceModel.Training training, MixtureGradients gradients) {
  static MixtureGraphs build(DeviceModel model, ModelSettings settings, SharedVariables variables) {
    GraphScope scope = model.scope().uncompiled().named("mixture");
    WeightsShape shape = settings.shape();
    MixedCell cell = MixedCell.create(scope.tf(), shape.nodes());
    BiFunction<GraphScope, CellWeights, LanguageModel> mixed =
        (in, weights) ->
            new LanguageModel(in, shape, settings.regularization().maxHiddenNorm(), weights, cell);
    return new MixtureGraphs(
        cell,
        model.uncompiledTraining(
            new DeviceModel.Equations("mixture", shape, variables::ofMixture, mixed)),
        new MixtureGradients(
            scope, shape, mixed.apply(scope, variables.ofMixture(scope.tf()).weights()), cell));
  }
}
