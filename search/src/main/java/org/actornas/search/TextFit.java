package org.actornas.search;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.actornas.recurrent.CorpusWorkload;
import org.actornas.recurrent.RecurrentProblem;
import org.actornas.recurrent.TextRules;
import org.actornas.recurrent.cell.Dropouts;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.corpus.Split;
import org.actornas.recurrent.scratch.ScratchSettings;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;

/**
 * Fits the defaults of a new search for cells to its text and its time, by the {@link TextRules}.
 * They become ordinary values, so config.conf records them. What the user has set stays.
 */
public final class TextFit {
  private static final String PARAMETERS = "nas.from-scratch.parameters";
  private static final String VOCABULARY = "nas.corpus.vocabulary.max-size";
  private static final String DROPOUT = "nas.from-scratch.dropout.";
  private static final String DECAY = "nas.from-scratch.adamw.weight-decay";

  /** A guess, because small recurrent steps leave most of a GPU idle. */
  private static final int CORES_OF_GPU = 20;

  private static final int LEAST_PER_WORD = 40;
  private static final int USEFUL_PASSES = 100;

  private ResolvedConfig config;

  private TextFit(ResolvedConfig config) {
    this.config = config;
  }

  /**
   * Returns the fitted configuration.
   *
   * @param workers the number of workers that the search will have
   * @param lines receives the line that says what was chosen
   * @throws SearchFailedException if the text cannot be read
   */
  public static ResolvedConfig of(ResolvedConfig written, int workers, Consumer<String> lines)
      throws SearchFailedException {
    SearchConfig settings = written.settings();
    TextFit fit = new TextFit(written);
    WarmStart.nodes(settings).ifPresent(nodes -> fit.set("nas.search-space.nodes", nodes));
    if (settings.problem() instanceof RecurrentProblem problem
        && settings.scratch().sizes().parameters() > 0
        && settings.finals().budget() > 0) {
      fit.apply(problem, workers).ifPresent(lines);
    } else if (settings.problem() instanceof RecurrentProblem
        && !settings.search().budget().time().isZero()
        && !settings.corpus().isGlosses()
        && fit.isDefault(VOCABULARY)) {
      lines.accept(
          "note: this search has fixed sizes or no finals, so model and vocabulary do not follow from --time. See docs/finals.md");
    }
    return fit.config;
  }

  private Optional<String> apply(RecurrentProblem problem, int workers)
      throws SearchFailedException {
    SearchConfig given = config.settings();
    Duration time = given.search().budget().time();
    boolean fitsVocabulary = !time.isZero() && !given.corpus().isGlosses() && isDefault(VOCABULARY);
    Corpus text = (fitsVocabulary ? config.with(VOCABULARY, 0).settings() : given).corpus().load();
    int tokens = text.tokens(Split.TRAIN).length;
    Optional<FinalsPlan> plan = problem.finals(CorpusWorkload.factsOf(text));
    if (plan.isEmpty()) {
      return Optional.empty();
    }
    // A vocabulary that is given needs room for a useful embedding.
    int least = fitsVocabulary ? 0 : LEAST_PER_WORD * text.vocabulary().size();
    TextRules rules;
    if (time.isZero()) {
      set(PARAMETERS, Math.max(least, parameters()));
      rules =
          new TextRules(
              tokens,
              (double) plan.get().total() * given.scratch().sizes().tokens() * parameters());
    } else {
      int cores = given.workers().device(0).isGpu() ? CORES_OF_GPU : 1;
      rules = TextRules.within(tokens, time, workers > 1 ? cores : cores / 2.0);

      set(PARAMETERS, Math.max(least, rules.parameters()));
    }
    int words = text.vocabulary().size();
    if (fitsVocabulary) {
      int most = TextRules.vocabulary(text, parameters());
      set(VOCABULARY, most);
      words = most == 0 ? words : Math.min(most, words);
    }
    if (Stream.of("embedding", "input", "state", "output", "weights")
        .allMatch(place -> isDefault(DROPOUT + place))) {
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
          .forEach((place, rate) -> set(DROPOUT + place, Double.valueOf(rate.toString())));
    }
    set(DECAY, rules.weightDecay(parameters()));
    ScratchSettings fitted = config.settings().scratch();
    return Optional.of(
        String.format(
            Locale.ROOT,
            "the model for %,d tokens and about %.1f passes: at most %,d parameters, %,d %s, dropout %s%s%s",
            tokens,
            rules.passes(parameters()),
            parameters(),
            words,
            text.lexicon().hasCharacters() ? "characters" : "words",
            fitted.regularization().dropouts().output(),
            fitted.descent().adamW().map(adam -> ", weight decay " + adam.weightDecay()).orElse(""),
            !time.isZero() && rules.passes(parameters()) > USEFUL_PASSES
                ? ". A text this short needs less --time"
                : ""));
  }

  private int parameters() {
    return config.settings().scratch().sizes().parameters();
  }

  private void set(String key, Number value) {
    config = isDefault(key) ? config.with(key, value) : config;
  }

  private boolean isDefault(String key) {
    return Stream.of("reference.conf", "bounded-defaults.conf")
        .anyMatch(config.source(key)::startsWith);
  }
}
