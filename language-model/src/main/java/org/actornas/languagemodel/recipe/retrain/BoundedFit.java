package org.actornas.languagemodel.recipe.retrain;

import org.actornas.languagemodel.fit.Fit;
import org.actornas.languagemodel.fit.FitRequest;
import org.actornas.languagemodel.fit.FittedValues;
import org.actornas.languagemodel.fit.OpenKeys;
import org.actornas.languagemodel.fit.TextRules;
import org.actornas.languagemodel.fit.TextSurvey;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.TrainingSettings;

/** Chooses the bound and the vocabulary of a search whose finalists fill that bound. */
record BoundedFit(Recipe recipe, FitRequest request) {
  private static final String PARAMETERS = OpenKeys.TRAINING + "parameters";

  /** The share of a search's time in which its winner trains, if the LSTM has its own worker. */
  private static final double OF_WINNER = 0.55;

  /** A vocabulary that is given needs room for a useful embedding. */
  private static final int LEAST_PER_WORD = 40;

  Fit fit() {
    TrainingSettings training = recipe.training();
    TextSurvey text = request.text();
    FittedValues values = new FittedValues(request);
    int parameters = parameters();
    values.put(PARAMETERS, parameters);
    TextRules rules =
        request.isTimed()
            ? withinTime()
            : new TextRules(
                text.facts().trainTokens(),
                (double) request.lengths().planned() * training.sizes().tokens() * parameters);
    int words = text.facts().vocabulary();
    if (request.fitsVocabulary()) {
      int most = text.vocabularyFor().applyAsInt(parameters);
      values.put(OpenKeys.VOCABULARY, most);
      words = most == 0 ? words : text.isRaw() ? most : Math.min(most, words);
    }
    values.regularize(rules, parameters);
    values.limitScoring(
        rules, parameters, recipe.cells().layout().sharedParts(), training.testStreams());
    return new Fit(values.all(), rules, parameters, words);
  }

  private int parameters() {
    int given = recipe.training().sizing().bound().orElseThrow();
    if (!request.open().has(PARAMETERS)) {
      return given;
    }
    return Math.max(
        request.fitsVocabulary() ? 0 : LEAST_PER_WORD * request.text().facts().vocabulary(),
        request.isTimed() ? withinTime().parameters() : given);
  }

  private TextRules withinTime() {
    double work = device().work(request.time().toSeconds() * OF_WINNER);
    return new TextRules(
        request.text().facts().trainTokens(), request.workers().areSeveral() ? work : work / 2);
  }

  /** One worker trains the winner, whatever the cluster has. */
  CostModel device() {
    return request.workers().configured().isGpu() ? CostModel.GPU : CostModel.CPU;
  }

  /** Whether the size follows from the speed of the {@link #device}. */
  boolean assumesSpeed() {
    return request.isTimed() && request.open().has(PARAMETERS);
  }
}
