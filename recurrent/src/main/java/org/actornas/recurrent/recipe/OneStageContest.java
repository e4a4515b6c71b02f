package org.actornas.recurrent.recipe;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Trial;
import org.actornas.recurrent.form.Cells;
import org.actornas.recurrent.form.Parts;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.training.Choice;
import org.actornas.recurrent.training.TrainingSettings;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.WinnerRules;

/**
 * The finals of a search whose best candidate trains on from the shared weights, without a rival.
 *
 * @param timeWeight the percent of perplexity that one percent of time costs
 */
record OneStageContest(
    Cells cells,
    TrainingSettings training,
    float timeWeight,
    StepCost stepCost,
    boolean hasYardstick)
    implements Contest {
  /**
   * A candidate must beat the default by this factor, because a small early lead often does not
   * last.
   */
  private static final double MARGIN = 1.01;

  @Override
  public List<Choice> choices() {
    return List.of();
  }

  @Override
  public int fewestNodes() {
    return 1;
  }

  @Override
  public Optional<FinalsPlan> plan(FinalsPlan.Limits limits, double searched, long longest) {
    return FinalsPlan.divide(limits, searched, longest, false)
        .map(plan -> plan.withYardstick(hasYardstick));
  }

  @Override
  public WinnerRules variants(int vocabulary, double sharedWork, double tested, long longest) {
    Architecture standard = cells.architecture(cells.layout().standard().orElseThrow());
    return new WinnerRules(
        standard,
        new BestCandidate(cells, cost(vocabulary), standard)::finalists,
        List.of(Choice.LEARNING_RATE.at(training.descent().learningRate())),
        1,
        tested / 2 / training.sizes().tokens(),
        longest);
  }

  @Override
  public TimeCharge cost(int vocabulary) {
    ToDoubleFunction<RecurrentCell> step =
        model -> stepCost.of(training.shape(model, cells.nodeForm(), vocabulary), training.sizes());
    double plain = step.applyAsDouble(RecurrentCell.lstm(Parts.NONE));
    return model -> StrictMath.pow(step.applyAsDouble(model) / plain, timeWeight);
  }

  @Override
  public FinalsModels models(FinalsResult finals) {
    return new OneStageFinals(finals, cells);
  }

  private record BestCandidate(Cells cells, TimeCharge cost, Architecture standard) {
    /** Returns the best candidate, and then the default as its reserve. */
    List<Trial> finalists(List<Trial> ranked) {
      return Stream.concat(
              ranked.stream().min(Comparator.comparingDouble(this::value)).stream(),
              ranked.stream().filter(this::isDefault).limit(1))
          .distinct()
          .toList();
    }

    private boolean isDefault(Trial trial) {
      return cells.cell(trial.architecture()).equals(cells.cell(standard));
    }

    private double value(Trial trial) {
      RecurrentCell model = cells.cell(trial.architecture());
      return Objective.PERPLEXITY.of(trial.result())
          * cost.handicap(model)
          * (isDefault(trial) ? 1 : MARGIN);
    }
  }
}
