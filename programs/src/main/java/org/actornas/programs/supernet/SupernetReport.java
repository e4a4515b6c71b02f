package org.actornas.programs.supernet;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.protocol.trial.Objective;

/** Adds the chosen model to the report on a user's supernet. */
record SupernetReport(
    String command,
    Objective objective,
    Optional<SupernetWinner> winner,
    SupernetWords words,
    Optional<FinalsTable> finals,
    List<ResultTable> leadingTables)
    implements ReportAdditions {
  @Override
  public Map<Passage, String> texts() {
    Map<Passage, String> texts = new EnumMap<>(Passage.class);
    texts.put(Passage.DATA, "supernet " + command);
    texts.put(Passage.DATA_NOUN, "supernet");
    texts.put(Passage.TRAINED_FOR, "at the end of the run");
    winner.ifPresentOrElse(
        one -> {
          texts.put(Passage.RESULT, one.sentence(words));
          texts.put(
              Passage.TRAINED,
              "Its validation %s is %s after this training."
                  .formatted(objective.name(), objective.text(one.number(objective.name()))));
        },
        () -> texts.put(Passage.NOT_TRAINED, "The run `%s` has no trained model."));
    return texts;
  }

  @Override
  public Optional<FullTraining> fullTraining() {
    return winner.map(
        one ->
            new FullTraining(
                one.number(objective.name()), one.number("test_" + objective.name()), 0));
  }

  @Override
  public boolean learnsFromRanks() {
    return true;
  }
}
