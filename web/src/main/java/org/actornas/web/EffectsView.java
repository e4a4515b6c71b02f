package org.actornas.web;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.actornas.analysis.measure.ChoiceEffect;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.RunSnapshot;

/**
 * Shows how each choice affects the objective.
 *
 * @param cells the number of distinct architectures
 * @param relative whether the effects are shares of the mean, and not differences
 */
record EffectsView(long cells, boolean relative, List<Effect> effects) {

  /**
   * The effect of a choice.
   *
   * @param name the decision name, such as {@code prev_2}
   * @param label the choice in words, such as {@code node 1}
   */
  record Effect(String name, String label, @JsonUnwrapped ChoiceEffect effect) {}

  static EffectsView of(RunSnapshot record, Objective objective) {
    Objectives only = new Objectives(objective, record.objectives().span());
    SearchSpace space = record.problem().space();
    List<ChoiceEffect> effects = ChoiceEffect.of(space, only, record.history());
    return new EffectsView(
        record.history().stream()
            .filter(trial -> !trial.stage().hasOwnWeights())
            .map(Trial::architecture)
            .distinct()
            .count(),
        ChoiceEffect.areRelative(only, record.history()),
        effects.stream()
            .map(effect -> new Effect(space.label(effect.decision()), effect.values(), effect))
            .toList());
  }
}
