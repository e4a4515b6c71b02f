package org.actornas.languagemodel.recipe.retrain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.fit.ExpectedWorkers;
import org.actornas.languagemodel.fit.FirstLines;
import org.actornas.languagemodel.fit.Fit;
import org.actornas.languagemodel.fit.FitRemarks;
import org.actornas.languagemodel.fit.FitRequest;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.PartsLayout;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.model.InitialWeights;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.RecurrentSupernet;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.languagemodel.recipe.FinalsModels;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.recipe.RecipeName;
import org.actornas.languagemodel.recipe.Wording;
import org.actornas.languagemodel.recipe.WorkerWeights;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.speed.TimeCharge;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.TrainingChecks;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.Supernet;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Variants;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;

/**
 * Searches with shared weights that only rank the cells. The finalists then train from scratch,
 * with sizes and a method of their own.
 *
 * @param model the shared model
 * @param regularization that of the shared model
 */
public record RetrainingRecipe(
    RecipeName name,
    SharedModelSettings model,
    Regularization regularization,
    TrainingSettings training,
    LstmSize lstm,
    Contest contest)
    implements Recipe {
  private static final int USEFUL_PASSES = 100;

  /**
   * Builds the recipe that some settings amount to.
   *
   * @param choices what the finals decide besides the wiring
   * @param timeWeight how much a model is charged for the time of its parts
   */
  public static RetrainingRecipe of(
      RecipeName name,
      SharedModelSettings model,
      Regularization regularization,
      TrainingSettings training,
      LstmSize lstm,
      List<Choice> choices,
      float timeWeight) {
    Cells cells = model.cells();
    boolean hasParts = cells.layout() instanceof PartsLayout;
    return new RetrainingRecipe(
        name,
        model,
        regularization,
        training,
        lstm,
        hasParts
            ? new PartsContest(
                cells, training, choices, timeWeight, training.sizing().sizesLstmAlike(lstm))
            : new CellContest(cells, training, choices));
  }

  @Override
  public Cells cells() {
    return model.cells();
  }

  /** These recipes act only through other keys. */
  @Override
  public List<String> fixedKeys() {
    return List.of();
  }

  @Override
  public CostModel device() {
    return CostModel.CPU;
  }

  @Override
  public Map<String, Object> defaultsFor(ExpectedWorkers workers) {
    return Map.of();
  }

  @Override
  public boolean fitsToText() {
    return training.sizing().bound().isPresent();
  }

  @Override
  public Fit fit(FitRequest request) {
    return new BoundedFit(this, request).fit();
  }

  @Override
  public int coresPerWorker(int cores, int workers) {
    return cores;
  }

  @Override
  public void requireModels(Corpus text, boolean retrains, boolean hasFinals)
      throws SearchFailedException {
    if (retrains) {
      TrainingChecks.require(training, cells(), text);
    } else if (hasFinals) {
      RecurrentCell least = RecurrentCell.of(new int[2 * fewestNodes() - 1]);
      TrainingChecks.requireModel(training, least, cells().nodeForm(), text);
    }
  }

  @Override
  public TrainingSettings.Sizes sharedSizes() {
    return new TrainingSettings.Sizes(
        model.embedding(), model.hidden(), model.batch(), model.bpttSteps());
  }

  @Override
  public String sharedKeys() {
    return "model";
  }

  @Override
  public ModelSettings sharedModel(int vocabulary) {
    return new ModelSettings(
        model.shape(vocabulary),
        model.batch(),
        model.bpttSteps(),
        regularization,
        model.extras().optimizer());
  }

  @Override
  public long sharedParameters(int vocabulary) {
    return model.shape(vocabulary).blocks().values().stream().mapToLong(BlockSize::size).sum();
  }

  @Override
  public Supernet supernet(Corpus text) {
    return new RecurrentSupernet(
        sharedModel(text.vocabulary().size()),
        cells().layout(),
        new InitialWeights(new CounterRandom(training.seed()), model.initialRange()),
        text.streams(Split.TRAIN, model.batch()).length());
  }

  @Override
  public WorkerWeights open(Corpus text, SessionSettings session) {
    SharedModel network =
        new SharedModel(
            sharedModel(text.vocabulary().size()), session, new CounterRandom(training.seed()));
    return () -> network;
  }

  @Override
  public boolean sharesDepth() {
    return model.sharesDepth();
  }

  @Override
  public boolean revisitsArchitectures() {
    return false;
  }

  @Override
  public TimeCharge charge(int vocabulary) {
    return contest.cost(vocabulary);
  }

  @Override
  public int fewestNodes() {
    return contest.fewestNodes();
  }

  @Override
  public int scoredMinibatches(int sharedMinibatches, int splitStreams) {
    return Integer.MAX_VALUE;
  }

  @Override
  public Optional<FinalsPlan> plan(FinalsPlan.Limits limits, double searched, long longest) {
    return FinalsPlan.of(limits, searched, longest);
  }

  @Override
  public Variants finalStage(int vocabulary, double closing, long longest) {
    RecurrentCell any = RecurrentCell.of(new int[2 * cells().nodes() - 1]);
    double weights = (double) new CellShape(any, model.shape(vocabulary)).parameters();
    return contest.variants(vocabulary, weights * model.batch() * model.bpttSteps(), closing);
  }

  @Override
  public double yardstickLength(CellShape winner, CellShape yardstick) {
    return 1;
  }

  @Override
  public String description() {
    return "cells of %s%s, %s"
        .formatted(
            cells().depth(fewestNodes()),
            cells().layout().wording().qualifier(),
            trainingDescription());
  }

  @Override
  public FitRemarks remarks(FitRequest request, Fit fit) {
    BoundedFit sizes = new BoundedFit(this, request);
    boolean isForGpu = sizes.device() == CostModel.GPU;
    Diagnostic assumption =
        Diagnostic.note(
            "speed-assumed",
            "the recipe %s assumes that %s trains the model, in minibatches of %d x %d. --parameters sets its size, and --recipe one-stage fits it to the workers"
                .formatted(
                    name.label(),
                    isForGpu
                        ? "one GPU with the speed of "
                            + Math.round(sizes.device().usableCores())
                            + " CPU cores"
                        : "one CPU core",
                    training.sizes().batch(),
                    training.sizes().steps()));
    List<Diagnostic> notes = new ArrayList<>();
    if (request.isTimed() && fit.passes() > USEFUL_PASSES) {
      notes.add(Diagnostic.note("text-short", "a text this short needs less --time"));
    }
    if (sizes.assumesSpeed() && (isForGpu || request.workers().areRemote())) {
      notes.add(assumption);
    }
    return new FitRemarks("at most", FirstLines.NONE.plus(notes));
  }

  @Override
  public Map<String, String> sizeFacts(int hidden) {
    boolean choosesSizes =
        !contest.choices().isEmpty() || training.sizing().givenHidden().isEmpty();
    String whose = choosesSizes ? " of the shared model" : "";
    Map<String, String> facts =
        new LinkedHashMap<>(Map.of("hidden size" + whose, Integer.toString(hidden)));
    facts.put("cell nodes" + whose, Integer.toString(cells().nodes()));
    return facts;
  }

  @Override
  public Wording wording(boolean hasFinals) {
    return contest.choices().isEmpty()
        ? Wording.FROM_SCRATCH
        : Wording.FROM_SCRATCH.noting(
            "A finalist may have only the first nodes of its candidate. Until its training ends, it is scored on a part of the validation split.");
  }

  @Override
  public FinalsModels models(FinalsResult finals) {
    return contest.models(finals);
  }
}
