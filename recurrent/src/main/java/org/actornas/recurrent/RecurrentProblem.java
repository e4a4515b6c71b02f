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
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.corpus.CorpusException;
import org.actornas.recurrent.corpus.Split;
import org.actornas.recurrent.corpus.Streams;
import org.actornas.recurrent.engine.EngineSettings;
import org.actornas.recurrent.engine.WorkerEngine;
import org.actornas.recurrent.form.Parts;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.model.InitialWeights;
import org.actornas.recurrent.model.ModelSettings;
import org.actornas.recurrent.model.RecurrentSupernet;
import org.actornas.recurrent.scratch.ScratchSettings;
import org.actornas.recurrent.scratch.model.CellShape;
import org.actornas.recurrent.speed.TimeCost;
import org.actornas.recurrent.speed.TimeGoal;
import org.actornas.recurrent.speed.TokenTimes;
import org.actornas.recurrent.speed.TokenTimesFile;
import org.actornas.recurrent.training.CellTrainee;
import org.actornas.recurrent.training.CellVariants;
import org.actornas.recurrent.training.PartsCost;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.Presentation;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.TaskSizes;
import org.actornas.runs.plan.Variants;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Problem;
import org.actornas.worker.engine.Workload;

/**
 * Finds the cell with the lowest perplexity in a language model whose weights all cells share.
 *
 * @param recipe the settings for all training from scratch
 */
public record RecurrentProblem(
    ConfiguredCorpus corpus,
    LanguageModelSettings model,
    Regularization regularization,
    SearchSettings schedule,
    Validation validation,
    CellTrainee.Recipe recipe)
    implements Problem {
  /**
   * How cells are evaluated.
   *
   * @param batch the number of parallel streams in the minibatch from which a reward is computed
   * @param splitStreams the number of parallel streams used to score a whole split
   * @param gradients whether the strategy needs a gradient for each choice
   */
  public record Validation(int batch, int splitStreams, boolean gradients, TimeGoal time) {}

  @Override
  public SearchSpace space() {
    return model.cells().space();
  }

  @Override
  public Objectives objectives() {
    return validation.time().objectives();
  }

  @Override
  public boolean revisitsArchitectures() {
    return false;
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
      text.requireStreams(Split.TRAIN, "model.batch-size", model.batch(), steps);
      text.requireStreams(Split.VALID, "evaluation.batch-size", validation.batch(), steps);
      text.requireStreams(Split.VALID, "evaluation.split-streams", validation.splitStreams(), 1);
    } catch (CorpusException e) {
      throw ConfiguredCorpus.unusable(e.with(text.doubt()));
    }
    if (schedule.candidates().retrained() > 0) {
      ConfiguredCorpus.requireForTraining(recipe.settings(), model.cells(), text);
    } else if (recipe.limits().budget() > 0) {
      int nodes = new CellVariants(recipe, model.cells(), text.vocabulary().size()).fewestNodes();
      ConfiguredCorpus.requireModel(recipe.settings(), nodes, model.cells().nodeForm(), text);
    }
  }

  /** The settings of the shared model for a corpus. */
  public ModelSettings sharedModel(Corpus text) {
    return new ModelSettings(
        model.shape(text.vocabulary().size()), model.batch(), model.bpttSteps(), regularization);
  }

  /** Returns the work on a corpus that fits. */
  public CorpusWorkload on(Corpus text) {
    CounterRandom random = new CounterRandom(recipe.settings().seed());
    EngineSettings settings =
        new EngineSettings(
            sharedModel(text),
            model.cells().output(),
            validation.batch(),
            validation.splitStreams(),
            validation.gradients(),
            new EngineSettings.Reward(
                schedule.controller().rewardScale(), partsCost(text.vocabulary().size())),
            model.extras().sharesDepth() && !model.cells().hasParts());
    Supernet supernet =
        new RecurrentSupernet(
            settings.model(),
            new InitialWeights(random, model.initialRange()),
            text.streams(Split.TRAIN, model.batch()).length());
    return new CorpusWorkload(text) {
      @Override
      public Engine engine(Seat seat) {
        return new WorkerEngine(
            settings,
            text,
            seat.session(),
            random,
            seat.progress(),
            new CellTrainee.Bench(recipe, model.cells(), text, seat, System::nanoTime)::run,
            timeCost(text, seat));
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

  private PartsCost partsCost(int vocabulary) {
    if (!model.cells().hasParts()) {
      return PartsCost.FREE;
    }
    CellShape lstm =
        recipe
            .settings()
            .shape(RecurrentCell.lstm(Parts.NONE), model.cells().nodeForm(), vocabulary);
    return new PartsCost(lstm.parameters(), model.extras().timeWeight());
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
            recipe.settings(),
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
        text.validTokens(),
        (double) recipe.retrainingEpochs() * text.trainTokens(),
        recipe.settings().sizes().tokens() * variants(text).cost());
  }

  /** A text that is too short for the settings of a training from scratch has no finals. */
  @Override
  public Optional<FinalsPlan> finals(CorpusFacts text) {
    ScratchSettings settings = recipe.settings();
    ScratchSettings.Sizes sizes = settings.sizes();
    long epoch = Streams.minibatchCount(text.trainTokens(), sizes.batch(), sizes.steps());
    int scored = Math.min(text.validTokens(), text.testTokens());
    if (epoch == 0 || Streams.minibatchCount(scored, settings.testStreams(), 1) == 0) {
      return Optional.empty();
    }
    double searched =
        (double) schedule.epochs()
            * schedule.shared().minibatches()
            * model.batch()
            * model.bpttSteps();
    return FinalsPlan.of(
        recipe.limits(), searched / sizes.tokens(), settings.limits().maxEpochs() * epoch);
  }

  @Override
  public Variants variants(CorpusFacts text) {
    if (recipe.limits().budget() == 0) {
      return Variants.NONE;
    }
    RecurrentCell any = RecurrentCell.of(new int[2 * model.cells().nodes() - 1]);
    double weights = (double) new CellShape(any, model.shape(text.vocabulary())).parameters();
    return new CellVariants(recipe, model.cells(), text.vocabulary())
        .all(
            weights * model.batch() * model.bpttSteps(),
            2.0 * text.validTokens() + text.testTokens(),
            partsCost(text.vocabulary()));
  }

  @Override
  public Presentation presentation() {
    return new LanguageModelPresentation(model, recipe);
  }
}
