package org.actornas.recurrent;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.actornas.protocol.log.Labelled;
import org.actornas.protocol.trial.NumberText;
import org.actornas.recurrent.cell.Dropouts;
import org.actornas.recurrent.recipe.Recipe;
import org.actornas.recurrent.recipe.StepCost;
import org.actornas.recurrent.training.TrainingSettings;
import org.actornas.recurrent.training.model.CellShape;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.text.corpus.TextIndex;

/**
 * Fits the defaults of a new search for cells to its text and its time, by the {@link TextRules}.
 * They become ordinary values, so config.conf records them. What the user has set stays.
 */
public final class TextFit {
  private static final String PARAMETERS = "nas.from-scratch.parameters";
  static final String VOCABULARY = "nas.corpus.vocabulary.max-size";
  private static final String SCORED = "nas.corpus.max-scored-tokens";
  private static final String STREAMS = "nas.from-scratch.score-streams";
  private static final String READING = "nas.budget.reading-time";
  private static final String DROPOUT = "nas.from-scratch.dropout.";

  /** The key of the weight decay, which is fitted even if SGD trains. */
  public static final String DECAY = "nas.from-scratch.adamw.weight-decay";

  /** A guess, because small recurrent steps leave most of a GPU idle. */
  private static final int CORES_OF_GPU = 20;

  /** The plan of the finals allows for this many seconds. */
  private static final int USUAL_READING = 5;

  private static final int LEAST_PER_WORD = 40;
  private static final int USEFUL_PASSES = 100;

  /**
   * A model with a lookup need not learn its text by heart, and overfits like one this many times
   * smaller.
   */
  private static final int RELIEF_OF_LOOKUP = 3;

  /** The configuration of a new search. */
  public interface Keys {
    /** The problem as the keys describe it now. */
    RecurrentProblem problem();

    /** The problem as it would be if a key had another value. */
    RecurrentProblem problemWith(String key, Number value);

    /** Whether the user has left a key at its default. */
    boolean isDefault(String key);

    /** Whether a key that the user sets leaves the defaults of its neighbours as they are. */
    boolean areIndependent();

    /** Changes a key, unless the user has set it. */
    void set(String key, Object value);
  }

  /** The workers that a search is expected to have. */
  public record Workers(int count, boolean haveGpus, boolean areRemote) {
    /** Whether the user should learn which speed the sizes assume. */
    boolean areUnusual() {
      return haveGpus || areRemote;
    }
  }

  private final Keys keys;
  private final LongSupplier nanoTime;

  /** The problem before any key is fitted. */
  private final RecurrentProblem given;

  private final Duration time;
  private final boolean isRaw;
  private final boolean fitsVocabulary;
  private final boolean fitsDropout;

  public TextFit(Keys keys, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.keys = keys;
    this.given = keys.problem();
    this.time = given.schedule().budget().time();
    this.isRaw = given.corpus().reading().isRaw();
    this.fitsVocabulary =
        keys.isDefault(VOCABULARY) && (isRaw || (!time.isZero() && !given.corpus().isGlosses()));
    this.fitsDropout =
        keys.areIndependent()
            || Stream.of("embedding", "input", "state", "output", "weights")
                .allMatch(place -> keys.isDefault(DROPOUT + place));
  }

  /**
   * Sets the keys. Returns the lines that say what was chosen, or why nothing was.
   *
   * @throws SearchFailedException if the text cannot be read
   */
  public Optional<String> apply(Workers workers) throws SearchFailedException {
    if (given.recipe().keepsWeights() && workers.haveGpus()) {
      keys.set("nas.search.assumed-device", Labelled.labelOf(StepCost.GPU));
    }
    boolean hasFinals = given.trainings().finals().budget() > 0;
    if (given.recipe().fitsToText() && !hasFinals && keys.areIndependent()) {
      return Optional.of(
          "note: this search has no finals, so size, vocabulary and dropout are not fitted to the text");
    }
    if (!given.recipe().fitsToText() || !hasFinals) {
      return Optional.of(
              "note: this search has fixed sizes or no finals, so model and vocabulary do not follow from --time. See docs/recipes.md")
          .filter(any -> fitsVocabulary && !time.isZero() && !given.corpus().isGlosses());
    }
    long began = nanoTime.getAsLong();
    TextSurvey text = survey();
    Optional<FinalsPlan> plan = given.finals(text.facts());
    if (plan.isEmpty()) {
      return Optional.empty();
    }
    if (!time.isZero()) {
      allowForReading(text, (nanoTime.getAsLong() - began) / 1e9);
    }
    if (given.recipe().keepsWeights()) {
      return Optional.of(fitOneStage(text, workers) + cutVocabulary(text));
    }
    int cores = workers.haveGpus() ? CORES_OF_GPU : 1;
    boolean assumesSpeed = !time.isZero() && keys.isDefault(PARAMETERS);
    TextRules rules =
        time.isZero()
            ? fitSizeToPlan(text, plan.get())
            : fitSizeToTime(text, workers.count() > 1 ? cores : cores / 2.0);
    int words = fitVocabulary(text);
    fitRegularization(rules, parameters());
    fitScoreStreams(text.facts(), given.recipe().training().testStreams());
    return Optional.of(
        line(text, rules, words, parameters())
            + (!time.isZero() && rules.passes(parameters()) > USEFUL_PASSES
                ? ". A text this short needs less --time"
                : "")
            + (assumesSpeed && workers.areUnusual() ? assumption(workers) : "")
            + cutVocabulary(text));
  }

  private String assumption(Workers workers) {
    return "\nnote: the recipe %s assumes that %s trains the model, in minibatches of %d x %d. --parameters sets its size, and --recipe one-stage fits it to the workers"
        .formatted(
            given.recipe().name().label(),
            workers.haveGpus()
                ? "one GPU with the speed of " + CORES_OF_GPU + " CPU cores"
                : "one CPU core",
            given.recipe().training().sizes().batch(),
            given.recipe().training().sizes().steps());
  }

  /** A further line if a prepared corpus, which has its own unknown words, loses words. */
  private String cutVocabulary(TextSurvey text) {
    int kept = keys.problem().corpus().maxVocabulary();
    return fitsVocabulary
            && text.facts().unknownWords().train() > 0
            && kept > 0
            && kept < text.facts().vocabulary()
        ? String.format(
            Locale.ROOT,
            "\nwarning: only %,d of the %,d words are kept, so the perplexity is too good beside published ones. --set corpus.vocabulary.max-size=0 keeps all",
            kept,
            text.facts().vocabulary())
        : "";
  }

  private String fitOneStage(TextSurvey text, Workers workers) {
    OneStageFit fit = OneStageFit.of(keys, text, fitsVocabulary, workers.count());
    CellShape model = fit.apply();
    TextRules rules = fit.rules(model);
    int parameters = (int) TextRules.rounded((double) model.parameters());
    if (!time.isZero()) {
      fitScoredTokens(text.facts(), rules, parameters);
    }
    int relief = given.recipe().mayLookUp() ? RELIEF_OF_LOOKUP : 1;
    fitRegularization(new TextRules(rules.tokens(), rules.work() / relief), parameters / relief);
    Recipe fitted = keys.problem().recipe();
    boolean isForGpu = fitted.stepCost() == StepCost.GPU;
    fitScoreStreams(
        text.facts(),
        isForGpu ? fitted.training().sizes().batch() : fitted.training().testStreams());
    return line(text, rules, model.sizes().vocabulary(), parameters)
        + (!time.isZero() && fit.endsEarly(model)
            ? ". The text is short, so from-scratch.epochs may end the training before --time does"
            : "")
        + (isForGpu || workers.areUnusual() ? "\n" + fit.assumption(model) : "")
        + (given.recipe().mayLookUp()
            ? "\nwith a lookup, the model will contain %s. --set search-space.lookup=false turns it off"
                .formatted(TextIndex.contents(rules.tokens()).replace("(", isRaw ? "(about " : "("))
            : "");
  }

  private TextSurvey survey() throws SearchFailedException {
    return isRaw
        ? TextSurvey.of(given.corpus().raw(), given.corpus().maxVocabulary())
        : TextSurvey.of((fitsVocabulary ? keys.problemWith(VOCABULARY, 0) : given).corpus().load());
  }

  private TextRules fitSizeToPlan(TextSurvey text, FinalsPlan plan) {
    setParameters(text, parameters());
    return new TextRules(
        text.facts().trainTokens(),
        (double) plan.total() * given.recipe().training().sizes().tokens() * parameters());
  }

  /** The search reads the text once more. */
  private void allowForReading(TextSurvey text, double surveySeconds) {
    double reading = 2 * surveySeconds + text.furtherSeconds();
    if (reading > USUAL_READING) {
      keys.set(READING, Math.round(reading) + " s");
    }
  }

  /**
   * @param cores how many cores the winner's device is worth
   */
  private TextRules fitSizeToTime(TextSurvey text, double cores) {
    CorpusFacts facts = text.facts();
    TextRules rules =
        TextRules.within(facts.trainTokens(), keys.problem().schedule().budget().time(), cores);
    setParameters(text, rules.parameters());
    fitScoredTokens(facts, rules, parameters());
    return rules;
  }

  private void fitScoredTokens(CorpusFacts text, TextRules rules, int parameters) {
    rules
        .mostScored(parameters, Math.max(text.validTokens(), text.testTokens()))
        .ifPresent(most -> keys.set(SCORED, most));
  }

  /** A vocabulary that is given needs room for a useful embedding. */
  private void setParameters(TextSurvey text, int wanted) {
    keys.set(
        PARAMETERS,
        Math.max(fitsVocabulary ? 0 : LEAST_PER_WORD * text.facts().vocabulary(), wanted));
  }

  /** Returns the size of the vocabulary. */
  private int fitVocabulary(TextSurvey text) {
    int words = text.facts().vocabulary();
    if (!fitsVocabulary) {
      return words;
    }
    int most = text.vocabularyFor().applyAsInt(parameters());
    keys.set(VOCABULARY, most);
    return most == 0 ? words : isRaw ? most : Math.min(most, words);
  }

  private void fitRegularization(TextRules rules, int parameters) {
    if (fitsDropout) {
      Dropouts rates = Dropouts.around(rules.dropout(parameters));
      Map.of(
              "embedding",
              rates.embedding(),
              "input",
              rates.input(),
              "state",
              rates.state(),
              "output",
              rates.output())
          .forEach((place, rate) -> keys.set(DROPOUT + place, Double.valueOf(rate.toString())));
    }
    keys.set(DECAY, rules.weightDecay(parameters));
  }

  private void fitScoreStreams(CorpusFacts text, int mostStreams) {
    if (given.recipe().remembersTokens()) {
      int most = keys.problem().corpus().maxScored();
      int shortest = Math.min(text.validTokens(), text.testTokens());
      keys.set(
          STREAMS,
          TextRules.scoreStreams(most == 0 ? shortest : Math.min(most, shortest), mostStreams));
    }
  }

  private String line(TextSurvey text, TextRules rules, int words, int parameters) {
    int scored = keys.problem().corpus().maxScored();
    TrainingSettings fitted = keys.problem().recipe().training();
    return String.format(
        Locale.ROOT,
        "the model for %s%,d tokens and about %s passes: %s %,d parameters, %,d %s, dropout %s%s%s%s",
        isRaw ? "about " : "",
        rules.tokens(),
        passes(rules.passes(parameters)),
        given.recipe().keepsWeights() ? "about" : "at most",
        parameters,
        words,
        text.units(),
        fitted.regularization().dropouts().output(),
        fitted.method().fitted(),
        fitsDropout ? "" : ". A rate of dropout is set, so the others are not fitted",
        scored == given.corpus().maxScored()
            ? ""
            : String.format(
                Locale.ROOT, ". To save time, validation and test score %,d tokens each", scored));
  }

  private static String passes(double passes) {
    return NumberText.decimal(passes, passes < 0.05 ? 3 : 1);
  }

  private int parameters() {
    return keys.problem().recipe().training().sizing().bound().orElseThrow();
  }
}
