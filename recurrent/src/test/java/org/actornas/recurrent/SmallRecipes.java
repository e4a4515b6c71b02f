package org.actornas.recurrent;

import java.util.List;
import java.util.Optional;
import org.actornas.recurrent.cell.Normalization;
import org.actornas.recurrent.cell.Regularization;
import org.actornas.recurrent.form.CellOutput;
import org.actornas.recurrent.form.Cells;
import org.actornas.recurrent.form.Layout;
import org.actornas.recurrent.form.NodeForm;
import org.actornas.recurrent.model.SharedOptimizer;
import org.actornas.recurrent.recipe.WorkerWeights;
import org.actornas.recurrent.recipe.onestage.OneStageRecipe;
import org.actornas.recurrent.recipe.retrain.RetrainingRecipe;
import org.actornas.recurrent.recipe.retrain.SharedModelSettings;
import org.actornas.recurrent.speed.CostModel;
import org.actornas.recurrent.training.Choice;
import org.actornas.recurrent.training.TrainingSettings;
import org.actornas.recurrent.training.model.LstmSize;

/** Recipes with tiny shared models. */
public final class SmallRecipes {
  private SmallRecipes() {}

  public static RetrainingRecipe retraining(
      Cells cells, TrainingSettings training, List<Choice> choices) {
    SharedModelSettings model =
        new SharedModelSettings(
            8,
            8,
            cells,
            4,
            6,
            0.1f,
            new SharedModelSettings.Extras(Normalization.NONE, false, false, SharedOptimizer.SGD));
    return RetrainingRecipe.of(
        Optional.empty(),
        model,
        Regularization.none(25, 0.25f),
        training,
        LstmSize.SAME_PARAMETERS,
        choices,
        0);
  }

  public static OneStageRecipe oneStage(
      int nodes, TrainingSettings training, LstmSize lstm, CostModel device) {
    return new OneStageRecipe(
        new Cells(nodes, NodeForm.HIGHWAY, CellOutput.LEAVES, Layout.ofAdditions(true)),
        training,
        lstm,
        0.06f,
        device);
  }

  /** The weights of a worker that only trains models from scratch. */
  public static WorkerWeights withoutSharedWeights() {
    return () -> {
      throw new AssertionError("a training from scratch needs no shared weights");
    };
  }
}
