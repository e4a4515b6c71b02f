package org.actornas.recurrent;

import java.nio.file.Path;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.Supernet;
import org.actornas.recurrent.cell.Regularization;
import org.actornas.recurrent.engine.EngineSettings;
import org.actornas.recurrent.engine.WorkerEngine;
import org.actornas.recurrent.form.Cells;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.model.InitialWeights;
import org.actornas.recurrent.model.ModelSettings;
import org.actornas.recurrent.model.RecurrentSupernet;
import org.actornas.recurrent.model.SharedModel;
import org.actornas.recurrent.recipe.Recipe;
import org.actornas.recurrent.speed.TimeCost;
import org.actornas.recurrent.speed.TimeGoal;
import org.actornas.recurrent.speed.TokenTimes;
import org.actornas.recurrent.speed.TokenTimesFile;
import org.actornas.recurrent.training.TrainingSettings;
import org.actornas.recurrent.training.lease.TrainableModel;
import org.actornas.recurrent.training.lease.Trainings;
import org.actornas.recurrent.training.model.CellShape;
import org.actornas.recurrent.training.model.OneStageModel;
import org.actornas.recurrent.training.model.OneStageSupernet;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.Presentation;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.FinalStageRules;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.TaskSizes;
import org.actornas.runs.plan.Variants;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.CorpusException;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Streams;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Problem;
import org.actornas.worker.engine.Workload;

/** Finds the cell with the lowest perplexity in a language model whose weights all cells share. */
public record RecurrentProblem(
    ConfiguredCorpus corpus,
    LanguageModelSettings model,
    Regularization regularization,
    SearchSettings schedule,
    Validation validation,
    Recipe recipe,
    Trainings trainings)
    implements Problem {
  private static final int FEWEST_SCORED = 8;

  /**
   * How cells are evaluated.
   *
   * @param batch the number of parallel streams in the minibatch from which a reward is computed
   * @param splitStreams the number of parallel streams used to score a whole split
   * @param gradients whether the strategy needs a gradient for each choice
   */
  public record Validation(int batch, int splitStreams, boolean gradients, TimeGoal time) {}

  public RecurrentProblem {
    model = model.under(recipe);
  }

  @Override
  public SearchSpace space() {
    return model.cells().space();
  }

  @Override
  public Optional<Architecture> prior() {
    Cells cells = model.cells();
    return cells
        .layout()
        .standard()
        .map(usual -> cells.architecture(usual).first(cells.layout().leading()));
  }

  @Override
  public Objectives objectives() {
    return validation.time().objectives();
  }

  @Override
  public boolean revisitsArchitectures() {
    return recipe.keepsWeights();
  }

  @Override
  public ResultRules resultRules() {
    return ResultRules.advising(Remedy.DIVERGED_SEARCH);
  }

  @Override
  public String json(Architecture architecture) {
    return model.cells().json(architecture);
  }

  @Override
  public boolean trainsJointly() {
    return true;
  }

  @Override
  public CorpusWorkload load() throws SearchFailedException {
    Corpus text = corpus.load();
    requireFit(text);
    return on(text);
  }

  /**
   * Checks that a corpus is usable for the search.
   *
   * @throws SearchFailedException if the model's weights would be too large with this vocabulary,
   *     or if a split is too short
   */
  public void requireFit(Corpus text) throws SearchFailedException {
    ConfiguredCorpus.requireSizes(
        "nas.model", model.embedding(), model.hidden(), model.cells().nodeForm(), text);
    int steps = model.bpttSteps();
    try {
      text.requireStreams(
          Split.TRAIN,
          recipe.keepsWeights() ? "from-scratch.batch-size" : "model.batch-size",
          model.batch(),
          steps);
      text.requireStreams(Split.VALID, "evaluation.batch-size", validation.batch(), steps);
      text.requireStreams(Split.VALID, "evaluation.split-streams", validation.splitStreams(), 1);
    } catch (CorpusException e) {
      throw ConfiguredCorpus.unusable(e.with(text.doubt()));
    }
    if (recipe.keepsWeights()) {
      ConfiguredCorpus.requireModel(
          recipe.training(), model.cells().largest(), model.cells().nodeForm(), text);
    } else if (schedule.candidates().retrained() > 0) {
      ConfiguredCorpus.requireForTraining(recipe.training(), model.cells(), text);
    } else if (trainings.finals().budget() > 0) {
      RecurrentCell least = RecurrentCell.of(new int[2 * recipe.contest().fewestNodes() - 1]);
      ConfiguredCorpus.requireModel(recipe.training(), least, model.cells().nodeForm(), text);
    }
  }

  /** The settings of the shared model for a corpus. */
  public ModelSettings sharedModel(Corpus text) {
    if (recipe.keepsWeights()) {
      return new ModelSettings(
          recipe.sharedShape(text.vocabulary().size()).sizes(),
          model.batch(),
          model.bpttSteps(),
          recipe.training().regularization());
    }
    return new ModelSettings(
        model.shape(text.vocabulary().size()),
        model.batch(),
        model.bpttSteps(),
        regularization,
        model.extras().optimizer());
  }

  /** Returns the work on a corpus that fits. */
  public CorpusWorkload on(Corpus text) {
    CounterRandom random = new CounterRandom(recipe.training().seed());
    EngineSettings settings =
        new EngineSettings(
            sharedModel(text),
            model.cells(),
            validation.batch(),
            new EngineSettings.Scoring(validation.splitStreams(), scoredMinibatches()),
            validation.gradients(),
            new EngineSettings.Reward(
                schedule.controller().rewardScale(),
                recipe.contest().cost(text.vocabulary().size())),
            model.sharesDepth());
    TrainingSettings training = recipe.training();
    Supernet supernet =
        recipe.keepsWeights()
            ? new OneStageSupernet(
                recipe.sharedShape(text.vocabulary().size()),
                settings.model(),
                training.method(),
                training.descent().learningRate(),
                text,
                random)
            : new RecurrentSupernet(
                settings.model(),
                model.cells().layout(),
                new InitialWeights(random, model.initialRange()),
                text.streams(Split.TRAIN, model.batch()).length());
    return new CorpusWorkload(text) {
      @Override
      public Engine engine(Seat seat) {
        Optional<TimeCost> time = timeCost(text, seat);
        if (recipe.mayLookUp()) {
          var unused =
              text.index(); // before the first lease, whose time counts as the worker's speed
        }
        Optional<OneStageModel> kept =
            supernet instanceof OneStageSupernet net
                ? Optional.of(new OneStageModel(net, seat.session()))
                : Optional.empty();
        return new WorkerEngine(
            settings,
            text,
            kept.isPresent()
                ? kept.get()
                : new SharedModel(settings.model(), seat.session(), random),
            seat.progress(),
            new TrainableModel.Bench(recipe, trainings, text, seat, kept, System::nanoTime),
            time);
      }

      @Override
      public Optional<Supernet> supernet() {
        return Optional.of(supernet);
      }

      @Override
      public long tokens(long progress) {
        return progress;
      }
    };
  }

  /**
   * A winner that trains on is chosen on half the tokens of an epoch, because the whole split may
   * take longer than the search.
   */
  private int scoredMinibatches() {
    return recipe.keepsWeights() && trainings.finals().budget() > 0
        ? (int)
            Math.max(
                FEWEST_SCORED,
                (long) schedule.shared().minibatches()
                    * model.batch()
                    / 2
                    / validation.splitStreams())
        : Integer.MAX_VALUE;
  }

  private Optional<TimeCost> timeCost(Corpus text, Workload.Seat seat) {
    if (!validation.time().counts()) {
      return Optional.empty();
    }
    Path runs = seat.run().toAbsolutePath().normalize().resolveSibling("");
    TokenTimes times =
        TokenTimesFile.load(
            runs,
            model.cells(),
            recipe.training(),
            text,
            seat.session(),
            seat.progress()::incrementAndGet);
    return Optional.of(new TimeCost(validation.time(), times));
  }

  @Override
  public TaskSizes sizes(CorpusFacts text) {
    return new TaskSizes(
        (double) model.bpttSteps() * model.batch(),
        (double) model.bpttSteps() * validation.batch(),
        Math.min(
            text.validTokens(),
            (double) scoredMinibatches() * validation.splitStreams() * model.bpttSteps()),
        (double) trainings.retrainingEpochs() * text.trainTokens(),
        recipe.training().sizes().tokens() * finalStage(text).cost());
  }

  /** A text that is too short for the settings of a training from scratch has no finals. */
  @Override
  public Optional<FinalsPlan> finals(CorpusFacts text) {
    TrainingSettings settings = recipe.training();
    TrainingSettings.Sizes sizes = settings.sizes();

    int scored = Math.min(text.validTokens(), text.testTokens());
    if (longest(text) == 0 || Streams.minibatchCount(scored, settings.testStreams(), 1) == 0) {
      return Optional.empty();
    }
    double searched =
        (double) schedule.epochs()
            * schedule.shared().minibatches()
            * model.batch()
            * model.bpttSteps();
    return recipe.contest().plan(trainings.finals(), searched / sizes.tokens(), longest(text));
  }

  /** The minibatches of all passes that a training may make over a text. */
  private long longest(CorpusFacts text) {
    TrainingSettings.Sizes sizes = recipe.training().sizes();
    return (long) recipe.training().limits().maxEpochs()
        * Streams.minibatchCount(text.trainTokens(), sizes.batch(), sizes.steps());
  }

  @Override
  public FinalStageRules finalStage(CorpusFacts text) {
    if (trainings.finals().budget() == 0) {
      return Variants.NONE;
    }
    RecurrentCell any = RecurrentCell.of(new int[2 * model.cells().nodes() - 1]);
    double weights = (double) new CellShape(any, model.shape(text.vocabulary())).parameters();
    return recipe
        .contest()
        .variants(
            text.vocabulary(),
            weights * model.batch() * model.bpttSteps(),
            2.0 * text.validTokens() + text.testTokens(),
            longest(text));
  }

  @Override
  public Presentation presentation() {
    return new LanguageModelPresentation(model, recipe, trainings.finals().budget() > 0);
  }
}
