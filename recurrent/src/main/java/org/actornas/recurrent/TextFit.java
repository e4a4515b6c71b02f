package org.actornas.recurrent;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.actornas.protocol.trial.NumberText;
import org.actornas.recurrent.cell.Dropouts;
import org.actornas.recurrent.scratch.ScratchSettings;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.FinalsPlan;

/**
 * Fits the defaults of a new search for cells to its text and its time, by the {@link TextRules}.
 * They become ordinary values, so config.conf records them. What the user has set stays.
 */
public final class TextFit {
  private static final String PARAMETERS = "nas.from-scratch.parameters";
  private static final String VOCABULARY = "nas.corpus.vocabulary.max-size";
  private static final String SCORED = "nas.corpus.max-scored-tokens";
  private static final String STREAMS = "nas.from-scratch.score-streams";
  private static final String READING = "nas.budget.reading-time";
  private static final String DROPOUT = "nas.from-scratch.dropout.";
  private static final String DECAY = "nas.from-scratch.adamw.weight-decay";

  /** A guess, because small recurrent steps leave most of a GPU idle. */
  private static final int CORES_OF_GPU = 20;

  /** The plan of the finals allows for this many seconds. */
  private static final int USUAL_READING = 5;

  private static final int LEAST_PER_WORD = 40;
  private static final int USEFUL_PASSES = 100;

  /** The configuration of a new search. */
  public interface Keys {
    /** The problem as the keys describe it now. */
    RecurrentProblem problem();

    /** The problem as it would be if a key had another value. */
    RecurrentProblem problemWith(String key, Number value);

    /** Whether the user has left a key at its default. */
    boolean isDefault(String key);

    /** Changes a key, unless the user has set it. */
    void set(String key, Object value);
  }

  private final Keys keys;
  private final LongSupplier nanoTime;

  public TextFit(Keys keys, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.keys = keys;
  }

  /**
   * Sets the keys. Returns the line that says what was chosen, or why nothing was.
   *
   * @param workers the number of workers that the search will have
   * @throws SearchFailedException if the text cannot be read
   */
  public Optional<String> apply(int workers, boolean onGpu) throws SearchFailedException {
    RecurrentProblem given = keys.problem();
    Duration time = given.schedule().budget().time();
    boolean isRaw = given.corpus().reading().isRaw();
    boolean fitsVocabulary =
        keys.isDefault(VOCABULARY) && (isRaw || (!time.isZero() && !given.corpus().isGlosses()));
    if (parameters() == 0 || given.recipe().limits().budget() == 0) {
      return Optional.of(
              "note: this search has fixed sizes or no finals, so model and vocabulary do not follow from --time. See docs/finals.md")
          .filter(any -> fitsVocabulary && !time.isZero() && !given.corpus().isGlosses());
    }
    long began = nanoTime.getAsLong();
    TextSurvey text =
        isRaw
            ? TextSurvey.of(given.corpus().raw(), given.corpus().maxVocabulary())
            : TextSurvey.of(
                (fitsVocabulary ? keys.problemWith(VOCABULARY, 0) : given).corpus().load());
    int tokens = text.facts().trainTokens();
    Optional<FinalsPlan> plan = given.finals(text.facts());
    if (plan.isEmpty()) {
      return Optional.empty();
    }
    // A vocabulary that is given needs room for a useful embedding.
    int words = text.facts().vocabulary();
    int least = fitsVocabulary ? 0 : LEAST_PER_WORD * words;
    TextRules rules;
    if (time.isZero()) {
      keys.set(PARAMETERS, Math.max(least, parameters()));
      rules =
          new TextRules(
              tokens,
              (double) plan.get().total()
                  * given.recipe().settings().sizes().tokens()
                  * parameters());
    } else {
      // the search reads the text once more
      double reading = 2 * (nanoTime.getAsLong() - began) / 1e9 + text.furtherSeconds();
      if (reading > USUAL_READING) {
        keys.set(READING, Math.round(reading) + " s");
      }
      int cores = onGpu ? CORES_OF_GPU : 1;
      rules =
          TextRules.within(
              tokens, keys.problem().schedule().budget().time(), workers > 1 ? cores : cores / 2.0);
      keys.set(PARAMETERS, Math.max(least, rules.parameters()));
      rules
          .mostScored(parameters(), Math.max(text.facts().validTokens(), text.facts().testTokens()))
          .ifPresent(most -> keys.set(SCORED, most));
    }
    if (fitsVocabulary) {
      int most = text.vocabularyFor().applyAsInt(parameters());
      keys.set(VOCABULARY, most);
      words = most == 0 ? words : isRaw ? most : Math.min(most, words);
    }
    if (Stream.of("embedding", "input", "state", "output", "weights")
        .allMatch(place -> keys.isDefault(DROPOUT + place))) {
      Dropouts rates = Dropouts.around(rules.dropout(parameters()));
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
    keys.set(DECAY, rules.weightDecay(parameters()));
    if (given.model().cells().hasParts()) {
      int most = keys.problem().corpus().maxScored();
      int shortest = Math.min(text.facts().validTokens(), text.facts().testTokens());
      keys.set(
          STREAMS,
          TextRules.scoreStreams(
              most == 0 ? shortest : Math.min(most, shortest),
              given.recipe().settings().testStreams()));
    }
    int scored = keys.problem().corpus().maxScored();
    ScratchSettings fitted = keys.problem().recipe().settings();
    return Optional.of(
        String.format(
            Locale.ROOT,
            "the model for %s%,d tokens and about %s passes: at most %,d parameters, %,d %s, dropout %s%s%s%s",
            isRaw ? "about " : "",
            tokens,
            passes(rules.passes(parameters())),
            parameters(),
            words,
            text.units(),
            fitted.regularization().dropouts().output(),
            fitted.descent().adamW().map(adam -> ", weight decay " + adam.weightDecay()).orElse(""),
            scored == given.corpus().maxScored()
                ? ""
                : String.format(
                    Locale.ROOT,
                    ". To save time, validation and test score %,d tokens each",
                    scored),
            !time.isZero() && rules.passes(parameters()) > USEFUL_PASSES
                ? ". A text this short needs less --time"
                : ""));
  }

  private static String passes(double passes) {
    return NumberText.decimal(passes, passes < 0.05 ? 3 : 1);
  }

  private int parameters() {
    return keys.problem().recipe().settings().sizes().parameters();
  }
}
