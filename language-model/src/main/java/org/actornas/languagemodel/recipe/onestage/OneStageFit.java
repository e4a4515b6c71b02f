package org.actornas.languagemodel.recipe.onestage;

import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.actornas.languagemodel.fit.ExpectedWorkers;
import org.actornas.languagemodel.fit.Fit;
import org.actornas.languagemodel.fit.FitRequest;
import org.actornas.languagemodel.fit.FittedValues;
import org.actornas.languagemodel.fit.OpenKeys;
import org.actornas.languagemodel.fit.TextRules;
import org.actornas.languagemodel.fit.TextSurvey;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.SplitScore;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.AdamWMethod;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.languagemodel.training.model.Sizing;
import org.actornas.protocol.work.DataParallel;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.WinnerRules;
import org.actornas.text.subword.Subwords;

/**
 * Chooses the widths, the vocabulary and the lengths of the phases. Shared weights prefer narrow
 * models, so rules give the widths.
 */
final class OneStageFit {
  private static final String TRAINING = OpenKeys.TRAINING;
  private static final String GRADIENTS = "nas.finals.average-gradients";
  private static final String EVALUATED = "nas.evaluation.batch-size";
  private static final String SPLIT_STREAMS = "nas.evaluation.split-streams";

  /** A GPU needs no more launches for a minibatch of this many streams than for a small one. */
  private static final int MOST_STREAMS = 256;

  /** A larger minibatch must leave so many steps, and streams that fill the window of copying. */
  private static final int FEWEST_STEPS = 3000;

  /** The tokens of the validation split for each stream that the controller evaluates. */
  private static final int TOKENS_PER_EVALUATED = 1000;

  /** The share of the time that is left for training, beside evaluations and the start. */
  private static final double OF_TRAINING = 0.85;

  /**
   * The share of the minibatches that come before the choice. With their evaluations they take an
   * eighth of the time.
   */
  private static final double OF_SEARCH = 0.06;

  /** A lost worker costs its team a lease, and a new one waits for the end of one. */
  private static final int SECONDS_OF_LEASE = 15;

  /** Each lease saves the model, which should take less than 5 % of the lease. */
  private static final double LEASE_SECONDS_PER_MILLION_PARAMETERS = 3;

  private static final int TOKENS_PER_PARAMETER = 12;
  private static final int MOST_PARAMETERS_PER_TOKEN = 2;
  private static final int MOST_PASSES = 16;

  /** The percent of perplexity that one percent of time is worth, while the text is new. */
  private static final double WORTH_OF_TIME = 0.1;

  private static final int FEWEST_UNITS = 64;
  private static final int MOST_UNITS = 4096;
  private static final int SUBWORDS_PER_UNIT = 11;
  private static final int BYTES_PER_SUBWORD = 400;
  private static final int FEWEST_SUBWORDS = 300;

  /**
   * A model with a lookup need not learn its text by heart, and overfits like one this many times
   * smaller.
   */
  private static final int RELIEF_OF_LOOKUP = 3;

  private final Recipe recipe;
  private final FitRequest request;
  private final TextSurvey text;
  private final TrainingSettings training;
  private final SearchSettings schedule;
  private final int workers;
  private final int mostPasses;
  private final TrainingSettings.Sizes minibatch;

  /** How many of the recipe's usual minibatches make one of this fit. */
  private final int times;

  private OneStageFit(Recipe recipe, FitRequest request, int times) {
    this.recipe = recipe;
    this.request = request;
    this.text = request.text();
    this.training = recipe.training();
    this.schedule = request.lengths().schedule();
    this.workers = request.workers().count();
    this.times = times;
    this.minibatch = training.sizes().withBatch(times * training.sizes().batch());
    this.mostPasses =
        request.open().has(TRAINING + "epochs") ? MOST_PASSES : training.limits().maxEpochs();
  }

  /**
   * For GPUs, takes the largest minibatch that the text, the time and the memory allow. The
   * minibatch shrinks before the model does, because a large model spends little of its time on
   * launches.
   */
  static OneStageFit of(Recipe recipe, FitRequest request) {
    var usual = new OneStageFit(recipe, request, 1);
    if (recipe.device() != CostModel.GPU || !request.open().has(TRAINING + "batch-size")) {
      return usual;
    }
    return IntStream.iterate(
            MOST_STREAMS / usual.minibatch.batch(), times -> times > 1, times -> times / 2)
        .mapToObj(times -> new OneStageFit(recipe, request, times))
        .filter(OneStageFit::allowsMinibatch)
        .findFirst()
        .orElse(usual);
  }

  private boolean allowsMinibatch() {
    CellShape model = choose(any -> true);
    return fitsCards(model)
        && trained(model) / minibatch.tokens() >= FEWEST_STEPS
        && TextRules.streams(tokens(model), minibatch.batch()) == minibatch.batch();
  }

  /** Whether no GPU is known to be too small for a model. */
  boolean fitsCards(CellShape model) {
    return request.workers().gpuBytes().stream()
        .allMatch(card -> memory(model).cardBytes() <= (double) card);
  }

  /** Whether the time and the text would allow a wider model than the GPUs do. */
  boolean isNarrowed() {
    return choose().parameters() < choose(any -> true).parameters();
  }

  OneStageMemory memory(CellShape model) {
    Map<String, Object> values = fit(model).values();
    long compared =
        Math.max(
            (int) values.getOrDefault(EVALUATED, request.scoring().batch()),
            (int) values.getOrDefault(SPLIT_STREAMS, request.scoring().splitStreams()));
    long validated = (int) values.getOrDefault(TRAINING + "score-streams", training.testStreams());
    RecurrentCell largest = recipe.cells().largest();
    return new OneStageMemory(
        new CellShape(largest, model.sizes().with(largest.parts())),
        recipe.lstm() == LstmSize.NONE ? 1 : 2,
        minibatch.tokens(),
        compared * minibatch.steps(),
        validated * SplitScore.STEPS);
  }

  Fit fit() {
    return fit(choose());
  }

  private Fit fit(CellShape model) {
    FittedValues values = new FittedValues(request);
    boolean isForGpu = recipe.device() == CostModel.GPU;
    if (isForGpu) {
      values.put(GRADIENTS, false);
    }
    if (times > 1) {
      fitMinibatch(values);
    }
    if (training.sizing().bound().isEmpty()) {
      values.put(TRAINING + "hidden-size", model.sizes().hidden());
      values.put(TRAINING + "embedding-size", model.sizes().embedding());
    }
    if (request.fitsVocabulary()) {
      values.put(OpenKeys.VOCABULARY, model.sizes().vocabulary());
    }
    fitTraining(model, values);
    fitEpochs(model, values);
    int parameters = (int) TextRules.rounded((double) model.parameters());
    TextRules rules = new TextRules(tokens(model), trained(model) * parameters);
    int relief = recipe.mayLookUp() ? RELIEF_OF_LOOKUP : 1;
    values.regularize(new TextRules(rules.tokens(), rules.work() / relief), parameters / relief);
    values.limitScoring(
        rules,
        parameters,
        recipe.cells().layout().sharedParts(),
        isForGpu ? minibatch.batch() : training.testStreams());
    return new Fit(values.all(), rules, parameters, model.sizes().vocabulary());
  }

  /** Chooses the larger minibatch, with the rate and the evaluations that suit it. */
  private void fitMinibatch(FittedValues values) {
    values.put(TRAINING + "batch-size", minibatch.batch());
    if (training.method() instanceof AdamWMethod) {
      values.put(
          TRAINING + "adamw.learning-rate",
          TextRules.rounded(training.descent().learningRate() * DataParallel.rateFactor(times)));
    }
    int most = text.facts().validTokens() / TOKENS_PER_EVALUATED;
    IntUnaryOperator more = streams -> Math.max(streams, Math.min(most, streams * times));
    values.put(EVALUATED, more.applyAsInt(request.scoring().batch()));
    values.put(SPLIT_STREAMS, more.applyAsInt(request.scoring().splitStreams()));
  }

  /** Chooses the length of a lease, and what changes if the text is read many times. */
  private void fitTraining(CellShape model, FittedValues values) {
    double perSecond = tokensPerSecond(model) / minibatch.tokens();
    double seconds =
        Math.max(
            SECONDS_OF_LEASE,
            LEASE_SECONDS_PER_MILLION_PARAMETERS * (double) model.parameters() / 1e6);
    values.put(
        "nas.finals.minibatches-per-lease",
        (int) TextRules.rounded(Math.max(FinalsPlan.SHORTEST_ROUND, seconds * perSecond)));
    double passes = trained(model) / tokens(model);
    if (passes > 2) {
      values.put(TRAINING + "epochs", mostPasses);
      values.put("nas.search.time-weight", TextRules.rounded(WORTH_OF_TIME * 2 / passes));
    }
  }

  TrainingSettings.Sizes minibatch() {
    return minibatch;
  }

  double tokensPerSecond(CellShape model) {
    return recipe.device().tokensPerSecond(model, minibatch, request.time());
  }

  /** Returns the default model with the widths that suit the search. */
  CellShape choose() {
    return choose(this::fitsCards);
  }

  private CellShape choose(Predicate<CellShape> fits) {
    Sizing sizing = training.sizing();
    if (sizing.bound().isPresent()) {
      return model(sizing, sizing.roughHidden());
    }
    if (!request.open().has(TRAINING + "hidden-size")) {
      return withUnits(sizing.givenHidden().orElseThrow());
    }
    return IntStream.iterate(FEWEST_UNITS, units -> units <= MOST_UNITS, units -> units + 16)
        .mapToObj(this::withUnits)
        .takeWhile(
            one ->
                one.parameters()
                    <= Math.min(
                        affordable(one) / TOKENS_PER_PARAMETER,
                        (double) MOST_PARAMETERS_PER_TOKEN * tokens(one)))
        .takeWhile(fits)
        .reduce(withUnits(FEWEST_UNITS), (smaller, larger) -> larger);
  }

  private CellShape withUnits(int units) {
    int embedding =
        request.open().has(TRAINING + "embedding-size")
            ? 8 * Math.max(1, Math.round(units / 21f))
            : training.sizing().embedding();
    return model(
        new CommonWidths(embedding, units, OptionalInt.empty(), recipe.cells().largest()), units);
  }

  private CellShape model(Sizing sizing, int units) {
    Cells cells = recipe.cells();
    return training
        .with(sizing)
        .shape(cells.layout().standard().orElseThrow(), cells.nodeForm(), vocabulary(units));
  }

  /** A lookup makes up for short tokens, so a model without one gets twice as many. */
  private int vocabulary(int units) {
    int all = text.facts().vocabulary();
    if (!request.fitsVocabulary()) {
      return all;
    }
    if (!text.isRaw()) {
      int most = text.vocabularyFor().applyAsInt(16 * units * units);
      return most == 0 ? all : Math.min(most, all);
    }
    int usual = Math.min(SUBWORDS_PER_UNIT * units, text.bytes() / BYTES_PER_SUBWORD);
    int wanted = recipe.mayLookUp() ? usual : 2 * usual;
    return (int) TextRules.rounded(Math.max(FEWEST_SUBWORDS, Math.min(Subwords.MOST, wanted)));
  }

  private int tokens(CellShape model) {
    return text.tokensWith(model.sizes().vocabulary());
  }

  /** The tokens on which the budget lets a model train, as a single worker would need them. */
  private double affordable(CellShape model) {
    if (!request.isTimed()) {
      FinalsPlan.Limits finals = request.lengths().finals();
      double searched = (double) schedule.epochs() * schedule.shared().minibatches();
      return (searched + finals.minibatches().orElse((int) (finals.budget() * searched)))
          * minibatch.tokens();
    }
    double own = recipe.lstm() == LstmSize.NONE ? workers : workers / 2.0;
    double speed = own < 1 ? own : speedOfTeam((int) own);
    return request.time().toSeconds() * OF_TRAINING * speed * tokensPerSecond(model);
  }

  /** A pair counts as averaging its weights in any case, because the rules are tuned on that. */
  private double speedOfTeam(int available) {
    ExpectedWorkers.Teamwork teamwork = request.workers().teamwork();
    int team = Math.min(available, teamwork.most().orElse(WinnerRules.MOST_WORKERS));
    boolean isTurnedOff = recipe.device() == CostModel.GPU && request.open().has(GRADIENTS);
    boolean ofGradients = team > 2 && teamwork.averagesGradients() && !isTurnedOff;
    return 1
        / DataParallel.cost(
            team, ofGradients ? DataParallel.EVERY_STEP : DataParallel.SHORTEST_PERIOD);
  }

  private double trained(CellShape model) {
    return Math.min(affordable(model), (double) mostPasses * tokens(model));
  }

  /** Whether the limit on the passes ends the training before its budget does. */
  boolean endsEarly(CellShape model) {
    return trained(model) < affordable(model);
  }

  /**
   * Without a time, the epochs give the length of the whole training, so only a short text changes
   * them.
   */
  private void fitEpochs(CellShape model, FittedValues values) {
    if (!request.isTimed() && !endsEarly(model)) {
      return;
    }
    double share = request.isTimed() ? OF_SEARCH : 1 / (1 + request.lengths().finals().budget());
    double wanted =
        Math.min(100_000, share * trained(model) / minibatch.tokens() / schedule.epochs());
    int lease = (int) Math.max(2, Math.min(DataParallel.SHORTEST_PERIOD, wanted / workers / 2));
    int minibatches = lease * workers * (int) Math.max(1, Math.round(wanted / lease / workers));
    if (!request.isTimed()) {
      minibatches = (int) Math.min(schedule.shared().minibatches(), Math.ceil(wanted));
    }
    values.put("nas.search.minibatches-per-lease", lease);
    values.put("nas.search.shared-minibatches", minibatches);
    values.put("nas.search.controller-steps", 3 * Math.max(1, Math.min(60, minibatches / 10)));
  }
}
