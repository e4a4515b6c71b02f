package org.actornas.languagemodel;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.actornas.languagemodel.fit.FirstLines;
import org.actornas.languagemodel.fit.Fit;
import org.actornas.languagemodel.fit.FitRemarks;
import org.actornas.languagemodel.fit.FitRequest;
import org.actornas.languagemodel.fit.OpenKeys;
import org.actornas.languagemodel.training.TrainingLength;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.plan.FinalsPlan;

/** Tells the user what a {@link TextFit} has chosen, or why there is none. */
public final class FitLines {
  private FitLines() {}

  /**
   * Describes a fit.
   *
   * @param given the problem before the fit
   * @param fitted the problem with the values of the fit
   */
  public static FirstLines of(TextFit fit, RecurrentProblem given, RecurrentProblem fitted) {
    FitRemarks remarks = given.recipe().remarks(fit.request(), fit.chosen());
    int scored = fitted.corpus().maxScored();
    TrainingSettings training = fitted.recipe().training();
    Fit model = fit.chosen();
    String size =
        String.format(
            Locale.ROOT,
            "model: %s %,d parameters and %,d %s, for about %s over the text",
            remarks.precision(),
            model.parameters(),
            model.vocabulary(),
            fit.request().text().units(),
            TrainingLength.inWords(model.passes()));
    List<Diagnostic> notes = new ArrayList<>();

    if (scored != given.corpus().maxScored()) {
      notes.add(
          Diagnostic.note(
              "splits-shortened",
              String.format(
                  Locale.ROOT, "to save time, validation and test score %,d tokens each", scored)));
    }
    if (!fit.request().time().isZero()
        && model.passes() * model.rules().tokens()
            < (double) FinalsPlan.SHORTEST_ROUND
                * training.sizes().batch()
                * training.sizes().steps()) {
      notes.add(
          Diagnostic.warning(
              "time-short",
              "the search may take several times as long as --time, which is too short for %d minibatches of this model and its tests. Raise --time, or lower --parameters"
                  .formatted(FinalsPlan.SHORTEST_ROUND)));
    }
    cutVocabulary(fit.request(), fitted.corpus().maxVocabulary()).ifPresent(notes::add);
    return remarks.lines().after(List.of(size)).plus(notes);
  }

  /** Warns if a prepared corpus, which has its own unknown words, loses words. */
  private static Optional<Diagnostic> cutVocabulary(FitRequest request, int kept) {
    CorpusFacts text = request.text().facts();
    return request.fitsVocabulary()
            && text.unknownWords().train() > 0
            && kept > 0
            && kept < text.vocabulary()
        ? Optional.of(
            Diagnostic.warning(
                "vocabulary-cut",
                String.format(
                    Locale.ROOT,
                    "only %,d of the %,d words are kept, so the perplexity is too good beside published ones. --set corpus.vocabulary.max-size=0 keeps all",
                    kept,
                    text.vocabulary())))
        : Optional.empty();
  }

  /** Says why a search has no fit, if the user may expect one. */
  public static List<Diagnostic> whyNone(RecurrentProblem given, OpenKeys open) {
    if (given.recipe().fitsToText() && given.hasFinals()) {
      return List.of();
    }
    if (given.recipe().fitsToText()) {
      return List.of(
          Diagnostic.note(
              "not-fitted",
              "this search trains no model at its end, so size, vocabulary and dropout are not fitted to the text"));
    }
    boolean isTimed = !given.schedule().budget().time().isZero();
    return isTimed && TextFit.fitsVocabulary(given, open) && !given.corpus().isGlosses()
        ? List.of(
            Diagnostic.note(
                "not-fitted",
                "this search has fixed sizes, so model and vocabulary do not follow from --time. See docs/recipe-reference.md"))
        : List.of();
  }
}
