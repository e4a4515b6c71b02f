package org.actornas.languagemodel.recipe.onestage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.languagemodel.export.BaseModel;
import org.actornas.languagemodel.fit.ExpectedWorkers;
import org.actornas.languagemodel.fit.Fit;
import org.actornas.languagemodel.fit.FitRemarks;
import org.actornas.languagemodel.fit.FitRequest;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.Layout;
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
import org.actornas.languagemodel.training.TrainingChecks;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.WinnerRules;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;

/**
 * Trains one given model, as the {@link OneStageRecipe} trains its winner. The model is the only
 * candidate, so all that precedes the training is its score.
 *
 * @param first the recipe that has made the model, and gives its sizes and its method
 * @param base the folder with the model's weights; empty for random ones
 */
public record FurtherRecipe(Recipe first, RecurrentCell model, Optional<Path> base)
    implements Recipe {

  private static final Wording WORDS =
      new Wording(
          new Wording.Training("on from the base model", "trained", "trained model", ""),
          Wording.FROM_SCRATCH.samples(),
          "");

  @Override
  public RecipeName name() {
    return first.name();
  }

  @Override
  public boolean searches() {
    return false;
  }

  @Override
  public boolean trainsFromScratch() {
    return base.isEmpty();
  }

  @Override
  public Cells cells() {
    return new Cells(model.nodes(), first.cells().nodeForm(), model.output(), Layout.of(model));
  }

  @Override
  public TrainingSettings training() {
    return first.training();
  }

  @Override
  public LstmSize lstm() {
    return LstmSize.NONE;
  }

  @Override
  public List<String> fixedKeys() {
    return List.of("nas.run.recipe", "nas.facts.base-architecture", "nas." + sharedKeys());
  }

  // ---- The sizes are those of the model.

  private CellShape shape(int vocabulary) {
    return training().shape(model, cells().nodeForm(), vocabulary);
  }

  @Override
  public CostModel device() {
    return first.device();
  }

  @Override
  public Map<String, Object> defaultsFor(ExpectedWorkers workers) {
    return Map.of();
  }

  @Override
  public boolean fitsToText() {
    return false;
  }

  @Override
  public Fit fit(FitRequest request) {
    return first.fit(request);
  }

  @Override
  public int coresPerWorker(int cores, int workers) {
    return Math.max(1, cores / workers);
  }

  @Override
  public void requireModels(Corpus text, boolean retrains, boolean hasFinals)
      throws SearchFailedException {
    TrainingChecks.requireModel(training(), model, cells().nodeForm(), text);
    if (base.isPresent()) {
      try {
        var _ = BaseModel.weights(base.get(), shape(text.vocabulary().size()));
      } catch (IOException e) {
        throw BaseModel.unreadable(base.get(), e);
      }
    }
  }

  // ---- Each worker reads the model's weights, so the store has none.

  @Override
  public TrainingSettings.Sizes sharedSizes() {
    return training().sizes();
  }

  @Override
  public String sharedKeys() {
    return "from-scratch";
  }

  @Override
  public ModelSettings sharedModel(int vocabulary) {
    return new ModelSettings(
        shape(vocabulary).sizes(),
        sharedSizes().batch(),
        sharedSizes().steps(),
        training().regularization());
  }

  @Override
  public long sharedParameters(int vocabulary) {
    return shape(vocabulary).parameters();
  }

  @Override
  public Supernet supernet(Corpus text) {
    return new NoBlocks(Float.BYTES * sharedParameters(text.vocabulary().size()));
  }

  /** A supernet without blocks, whose size is that of the weights which a team exchanges. */
  private record NoBlocks(long bytes) implements Supernet {

    @Override
    public Map<BlockName, BlockSize> blocks() {
      return Map.of();
    }

    @Override
    public List<BlockValue> initialValues() {
      return List.of();
    }

    @Override
    public List<BlockName> touchedBy(List<Architecture> architectures) {
      return List.of();
    }

    @Override
    public StreamCursor start(int id) {
      return new StreamCursor(id, 0, new float[0]);
    }

    @Override
    public long cursorBytes() {
      return 0;
    }
  }

  @Override
  public WorkerWeights open(Corpus text, SessionSettings session) {
    return new BaseWeights(
        base, text.lexicon(), shape(text.vocabulary().size()), training(), session);
  }

  @Override
  public boolean sharesDepth() {
    return false;
  }

  @Override
  public boolean revisitsArchitectures() {
    return true;
  }

  @Override
  public TimeCharge charge(int vocabulary) {
    return any -> 1;
  }

  // ---- The model trains on.

  @Override
  public int fewestNodes() {
    return model.nodes();
  }

  @Override
  public int scoredMinibatches(int sharedMinibatches, int splitStreams) {
    return Integer.MAX_VALUE;
  }

  /** The budget is a multiple of all passes that from-scratch.epochs allows. */
  @Override
  public Optional<FinalsPlan> plan(FinalsPlan.Limits limits, double searched, long longest) {
    return FinalsPlan.divide(limits, (double) longest, longest, false);
  }

  @Override
  public WinnerRules finalStage(int vocabulary, double closing, long longest) {
    return new WinnerRules(
        cells().architecture(model),
        ranked -> ranked,
        List.of(Choice.LEARNING_RATE.at(training().descent().learningRate())),
        1,
        closing,
        longest);
  }

  @Override
  public double yardstickLength(CellShape winner, CellShape yardstick) {
    return 1;
  }

  // ---- The user reads the result.

  @Override
  public String description() {
    return "%s of %s, %s"
        .formatted(
            trainsFromScratch() ? "training" : "further training", model, trainingDescription());
  }

  @Override
  public FitRemarks remarks(FitRequest request, Fit fit) {
    return first.remarks(request, fit);
  }

  @Override
  public Map<String, String> sizeFacts(int hidden) {
    return Map.of("hidden size", Integer.toString(hidden));
  }

  @Override
  public Wording wording(boolean hasFinals) {
    return trainsFromScratch() ? Wording.FROM_SCRATCH : WORDS;
  }

  @Override
  public FinalsModels models(FinalsResult finals) {
    return new OneStageTable(finals, cells());
  }
}
