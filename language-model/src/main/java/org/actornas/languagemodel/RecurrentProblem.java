package org.actornas.languagemodel;

import java.nio.file.Path;
import java.util.Optional;
import org.actornas.languagemodel.engine.EngineSettings;
import org.actornas.languagemodel.engine.WorkerEngine;
import org.actornas.languagemodel.export.BaseModel;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.recipe.WorkerWeights;
import org.actornas.languagemodel.speed.TimeCost;
import org.actornas.languagemodel.speed.TimeGoal;
import org.actornas.languagemodel.speed.TokenTimes;
import org.actornas.languagemodel.speed.TokenTimesFile;
import org.actornas.languagemodel.training.TrainingChecks;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.lease.LeaseRunner;
import org.actornas.languagemodel.training.lease.StateExport;
import org.actornas.languagemodel.training.lease.Trainings;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.Supernet;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.Presentation;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.FinalStageRules;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.TaskSizes;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.plan.WorkPlan;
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
    SearchSettings schedule,
    Validation validation,
    Recipe recipe,
    Trainings trainings)
    implements Problem {

  /**
   * How cells are evaluated.
   *
   * @param batch the number of parallel streams in the minibatch from which a reward is computed
   * @param splitStreams the number of parallel streams used to score a whole split
   * @param gradients whether the strategy needs a gradient for each choice
   */
  public record Validation(int batch, int splitStreams, boolean gradients, TimeGoal time) {}

  /** Whether the configuration asks for a final stage. */
  boolean hasFinals() {
    return trainings.finals().budget() > 0;
  }

  @Override
  public SearchSpace space() {
    return recipe.cells().space();
  }

  @Override
  public Optional<Architecture> prior() {
    Cells cells = recipe.cells();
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
    return recipe.revisitsArchitectures();
  }

  @Override
  public ResultRules resultRules() {
    return ResultRules.advising(Remedy.DIVERGED_SEARCH);
  }

  @Override
  public String json(Architecture architecture) {
    return recipe.cells().json(architecture);
  }

  @Override
  public boolean trainsJointly() {
    return true;
  }

  @Override
  public Optional<StateExporter> stateExporter() {
    return Optional.of(
        (work, state, folder) ->
            new StateExport(recipe, trainings, corpus.load()).write(work, state, folder));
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
    TrainingSettings.Sizes shared = recipe.sharedSizes();
    TrainingChecks.requireSizes(
        "nas." + recipe.sharedKeys(), shared.sizing(), recipe.cells().nodeForm(), text);
    try {
      text.requireStreams(
          Split.TRAIN,
          recipe.sharedKeys() + ".batch-size",
          shared.batch(),
          recipe.searches() ? shared.steps() : 1);
      text.requireStreams(Split.VALID, "evaluation.batch-size", validation.batch(), shared.steps());
      text.requireStreams(Split.VALID, "evaluation.split-streams", validation.splitStreams(), 1);
    } catch (CorpusException e) {
      throw TrainingChecks.unusable(e.with(text.doubt()));
    }
    recipe.requireModels(text, schedule.candidates().retrained() > 0, hasFinals());
  }

  /** Returns the work on a corpus that fits. */
  public CorpusWorkload on(Corpus text) {
    // all nodes must begin at the same model
    String ofBase =
        corpus.base().map(base -> "+base-model-" + BaseModel.fingerprint(base)).orElse("");
    int vocabulary = text.vocabulary().size();
    EngineSettings settings =
        new EngineSettings(
            recipe.sharedModel(vocabulary),
            recipe.cells(),
            validation.batch(),
            new EngineSettings.Scoring(validation.splitStreams(), scoredMinibatches()),
            validation.gradients(),
            new EngineSettings.Reward(
                schedule.controller().rewardScale(), recipe.charge(vocabulary)),
            recipe.sharesDepth());
    Supernet supernet = recipe.supernet(text);
    return new CorpusWorkload(text) {
      @Override
      public Engine engine(Seat seat) {
        Optional<TimeCost> time = timeCost(text, seat);
        if (recipe.mayLookUp()) {
          var _ = text.index(); // before the first lease, whose time counts as the worker's speed
        }
        WorkerWeights weights = recipe.open(text, seat.session().forSteps(sharedSteps()));
        return new WorkerEngine(
            settings,
            text,
            weights.network(),
            seat.progress(),
            new LeaseRunner(recipe, trainings, text, seat, weights, System::nanoTime),
            time);
      }

      @Override
      public Optional<Supernet> supernet() {
        return Optional.of(supernet);
      }

      @Override
      public String hash() {
        return super.hash() + ofBase;
      }

      @Override
      public long tokens(long progress) {
        return progress;
      }
    };
  }

  private long sharedSteps() {
    return (long) schedule.epochs()
        * (schedule.shared().minibatches() + schedule.controller().steps());
  }

  private int scoredMinibatches() {
    return hasFinals()
        ? recipe.scoredMinibatches(schedule.shared().minibatches(), validation.splitStreams())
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
            recipe.cells(),
            recipe.training(),
            text,
            seat.session(),
            seat.progress()::incrementAndGet);
    return Optional.of(new TimeCost(validation.time(), times));
  }

  @Override
  public WorkPlan workOn(CorpusFacts text) {
    return new WorkPlan() {
      @Override
      public TaskSizes sizes() {
        TrainingSettings.Sizes shared = recipe.sharedSizes();
        return new TaskSizes(
            (double) shared.tokens(),
            (double) shared.steps() * validation.batch(),
            Math.min(
                text.validTokens(),
                (double) scoredMinibatches() * validation.splitStreams() * shared.steps()),
            (double) trainings.retrainingEpochs() * text.trainTokens(),
            recipe.training().sizes().tokens() * finalStage().cost());
      }

      /* A text that is too short for the settings of a training has no finals. */
      @Override
      public Optional<FinalsPlan> finals() {
        TrainingSettings settings = recipe.training();
        TrainingSettings.Sizes sizes = settings.sizes();

        int scored = Math.min(text.validTokens(), text.testTokens());
        if (longest() == 0 || Streams.minibatchCount(scored, settings.testStreams(), 1) == 0) {
          return Optional.empty();
        }
        double searched =
            (double) schedule.epochs()
                * schedule.shared().minibatches()
                * recipe.sharedSizes().tokens();
        return recipe.plan(trainings.finals(), searched / sizes.tokens(), longest());
      }

      /* The minibatches of all passes that a training may make over a text. */
      private long longest() {
        TrainingSettings.Sizes sizes = recipe.training().sizes();
        return (long) recipe.training().limits().maxEpochs()
            * Streams.minibatchCount(text.trainTokens(), sizes.batch(), sizes.steps());
      }

      @Override
      public FinalStageRules finalStage() {
        // the last tests read the validation split twice, and at twice the speed of training
        double closing =
            (2.0 * text.validTokens() + text.testTokens()) / 2 / recipe.training().sizes().tokens();
        return hasFinals()
            ? recipe.finalStage(text.vocabulary(), closing, longest())
            : Variants.NONE;
      }
    };
  }

  @Override
  public Presentation presentation() {
    return new LanguageModelPresentation(recipe, hasFinals(), corpus.maxScored());
  }
}
