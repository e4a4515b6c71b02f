package org.actornas.recurrent;

import java.time.Duration;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.actornas.protocol.work.DataParallel;
import org.actornas.recurrent.form.Cells;
import org.actornas.recurrent.recipe.StepCost;
import org.actornas.recurrent.training.TrainingSettings;
import org.actornas.recurrent.training.model.AdamWMethod;
import org.actornas.recurrent.training.model.CellShape;
import org.actornas.recurrent.training.model.LstmSize;
import org.actornas.recurrent.training.model.Sizing;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.text.subword.Subwords;

/**
 * The part of a {@link TextFit} for a search whose winner keeps the shared weights. Shared weights
 * prefer narrow models, so rules give the widths. They assume a usual speed, so that a command
 * chooses the same model each time.
 */
final class OneStageFit {
  private static final String TRAINING = "nas.from-scratch.";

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

  private final TextFit.Keys keys;
  private final TextSurvey text;
  private final RecurrentProblem given;
  private final TrainingSettings training;
  private final boolean fitsVocabulary;
  private final int workers;
  private final StepCost cost;
  private final Duration time;
  private final int mostPasses;
  private final TrainingSettings.Sizes minibatch;

  /** How many of the recipe's usual minibatches make one of this fit. */
  private final int times;

  private OneStageFit(
      TextFit.Keys keys, TextSurvey text, boolean fitsVocabulary, int workers, int times) {
    this.keys = keys;
    this.text = text;
    this.given = keys.problem();
    this.training = given.recipe().training();
    this.fitsVocabulary = fitsVocabulary;
    this.workers = workers;
    this.cost = given.recipe().stepCost();
    this.times = times;
    this.minibatch = training.sizes().withBatch(times * training.sizes().batch());
    this.mostPasses =
        keys.isDefault(TRAINING + "epochs") ? MOST_PASSES : training.limits().maxEpochs();
    this.time = given.schedule().budget().time();
  }

  /** For GPUs, takes the largest minibatch that the text and the time allow. */
  static OneStageFit of(TextFit.Keys keys, TextSurvey text, boolean fitsVocabulary, int workers) {
    var usual = new OneStageFit(keys, text, fitsVocabulary, workers, 1);
    if (usual.cost != StepCost.GPU || !keys.isDefault(TRAINING + "batch-size")) {
      return usual;
    }
    return IntStream.iterate(
            MOST_STREAMS / usual.minibatch.batch(), times -> times > 1, times -> times / 2)
        .mapToObj(times -> new OneStageFit(keys, text, fitsVocabulary, workers, times))
        .filter(OneStageFit::fillsMinibatches)
        .findFirst()
        .orElse(usual);
  }

  private boolean fillsMinibatches() {
    CellShape model = choose();
    return trained(model) / minibatch.tokens() >= FEWEST_STEPS
        && TextRules.streams(tokens(model), minibatch.batch()) == minibatch.batch();
  }

  /** Sets the widths, the vocabulary and the lengths of the phases. Returns the default model. */
  CellShape apply() {
    if (cost == StepCost.GPU) {
      keys.set("nas.finals.average-gradients", false);
    }
    if (times > 1) {
      setMinibatch();
    }
    CellShape model = choose();
    if (training.sizing().bound().isEmpty()) {
      keys.set(TRAINING + "hidden-size", model.sizes().hidden());
      keys.set(TRAINING + "embedding-size", model.sizes().embedding());
    }
    if (fitsVocabulary) {
      keys.set(TextFit.VOCABULARY, model.sizes().vocabulary());
    }
    double perSecond = tokensPerSecond(model) / minibatch.tokens();
    keys.set(
        "nas.finals.minibatches-per-lease",
        (int) TextRules.rounded(Math.max(FinalsPlan.SHORTEST_ROUND, SECONDS_OF_LEASE * perSecond)));
    double passes = trained(model) / tokens(model);
    if (passes > 2) {
      keys.set(TRAINING + "epochs", mostPasses);
      keys.set("nas.search.time-weight", TextRules.rounded(WORTH_OF_TIME * 2 / passes));
    }
    fitEpochs(model);
    return model;
  }

  /** Sets the larger minibatch, with the rate and the evaluations that suit it. */
  private void setMinibatch() {
    keys.set(TRAINING + "batch-size", minibatch.batch());
    if (training.method() instanceof AdamWMethod) {
      keys.set(
          TRAINING + "adamw.learning-rate",
          TextRules.rounded(training.descent().learningRate() * DataParallel.rateFactor(times)));
    }
    int most = text.facts().validTokens() / TOKENS_PER_EVALUATED;
    IntUnaryOperator more = streams -> Math.max(streams, Math.min(most, streams * times));
    keys.set("nas.evaluation.batch-size", more.applyAsInt(given.validation().batch()));
    keys.set("nas.evaluation.split-streams", more.applyAsInt(given.validation().splitStreams()));
  }

  private double tokensPerSecond(CellShape model) {
    return StepCost.PER_SECOND / cost.of(model, minibatch);
  }

  /** Says which workers the sizes assume. */
  String assumption(CellShape model) {
    return String.format(
        Locale.ROOT,
        "sized for %d %s%s, at an assumed %,.0f tokens/s each, in minibatches of %d x %d",
        workers,
        cost == StepCost.GPU ? "GPU" : "CPU core",
        workers == 1 ? "" : "s",
        TextRules.rounded(tokensPerSecond(model)),
        minibatch.batch(),
        minibatch.steps());
  }

  private CellShape choose() {
    Sizing sizing = training.sizing();
    if (sizing.bound().isPresent()) {
      return model(sizing, sizing.roughHidden());
    }
    if (!keys.isDefault(TRAINING + "hidden-size")) {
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
        .reduce(withUnits(FEWEST_UNITS), (smaller, larger) -> larger);
  }

  private CellShape withUnits(int units) {
    int embedding =
        keys.isDefault(TRAINING + "embedding-size")
            ? 8 * Math.max(1, Math.round(units / 21f))
            : training.sizing().embedding();
    return model(
        new Sizing.Common(embedding, units, OptionalInt.empty(), given.recipe().cells().largest()),
        units);
  }

  private CellShape model(Sizing sizing, int units) {
    Cells cells = given.recipe().cells();
    return training
        .with(sizing)
        .shape(cells.layout().standard().orElseThrow(), cells.nodeForm(), vocabulary(units));
  }

  /** A lookup makes up for short tokens, so there are fewer than in the other recipes. */
  private int vocabulary(int units) {
    int all = text.facts().vocabulary();
    if (!fitsVocabulary) {
      return all;
    }
    if (text.bytes() == 0) {
      int most = text.vocabularyFor().applyAsInt(16 * units * units);
      return most == 0 ? all : Math.min(most, all);
    }
    int wanted = Math.min(SUBWORDS_PER_UNIT * units, text.bytes() / BYTES_PER_SUBWORD);
    return (int) TextRules.rounded(Math.max(FEWEST_SUBWORDS, Math.min(Subwords.MOST, wanted)));
  }

  private int tokens(CellShape model) {
    return text.tokensWith(model.sizes().vocabulary());
  }

  /** The tokens on which the budget lets a model train, as a single worker would need them. */
  private double affordable(CellShape model) {
    if (time.isZero()) {
      FinalsPlan.Limits finals = given.trainings().finals();
      double searched =
          (double) given.schedule().epochs() * given.schedule().shared().minibatches();
      return (searched + finals.minibatches().orElse((int) (finals.budget() * searched)))
          * minibatch.tokens();
    }
    double own = given.recipe().lstm() == LstmSize.NONE ? workers : workers / 2.0;
    double speed = own < 1 ? own : 1 / DataParallel.cost((int) own);
    return time.toSeconds() * OF_TRAINING * speed * tokensPerSecond(model);
  }

  private double trained(CellShape model) {
    return Math.min(affordable(model), (double) mostPasses * tokens(model));
  }

  /** Whether the limit on the passes ends the training before its budget does. */
  boolean endsEarly(CellShape model) {
    return trained(model) < affordable(model);
  }

  TextRules rules(CellShape model) {
    return new TextRules(
        tokens(model), trained(model) * TextRules.rounded((double) model.parameters()));
  }

  /**
   * Without a time, the epochs give the length of the whole training, so only a short text changes
   * them.
   */
  private void fitEpochs(CellShape model) {
    if (time.isZero() && !endsEarly(model)) {
      return;
    }
    double share = time.isZero() ? 1 / (1 + given.trainings().finals().budget()) : OF_SEARCH;
    double wanted =
        Math.min(100_000, share * trained(model) / minibatch.tokens() / given.schedule().epochs());
    int lease = (int) Math.max(2, Math.min(DataParallel.SHORTEST_PERIOD, wanted / workers / 2));
    int minibatches = lease * workers * (int) Math.max(1, Math.round(wanted / lease / workers));
    if (time.isZero()) {
      minibatches = (int) Math.min(given.schedule().shared().minibatches(), Math.ceil(wanted));
    }
    keys.set("nas.search.minibatches-per-lease", lease);
    keys.set("nas.search.shared-minibatches", minibatches);
    keys.set("nas.search.controller-steps", 3 * Math.max(1, Math.min(60, minibatches / 10)));
  }
}
