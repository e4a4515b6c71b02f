package org.actornas.languagemodel;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.actornas.languagemodel.fit.ExpectedWorkers;
import org.actornas.languagemodel.fit.Fit;
import org.actornas.languagemodel.fit.FitRequest;
import org.actornas.languagemodel.fit.OpenKeys;
import org.actornas.languagemodel.fit.TextSurvey;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.text.corpus.Split;

/**
 * The defaults of a new search for a language model that follow from its text, its time and its
 * workers. They become ordinary values, so config.conf records them. {@link FitLines} describes
 * them.
 *
 * @param values the values of open keys, by their whole names
 * @param chosen the recipe's part of them
 */
public record TextFit(Map<String, Object> values, FitRequest request, Fit chosen) {
  private static final String READING = "nas.budget.reading-time";
  private static final String EVALUATED = "nas.evaluation.batch-size";
  private static final String SPLIT_STREAMS = "nas.evaluation.split-streams";

  /** A split with more tokens by the survey's estimate fills the default streams. */
  private static final int SHORT_SPLIT = 3000;

  /** The plan of the final stage allows for this many seconds. */
  private static final int USUAL_READING = 5;

  /**
   * Reads the text, and lets the recipe choose. Returns nothing if the search has fixed sizes or no
   * finals.
   *
   * @throws SearchFailedException if the text cannot be read
   */
  public static Optional<TextFit> of(
      RecurrentProblem given, OpenKeys open, ExpectedWorkers workers, LongSupplier nanoTime)
      throws SearchFailedException {
    if (!given.recipe().fitsToText() || !given.hasFinals()) {
      return Optional.empty();
    }
    boolean fitsVocabulary = fitsVocabulary(given, open);
    long began = nanoTime.getAsLong();
    TextSurvey text = survey(given.corpus(), fitsVocabulary);
    Optional<FinalsPlan> plan = given.workOn(text.facts()).finals();
    if (plan.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Object> values = new LinkedHashMap<>();
    Duration time = given.schedule().budget().time();
    // the search reads the text once more
    double reading = 2 * (nanoTime.getAsLong() - began) / 1e9 + text.furtherSeconds();
    if (!time.isZero() && reading > USUAL_READING && open.has(READING)) {
      values.put(READING, Math.round(reading) + " s");
      time = Budget.timeAfterReading(time, Duration.ofSeconds(Math.round(reading)));
    }
    FitRequest request =
        new FitRequest(
            text,
            fitsVocabulary,
            time,
            workers,
            open,
            new FitRequest.Lengths(
                given.schedule(), given.trainings().finals(), plan.get().total()),
            new FitRequest.Scoring(
                given.validation().batch(),
                given.validation().splitStreams(),
                given.corpus().maxScored()));
    Fit chosen = given.recipe().fit(request);
    values.putAll(chosen.values());
    if (text.isRaw()) {
      fitEvaluations(given, request, values);
    }
    return Optional.of(new TextFit(values, request, chosen));
  }

  /** Lowers the numbers of streams that the validation split of a short raw text cannot fill. */
  private static void fitEvaluations(
      RecurrentProblem given, FitRequest request, Map<String, Object> values)
      throws SearchFailedException {
    if (request.text().facts().validTokens() > SHORT_SPLIT) {
      return;
    }
    // the survey's estimate would also change searches whose streams do fit
    ConfiguredCorpus corpus = given.corpus();
    int subwords = (int) values.getOrDefault(OpenKeys.VOCABULARY, corpus.maxVocabulary());
    int tokens =
        new ConfiguredCorpus(
                corpus.path(),
                corpus.reading().withVocabulary(subwords),
                corpus.maxScored(),
                corpus.base(),
                corpus.seen())
            .load()
            .tokens(Split.VALID)
            .length;
    int batch = Math.max(1, tokens / (given.recipe().sharedSizes().steps() + 1));
    if (batch < request.scoring().batch() && request.open().has(EVALUATED)) {
      values.put(EVALUATED, batch);
    }
    if (tokens / 2 < request.scoring().splitStreams() && request.open().has(SPLIT_STREAMS)) {
      values.put(SPLIT_STREAMS, batch);
    }
  }

  static boolean fitsVocabulary(RecurrentProblem given, OpenKeys open) {
    boolean isTimed = !given.schedule().budget().time().isZero();
    return open.has(OpenKeys.VOCABULARY)
        && (given.corpus().reading().isRaw() || (isTimed && !given.corpus().isGlosses()));
  }

  private static TextSurvey survey(ConfiguredCorpus corpus, boolean fitsVocabulary)
      throws SearchFailedException {
    return corpus.reading().isRaw()
        ? TextSurvey.of(corpus.raw(), corpus.maxVocabulary())
        : TextSurvey.of((fitsVocabulary ? corpus.withAllWords() : corpus).load());
  }
}
