package org.actornas.languagemodel.fit;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;
import org.actornas.languagemodel.cell.PartModel;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.form.Parts;
import org.actornas.runs.CorpusFacts;

/**
 * Collects the values of a {@link Fit}, with the rules that all recipes have. What the user has set
 * stays.
 */
public final class FittedValues {
  private static final String SCORED = "nas.corpus.max-scored-tokens";

  private final FitRequest request;
  private final Map<String, Object> values = new LinkedHashMap<>();

  public FittedValues(FitRequest request) {
    this.request = request;
  }

  public void put(String key, Object value) {
    if (request.open().has(key)) {
      values.put(key, value);
    }
  }

  /** Chooses the dropout and the weight decay. */
  public void regularize(TextRules rules, int parameters) {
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
        .forEach(
            (place, rate) ->
                put(OpenKeys.TRAINING + "dropout." + place, Double.valueOf(rate.toString())));
    put(OpenKeys.DECAY, rules.weightDecay(parameters));
  }

  /**
   * Cuts the splits that would take too much of the time, and chooses the streams that score them.
   *
   * @param parts those that a model of the search may have
   */
  public void limitScoring(TextRules rules, int parameters, Parts parts, int mostStreams) {
    CorpusFacts text = request.text().facts();
    OptionalInt cut =
        request.isTimed() && request.open().has(SCORED)
            ? rules.mostScored(parameters, Math.max(text.validTokens(), text.testTokens()))
            : OptionalInt.empty();
    cut.ifPresent(tokens -> put(SCORED, tokens));
    // a model that reads earlier tokens again predicts the beginning of a stream badly
    if (!PartModel.remembered(parts).isEmpty()) {
      int most = cut.orElse(request.scoring().mostTokens());
      int shortest = Math.min(text.validTokens(), text.testTokens());
      put(
          OpenKeys.TRAINING + "score-streams",
          TextRules.scoreStreams(most == 0 ? shortest : Math.min(most, shortest), mostStreams));
    }
  }

  public Map<String, Object> all() {
    return Collections.unmodifiableMap(values);
  }
}
