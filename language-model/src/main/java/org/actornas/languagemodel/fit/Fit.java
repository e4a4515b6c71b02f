package org.actornas.languagemodel.fit;

import java.util.Map;

/**
 * What a recipe has chosen for a new search.
 *
 * @param values the values of open keys, by their whole names
 * @param rules the rules for the training that the sizes assume
 * @param vocabulary the number of different tokens
 */
public record Fit(Map<String, Object> values, TextRules rules, int parameters, int vocabulary) {
  public double passes() {
    return rules.passes(parameters);
  }
}
