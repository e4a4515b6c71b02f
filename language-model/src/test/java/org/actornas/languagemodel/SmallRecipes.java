package org.actornas.languagemodel;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.actornas.checkpoint.Identity;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.Layout;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.PartsLayout;
import org.actornas.languagemodel.model.SharedOptimizer;
import org.actornas.languagemodel.ops.Normalization;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.recipe.RecipeName;
import org.actornas.languagemodel.recipe.WorkerWeights;
import org.actornas.languagemodel.recipe.onestage.OneStageRecipe;
import org.actornas.languagemodel.recipe.retrain.RetrainingRecipe;
import org.actornas.languagemodel.recipe.retrain.SharedModelSettings;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.speed.TimeGoal;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.lease.Trainings;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.protocol.buffer.MemorySchedule;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.text.corpus.Reading;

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
        training.sizing().bound().isEmpty()
            ? RecipeName.FIXED
            : cells.layout() instanceof PartsLayout ? RecipeName.PARTS : RecipeName.BOUNDED,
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

  /** A search of two epochs on a raw text, with a final stage of 120 minibatches. */
  static RecurrentProblem problem(Recipe recipe, Path text, Duration time) {
    return new RecurrentProblem(
        new ConfiguredCorpus(text.toString(), new Reading(300, Reading.Tokens.SUBWORDS, "text"), 0),
        new SearchSettings(
            2,
            new SearchSettings.SharedPhase(60, 20, new SearchSettings.LearningRate(1, 1, 1)),
            new SearchSettings.ControllerPhase(2, 1, 80, 0, OptionalInt.empty(), 1),
            new Asynchrony(Schedule.ALTERNATING, 0, 0, 2),
            new MemorySchedule(1, 5, 10, 5, 2, 4),
            new SearchSettings.Candidates(2, 2, 0),
            new Budget(0, time, OptionalDouble.empty(), false)),
        new RecurrentProblem.Validation(
            4, 4, false, new TimeGoal(false, Double.POSITIVE_INFINITY, false)),
        recipe,
        new Trainings(
            new FinalsPlan.Limits(
                1, 0, 1, 100, OptionalInt.of(120), List.of(), FinalsPlan.Front.ONE),
            1,
            hash -> new Identity(hash, Map.of())));
  }

  /** Writes a text of simple sentences. */
  static Path story(Path folder, int lines) throws IOException {
    List<String> people = List.of("king", "queen", "miller", "farmer", "sailor", "baker", "smith");
    SplittableRandom random = new SplittableRandom(1);
    return Files.write(
        folder.resolve("story.txt"),
        IntStream.range(0, lines)
            .mapToObj(
                any ->
                    "The %s met %d of the %ss."
                        .formatted(
                            people.get(random.nextInt(7)),
                            random.nextInt(100),
                            people.get(random.nextInt(7))))
            .toList());
  }
}
