package org.actornas.languagemodel.recipe.onestage;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.actornas.languagemodel.fit.ExpectedWorkers;
import org.actornas.languagemodel.fit.Fit;
import org.actornas.languagemodel.fit.FitRemarks;
import org.actornas.languagemodel.fit.FitRequest;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.recipe.FinalsModels;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.recipe.RecipeName;
import org.actornas.languagemodel.recipe.Wording;
import org.actornas.languagemodel.recipe.WorkerWeights;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.speed.TimeCharge;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.languagemodel.training.TrainingChecks;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.languagemodel.training.model.Sizing;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Labelled;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Work;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.WinnerRules;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;

/**
 * Trains one model from the first minibatch to the last. It is an LSTM with additions, and the
 * shared weights are its own.
 *
 * <ol>
 *   <li>Rules give its sizes ({@link OneStageFit}).
 *   <li>The controller turns the additions on and off, while the workers train the shared weights
 *       ({@link OneStageSupernet}, {@link OneStageModel}).
 *   <li>The best final sample wins, if it clearly beats the default.
 *   <li>All workers train the winner on from the shared weights, while the learning rate falls to
 *       zero. The controller's {@code WinnerTraining} plans the leases.
 *   <li>The last lease tests and exports the model, as in any recipe ({@code ModelExport}).
 * </ol>
 *
 * @param timeWeight the percent of perplexity that one percent of time costs
 */
public record OneStageRecipe(
    Cells cells, TrainingSettings training, LstmSize lstm, float timeWeight, CostModel device)
    implements Recipe {
  private static final int FEWEST_SCORED = 8;

  /**
   * A candidate must beat the default by this factor, because a small early lead often does not
   * last.
   */
  private static final double MARGIN = 1.01;

  /** The usual work of a whole search with a yardstick, as a multiple of its winner's training. */
  private static final double WITH_SEARCH = 1.27;

  /** Gives all models the same widths. */
  public OneStageRecipe {
    Sizing keys = training.sizing();
    training =
        training.with(
            new CommonWidths(
                keys.embedding(), keys.givenHidden().orElse(0), keys.bound(), cells.largest()));
  }

  @Override
  public RecipeName name() {
    return RecipeName.ONE_STAGE;
  }

  @Override
  public List<String> fixedKeys() {
    return List.of("nas.run.recipe", "nas." + sharedKeys());
  }

  // ---- 1. The sizes follow from the time, the text and the workers.

  @Override
  public Map<String, Object> defaultsFor(ExpectedWorkers workers) {
    return workers.haveGpus()
        ? Map.of("nas.search.assumed-device", Labelled.labelOf(CostModel.GPU))
        : Map.of();
  }

  @Override
  public boolean fitsToText() {
    return true;
  }

  @Override
  public Fit fit(FitRequest request) {
    return OneStageFit.of(this, request).fit();
  }

  /** The model is sized for a number of workers, which share the cores. */
  @Override
  public int coresPerWorker(int cores, int workers) {
    return Math.max(1, cores / workers);
  }

  @Override
  public void requireModels(Corpus text, boolean retrains, boolean hasFinals)
      throws SearchFailedException {
    TrainingChecks.requireModel(training, cells.largest(), cells.nodeForm(), text);
  }

  // ---- 2. The workers train the shared weights, with the sizes and the method of the winner.

  @Override
  public TrainingSettings.Sizes sharedSizes() {
    return training.sizes();
  }

  @Override
  public String sharedKeys() {
    return "from-scratch";
  }

  /** The LSTM with all additions, and the matrices of every wiring. */
  private CellShape sharedShape(int vocabulary) {
    return new CellShape(
        cells.largest(),
        training.shape(cells.largest(), cells.nodeForm(), vocabulary).sizes(),
        true);
  }

  @Override
  public ModelSettings sharedModel(int vocabulary) {
    return new ModelSettings(
        sharedShape(vocabulary).sizes(),
        training.sizes().batch(),
        training.sizes().steps(),
        training.regularization());
  }

  @Override
  public long sharedParameters(int vocabulary) {
    return sharedShape(vocabulary).parameters();
  }

  @Override
  public OneStageSupernet supernet(Corpus text) {
    int vocabulary = text.vocabulary().size();
    return new OneStageSupernet(
        sharedShape(vocabulary),
        sharedModel(vocabulary),
        training.method(),
        training.descent().learningRate(),
        text,
        new CounterRandom(training.seed()));
  }

  @Override
  public WorkerWeights open(Corpus text, SessionSettings session) {
    return new InheritedWeights(new OneStageModel(supernet(text), session));
  }

  @Override
  public boolean sharesDepth() {
    return false;
  }

  /** The search space is small, so only bad architectures would be left to train. */
  @Override
  public boolean revisitsArchitectures() {
    return true;
  }

  @Override
  public TimeCharge charge(int vocabulary) {
    ToDoubleFunction<RecurrentCell> step =
        model -> device.of(training.shape(model, cells.nodeForm(), vocabulary), training.sizes());
    double plain = step.applyAsDouble(RecurrentCell.lstm(Parts.NONE));
    return model -> StrictMath.pow(step.applyAsDouble(model) / plain, timeWeight);
  }

  // ---- 3. The best final sample wins.

  @Override
  public int fewestNodes() {
    return 1;
  }

  /**
   * Half the tokens of an epoch decide, because the whole split may take longer than the search.
   */
  @Override
  public int scoredMinibatches(int sharedMinibatches, int splitStreams) {
    return (int)
        Math.max(
            FEWEST_SCORED, (long) sharedMinibatches * training.sizes().batch() / 2 / splitStreams);
  }

  /** Returns the best candidate, and then the default as its reserve. */
  private List<Trial> choose(List<Trial> ranked, TimeCharge charge) {
    ToDoubleFunction<Trial> value =
        trial ->
            Objective.PERPLEXITY.of(trial.result())
                * charge.handicap(cells.cell(trial.architecture()))
                * (isDefault(trial) ? 1 : MARGIN);
    return Stream.concat(
            ranked.stream().min(Comparator.comparingDouble(value)).stream(),
            ranked.stream().filter(this::isDefault).limit(1))
        .distinct()
        .toList();
  }

  private boolean isDefault(Trial trial) {
    return cells.cell(trial.architecture()).equals(cells.cell(standard()));
  }

  private Architecture standard() {
    return cells.architecture(cells.layout().standard().orElseThrow());
  }

  // ---- 4. The winner trains on.

  /** The winner gets the whole budget, whether or not a yardstick trains beside it. */
  @Override
  public Optional<FinalsPlan> plan(FinalsPlan.Limits limits, double searched, long longest) {
    return FinalsPlan.divide(limits, searched, longest, false)
        .map(plan -> plan.withYardstick(lstm != LstmSize.NONE));
  }

  @Override
  public WinnerRules finalStage(int vocabulary, double closing, long longest) {
    TimeCharge charge = charge(vocabulary);
    return new WinnerRules(
        standard(),
        ranked -> choose(ranked, charge),
        List.of(Choice.LEARNING_RATE.at(training.descent().learningRate())),
        1,
        closing,
        longest);
  }

  /**
   * Lets the winner begin at the shared weights. A yardstick and a retraining begin at random ones.
   */
  private record InheritedWeights(OneStageModel network) implements WorkerWeights {
    @Override
    public void prepare(Trainer trainer, Work.TrainModel work) {
      if (work.isRetraining()) {
        return;
      }
      trainer.spareValidations();
      if (!work.yardstick() && trainer.progress().steps().taken() == 0) {
        trainer.inherit(network.weightsOf(trainer.shape()));
      }
    }

    /** The winner and the yardstick. */
    @Override
    public int lastingModels() {
      return 2;
    }
  }

  /**
   * The yardstick gets the winner's time. Its minibatches are cheaper, and make up for the search.
   */
  @Override
  public double yardstickLength(CellShape winner, CellShape yardstick) {
    return Math.max(1, device.of(winner, training.sizes()) / device.of(yardstick, training.sizes()))
        * WITH_SEARCH;
  }

  // ---- 5. The user reads the result.

  @Override
  public String description() {
    return "an LSTM with searched parts, " + trainingDescription();
  }

  @Override
  public FitRemarks remarks(FitRequest request, Fit fit) {
    return OneStageWords.remarks(this, request, fit);
  }

  @Override
  public Map<String, String> sizeFacts(int hidden) {
    Map<String, String> facts =
        new LinkedHashMap<>(Map.of("hidden size", Integer.toString(hidden)));
    String whose = training.sizing().givenHidden().isEmpty() ? " of the shared model" : "";
    facts.put("cell nodes" + whose, Integer.toString(cells.nodes()));
    return facts;
  }

  @Override
  public Wording wording(boolean hasFinals) {
    return hasFinals ? OneStageWords.TRAINED_ON : Wording.FROM_SCRATCH;
  }

  @Override
  public FinalsModels models(FinalsResult finals) {
    return new OneStageTable(finals, cells);
  }
}
