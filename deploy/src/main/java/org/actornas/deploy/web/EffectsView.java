package org.actornas.deploy.web;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.stream.Collectors;
import org.actornas.analysis.evidence.Candidate;
import org.actornas.analysis.measure.ChoiceEffect;
import org.actornas.deploy.folder.RunSnapshot;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;

/**
 * Shows how each choice affects the perplexity. If a program evaluates the architectures, the
 * reward takes the place of the perplexity.
 *
 * @param cells the number of distinct architectures
 */
record EffectsView(long cells, List<Effect> effects) {

  /**
   * The effect of a choice.
   *
   * @param name the decision name, such as {@code prev_2}
   * @param label the choice in words, such as {@code node 1}
   */
  record Effect(String name, String label, @JsonUnwrapped ChoiceEffect effect) {}

  static EffectsView of(RunSnapshot record) {
    SearchSpace space = record.config().space();
    List<ChoiceEffect> effects =
        record.isByProgram()
            ? ChoiceEffect.onRewards(space, Objectives.REWARD.rank(record.history()).all())
            : ChoiceEffect.of(space, perplexities(record));
    return new EffectsView(
        record.history().stream().map(Trial::architecture).distinct().count(),
        effects.stream()
            .map(
                effect ->
                    new Effect(
                        space.label(effect.decision()),
                        space.choice(effect.decision(), effect.choice()),
                        effect))
            .toList());
  }

  private static List<List<Candidate>> perplexities(RunSnapshot record) {
    // Group by stage as well as by epoch. The final candidates are scored on more text than the
    // other cells, so their perplexities are not comparable.
    return List.copyOf(
        record.history().stream()
            .filter(cell -> cell.stage() != Phase.RETRAINING)
            .collect(
                Collectors.groupingBy(
                    cell -> cell.stage().label() + cell.epoch(),
                    Collectors.mapping(
                        cell -> new Candidate(cell.architecture(), cell.perplexity()),
                        Collectors.toList())))
            .values());
  }
}
